//go:build long

package draw_test

import (
	"fmt"
	"iter"
	"strings"
	"testing"
	"time"

	"paxon/draw"
	"paxon/sim"
)

func TestSlidesOfRuns(t *testing.T) {
	for name, run := range runs() {
		for seed := range uint64(4) {
			o := draw.DefaultOptions()
			o.Title, o.To = strings.Repeat("A sentence of a story. ", 6*int(seed%4)), 24*time.Millisecond
			requireSlides(t, func() iter.Seq2[sim.TraceEvent, error] { return simulated(t, run, seed) },
				o, fmt.Sprintf("%s, seed %d", name, seed))
		}
	}
	requireSlides(t, func() iter.Seq2[sim.TraceEvent, error] { return trace(t, "everything") },
		draw.Options{}, "everything")
}
