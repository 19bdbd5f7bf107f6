package explore

import (
	"slices"

	"paxon/seasons"
	"paxon/seasons/fast"
)

// hasOffers reports whether a variant has the part of the season fast.
func hasOffers(v seasons.Variant) bool {
	return slices.ContainsFunc(v.Own, func(own seasons.Own) bool {
		_, is := own.(seasons.OwnPart[fast.Message])
		return is
	})
}
