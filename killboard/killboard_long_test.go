//go:build long

package killboard_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos/caspaxostest"
	"paxon/conformance"
	"paxon/killboard"
	"paxon/register/registertest/stage"
)

// Every broken part dies; sim/flawed and explore/setting have the same for compositions.
func TestEverythingDies(t *testing.T) {
	for _, part := range killboard.Parts() {
		if part == killboard.Composition || part == killboard.Byzantine {
			continue
		}
		t.Run(part, func(t *testing.T) {
			t.Parallel()
			board, err := killboard.Run(t.Context(), killboard.Config{
				Budget: killboard.Budget{Schedules: 100}, Part: part, First: true, Workers: 1,
			})
			require.NoError(t, err)
			require.NotEmpty(t, board.Rows)
			seeds := stage.Seeds
			if part == "caspaxos" {
				seeds = caspaxostest.Seeds
			}
			for _, row := range board.Rows {
				require.NotEmpty(t, row.Killers(), "%s survives: %+v", row.ID(), row.Verdicts)
				for _, layer := range []string{conformance.Seeds, conformance.Progress} {
					require.LessOrEqual(t, 10*row.Of(layer).After, seeds,
						"%s: expected ten times as many seeds by default", row.ID())
				}
			}
		})
	}
}

// A Byzantine variant falls to a liar of a search, of a kept schedule, or of a random run.
func TestByzantine(t *testing.T) {
	for name, checker := range map[string]string{
		"unforced": killboard.Explore, "any-certificate": conformance.Script, "view-by-one": killboard.Sim,
	} {
		board, err := killboard.Run(t.Context(), killboard.Config{
			Budget: killboard.Budget{Seeds: 10}, Only: killboard.Byzantine + "/" + name,
		})
		require.NoError(t, err)
		require.Contains(t, board.Rows[0].Killers(), checker, name)
	}
}
