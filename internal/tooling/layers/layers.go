package layers

import (
	"fmt"
	"slices"
	"strings"

	"paxon/conformance"
	"paxon/sim"
)

// all lists the layers of all suites. The last two are tobtest.Long and leadertest.Outputs.
func all() []string {
	return []string{
		conformance.Script, conformance.Exhaustive, conformance.Seeds, conformance.Attempts,
		conformance.Branches, conformance.Persistence, conformance.Hygiene, conformance.Progress,
		"long", "outputs",
	}
}

// NewReport makes the report of a suite. It has a failure for each selected layer that no suite has.
func NewReport(a conformance.Assumptions) *conformance.Report {
	report := conformance.NewReport(a)
	for _, layer := range a.Layers {
		if slices.Contains(all(), layer) {
			continue
		}
		report.Add(&conformance.Failure{
			Property: "Usage: known layers", Layer: layer, Replay: "no run",
			Detail: fmt.Sprintf("no suite has the layer %q: set Assumptions.Layers to some of %s",
				layer, strings.Join(all(), ", ")),
		})
	}
	return report
}

// ReplayHygiene is for a suite whose other layers report some failures under Hygiene, such as a constructor
// that sends. If Hygiene alone is selected, it runs those layers by check, and adds only these failures.
// Script always runs. The costly layers run only if Assumptions.Seeds is 1, as it is in a replay.
func ReplayHygiene(
	report *conformance.Report, a conformance.Assumptions,
	check func(conformance.Assumptions) error, costly ...string,
) {
	if !slices.Equal(a.Layers, []string{conformance.Hygiene}) {
		return
	}
	others := []string{conformance.Script}
	if a.Seeds == 1 {
		others = append(others, costly...)
	}
	for _, layer := range others {
		a.Layers, a.Tried = []string{layer}, nil
		var err error
		_, _ = sim.Guard(func() { err = check(a) }) // A panic is for the other layer to report.
		for _, f := range conformance.Failures(err) {
			if f.Layer == conformance.Hygiene {
				report.Add(f)
			}
		}
	}
}
