package follow

import (
	"paxon/conformance"
	"paxon/internal/logtail"
	"paxon/seasons"
	"paxon/tob"
)

// Variant returns a variant whose failed runs show their last lines of Host.Log in a report.
func Variant(report *conformance.Report, v seasons.Variant) seasons.Variant {
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		logtail.Follow(report, &h)
		return broadcast(h, parts)
	}
	return v
}
