//go:build long

package teach_test

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/teach"
)

// TestLinkIsTheScreen clicks at random, with rewinds and forks. The link then gives the same view elsewhere.
func TestLinkIsTheScreen(t *testing.T) {
	random := rand.New(rand.NewPCG(21, 0))
	for _, name := range append(catalog.Names(), "broken/minority", "broken/winter-nacks") {
		for _, level := range sim.Levels() {
			d := open(t, name+" "+string(level))
			for range sweep.Size(2, 6) {
				for range 15 {
					d.try(click(random, d.View))
				}
				d.do("unfold", "")
				link := d.do("link", "").Link
				other := load(t, link, teach.Content{})
				other.Branches, other.Branch, other.Picture.Name = d.Branches, d.Branch, d.Picture.Name
				other.Record.Name = d.Record.Name
				require.Equal(t, d.View, other.View, link)
			}
		}
	}
}
