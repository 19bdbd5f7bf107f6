package surveytest

import (
	"fmt"
	"time"

	"paxon/conformance"
	"paxon/internal/logtail"
	"paxon/internal/tooling/layers"
	"paxon/seasons"
	"paxon/sim"
)

// Check does the layers Script, Seeds and Hygiene for a variant that comes from survey.With. The faults are
// those that the variant allows, whatever the assumptions say. Scripts need three processes or more. The
// error joins a *conformance.Failure for each property and layer.
func Check(v seasons.Variant, a conformance.Assumptions) error {
	a = a.WithDefaults()
	if err := v.Check(a.Processes); err != nil {
		return err
	}
	report := layers.NewReport(a)
	logtail.FollowVariant(report, &v)
	if report.Begin(conformance.Script) && a.Processes >= 3 {
		playScripts(report, v, a.Processes)
	}
	report.Storm("Hygiene", func(seed uint64, trace *sim.Trace) *conformance.Failure {
		run := func() *sim.Violation {
			_, violation := Random(v, a.Processes, seed, trace)
			return violation
		}
		return failure(run, conformance.Seeds, fmt.Sprintf("seed %d", seed))
	})
	return report.Err()
}

// playScripts plays those of leases at each process if the variant has a lease, and otherwise at the leader.
func playScripts(report *conformance.Report, v seasons.Variant, processes int) {
	var term time.Duration
	report.Add(failure(func() *sim.Violation {
		term = termOf(v, processes)
		return nil
	}, conformance.Script, "the length of a lease"))
	play := func(of script, turn int) {
		if report.Over() || of.restarts && !v.Recovers {
			return
		}
		name := of.name
		if turn > 0 {
			name += fmt.Sprintf(", at follower %d", turn)
		}
		run := func() *sim.Violation { return of.run(v, processes, turn, term) }
		report.Add(failure(run, conformance.Script, name))
	}
	for _, script := range surveyScripts() {
		play(script, 0)
	}
	for _, script := range leaseScripts() {
		for turn := 0; turn == 0 || turn < processes && term > 0; turn++ {
			play(script, turn)
		}
	}
}

// failure is the violation or the panic of a run, nil if there is none.
func failure(run func() *sim.Violation, layer, replay string) *conformance.Failure {
	var v *sim.Violation
	if panicked, _ := sim.Guard(func() { v = run() }); panicked != nil {
		v = panicked
		v.Detail += "\n" + v.Stack
	}
	if v == nil {
		return nil
	}
	return &conformance.Failure{Property: v.Property, Layer: layer, Replay: replay, Detail: v.Detail}
}
