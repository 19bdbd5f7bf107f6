package conformance

import (
	"fmt"
	"slices"
	"strings"

	"paxon/internal/logtail"
	"paxon/sim"
)

// Twice does the run of a seed twice. If the traces differ, it returns a failure of the property, in the
// layer Hygiene; otherwise nil.
func Twice(property string, seed uint64, run func(seed uint64, trace *sim.Trace)) *Failure {
	var traces [2][]sim.TraceEvent
	for i := range traces {
		run(seed, sim.TraceTo(func(e sim.TraceEvent) {
			logged := e.Event == "fact" && strings.HasPrefix(e.Text, logtail.Prefix)
			if !logged { // A line of Host.Log changes no run, so it may have a pointer.
				traces[i] = append(traces[i], e)
			}
		}))
	}
	if slices.Equal(traces[0], traces[1]) {
		return nil
	}
	return &Failure{
		Property: property, Layer: Hygiene, Replay: fmt.Sprintf("seed %d", seed),
		Detail: "the traces of two runs differ",
	}
}
