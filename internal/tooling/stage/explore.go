package stage

import (
	"fmt"

	"paxon/conformance"
	"paxon/explore"
	"paxon/internal/tooling/suite"
	"paxon/seasons"
)

// mostStates bounds each of the searches of all states.
const mostStates = 100_000

// Models are the models of this kind of part whose states are visited.
func (s Subject) Models(a conformance.Assumptions) []explore.Model {
	if s.Model == nil {
		return nil
	}
	var models []explore.Model
	for _, b := range bounds(a.WithDefaults()) {
		m := s.Model(variant(a), b)
		m.FixedRand = true // As in the search, so that a schedule can be replayed.
		models = append(models, m)
	}
	return models
}

// bounds are the bounds of two searches. In the first, one process operates, crashes and recovers. In the
// second, two processes operate at the same time.
func bounds(a conformance.Assumptions) []explore.Bounds {
	alone := explore.Bounds{
		Processes: a.Processes, Rounds: []int{1}, Instances: 1, Crashes: min(1, abs(a.Crashes)),
	}
	if a.Recovers {
		alone.Recoveries = alone.Crashes
	}
	two := explore.Bounds{Processes: 3, Rounds: []int{1, 1}, Instances: 1}
	if a.Enough != nil || variant(a).Roles != nil {
		two.Processes = a.Processes // The quorums are sets of these.
	}
	return []explore.Bounds{alone, two}
}

func abs(n int) int { return max(n, -n) }

// variant has only what the assumptions allow. The suite puts the part under test into it.
func variant(a conformance.Assumptions) seasons.Variant {
	v := seasons.Variant{Name: "part", Recovers: a.Recovers, Disks: a.Disks > 0, Enough: a.Enough}
	if w := a.Within; w != nil {
		v.Own, v.Quorums, v.Roles, v.Properties = w.Own, w.Quorums, w.Roles, w.Properties
		v.Relaxes = w.Relaxes
	}
	if a.Storage == conformance.Stable {
		v.Storage = seasons.Stable
	}
	if a.Crashes >= 0 {
		v.Crashes = func(int) int { return a.Crashes }
	}
	return v
}

// explore searches the states of the models, and reports violations.
func (r report) explore(models []explore.Model) {
	for i, m := range models {
		if r.Over() {
			return
		}
		_, f := suite.Search(r.Report, fmt.Sprintf("model %d", i+1), explore.Config{
			Model: m, States: mostStates,
			Reductions: explore.Reductions{Self: true, Dead: true, Storage: true},
		})
		r.Add(f)
	}
}
