package violation

import (
	"time"

	"paxon/internal/killboard/flawed"
	"paxon/seasons"
	"paxon/sim"
)

// seedsOfEach is how many short runs of each length are tried for a plain violation.
const seedsOfEach = 1500

// plainer lists runs that violate the same property as the one found, s, and lead to a plain violation (see
// sim.Violation.Plain). The first is the best example. If s itself is not plain, a composition that is
// broken on purpose gets other runs: any will do, and short ones are easier to understand.
func (c Case) plainer(s sim.Schedule, found *sim.Violation) []sim.Schedule {
	run := c.Run
	switch {
	case found.Plain():
		return []sim.Schedule{s}
	case c.Broken == "" || !hasTwoValues(run.Variant):
		return nil
	}
	run.Until = (*sim.Violation).Plain
	run.Broadcasts, run.Together = 20, 1
	run.Faults.Duplicates, run.Faults.Delay, run.Faults.Old = false, false, false
	for _, run.Duration = range []time.Duration{
		25 * time.Millisecond, 50 * time.Millisecond, 100 * time.Millisecond,
	} {
		if all := shortest(run, found.Property); len(all) > 0 {
			return all
		}
	}
	return nil
}

// shortest records the runs with the fewest events: one that ends in two decisions, and one that ends in two
// deliveries. The former comes first, because deliveries may only follow from decisions.
func shortest(run sim.Config, property string) (all []sim.Schedule) {
	best, least := map[string]sim.Schedule{}, map[string]uint64{}
	for seed := range uint64(seedsOfEach) {
		r := sim.Run(run, seed, nil)
		if r.Last == nil || r.Last.Property == sim.NoPanic || r.Violation.Property != property {
			continue
		}
		if fewest, known := least[r.Last.Property]; !known || r.Steps < fewest {
			best[r.Last.Property], _ = sim.Record(run, seed)
			least[r.Last.Property] = r.Steps
		}
	}
	for _, property := range []string{sim.ConsensusAgreement, sim.TotalOrder} {
		if s, ok := best[property]; ok {
			all = append(all, s)
		}
	}
	return all
}

// hasTwoValues says whether a composition is broken in such a way that one instance may have two values.
func hasTwoValues(v seasons.Variant) bool {
	flaw, err := flawed.ByName(v.Name)
	return err == nil && (flaw.Breaks(sim.ConsensusAgreement) || flaw.Breaks(sim.TotalOrder))
}
