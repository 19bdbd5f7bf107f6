package surveytest

import (
	"fmt"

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
		for _, script := range scripts() {
			if report.Over() || script.restarts && !v.Recovers {
				continue
			}
			run := func() *sim.Violation { return script.run(v, a.Processes) }
			report.Add(failure(run, conformance.Script, script.name))
		}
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
