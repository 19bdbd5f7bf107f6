package conformance

import (
	"cmp"

	"paxon/seasons"
	"paxon/sim"
)

// Simulate is sim.UsualConfig with only those faults that the assumptions allow. Its variant has no parts.
// The fault Disks concerns a process's own disk here, which may always be slow.
func (a Assumptions) Simulate() sim.Config {
	v := seasons.Variant{Recovers: a.Recovers, Storage: seasons.None, Enough: a.Enough}
	if a.Storage == Stable {
		v.Storage = seasons.Stable
	}
	if a.Crashes >= 0 {
		v.Crashes = func(int) int { return a.Crashes }
		if a.Enough == nil {
			v.Faulty = func(processes int) int { return min(a.Crashes, (processes-1)/2) }
		}
	}
	c := sim.UsualConfig(v, a.WithDefaults().Processes)
	c.Faults = sim.Faults{
		Loss: a.Loss, Partitions: a.Loss, Duplicates: a.Duplicates,
		Delay: a.Reordering, Old: a.Duplicates && a.Reordering,
		Crashes: a.Crashes != 0, Disks: true,
	}
	c.Failover, c.Links, c.Aim = a.Failover, cmp.Or(a.Links, c.Links), cmp.Or(a.Aim, c.Aim)
	return c
}
