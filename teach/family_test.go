package teach_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/teach"
)

func TestCardsAndSlidesNameRoles(t *testing.T) {
	d := open(t, "roles=c.pal.a.al+votes all", "all elect p2", "p2 broadcasts X")
	slide := d.do("export", "slide").Files[0].Text
	for n, role := range []string{"client", "server", "acceptor", "acceptor+learner"} {
		require.Equal(t, role, d.Cards[n].Role)
		require.Contains(t, slide, " "+strings.ReplaceAll(role, "+", " + "))
	}
	require.Empty(t, d.Cards[0].Copy)
	require.Equal(t, "read 1 ○○○", d.Cards[1].Operation)
}

func TestLinkOfTheManualOpensACombination(t *testing.T) {
	d := load(t, "#run=multi+roles+votes&level=all&n=7", teach.Content{})
	require.Len(t, d.Cards, 7)
	require.True(t, d.Picture.Dense)
}

func TestCardShowsAPromiseForAllInstances(t *testing.T) {
	d := open(t, "multi all", "all elect p1", "p1 broadcasts X", "now p1's fsync")
	require.Equal(t, "promised 1 from L1", d.Cards[0].Copy)
}
