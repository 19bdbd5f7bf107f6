//go:build long

package draw_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/draw"
	"paxon/sim/tell"
)

// TestLabelsDoNotOverlap holds for every run, and no label leaves its page.
func TestLabelsDoNotOverlap(t *testing.T) {
	for name, run := range runs() {
		for seed := range uint64(6) {
			o := draw.DefaultOptions()
			o.Without = nil
			if seed%2 == 1 {
				o.Words, o.Width, o.Title = tell.Lamport, 900, strings.Repeat("A long title. ", 20)
			}
			pages, err := draw.Pages(simulated(t, run, seed), o)
			require.NoError(t, err)
			for n, page := range pages {
				requireReadable(t, page, 12, fmt.Sprintf("%s, seed %d, page %d", name, seed, n+1))
			}
		}
	}
}
