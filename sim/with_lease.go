package sim

import (
	"slices"

	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/lease"
)

// leases reports whether the leaders of a variant hold leases.
func leases(v *seasons.Variant) bool { return slices.ContainsFunc(v.Messages(), releases) }

func releases(m process.Message) bool {
	_, is := m.(lease.Release)
	return is
}
