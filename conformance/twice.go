package conformance

import (
	"fmt"
	"slices"
	"strings"

	"paxon/internal/logtail"
	"paxon/sim"
)

// Twice does the run of a seed twice. If the traces differ, or have no event to compare, it returns a
// failure of the property, in the layer Hygiene; otherwise nil.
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
	f := &Failure{Property: property, Layer: Hygiene, Replay: fmt.Sprintf("seed %d", seed)}
	switch {
	case !slices.Equal(traces[0], traces[1]):
		f.Detail = "the traces of two runs differ"
	case len(traces[0]) == 0:
		f.Detail = "the traces have no event, so nothing was compared: expected a run that writes its trace"
	default:
		return nil
	}
	return f
}
