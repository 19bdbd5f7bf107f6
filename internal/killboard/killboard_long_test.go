//go:build long

package killboard_test

import (
	"path"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos/caspaxostest"
	"paxon/conformance"
	"paxon/internal/harness/sweep"
	"paxon/internal/killboard"
	"paxon/internal/tooling/stage"
)

// Every broken part dies; internal/killboard/flawed and explore/setting have the same for compositions.
// The entries of machines and members take longest, so CI takes every fourth of them.
func TestEverythingDies(t *testing.T) {
	for _, part := range killboard.Parts() {
		switch part {
		case killboard.Composition, killboard.Byzantine:
		case killboard.Machine, killboard.Members:
			ofAnother := func(e killboard.Entry) bool { return e.Part != part }
			entries := slices.DeleteFunc(killboard.Entries(), ofAnother)
			require.NotEmpty(t, entries)
			for _, e := range sweep.Sample(entries, 4) {
				die(t, part, e.Name)
			}
		default:
			die(t, part, "")
		}
	}
}

// die demands a killer for each entry of a part, or only for the one with a name.
func die(t *testing.T, part, only string) {
	t.Helper()
	t.Run(path.Join(part, only), func(t *testing.T) {
		t.Parallel()
		board, err := killboard.Run(t.Context(), killboard.Config{
			Schedules: 100, Part: part, Only: only, First: true, Workers: 1,
		})
		require.NoError(t, err)
		require.NotEmpty(t, board.Rows)
		seeds := stage.Seeds
		if part == "caspaxos" {
			seeds = caspaxostest.Seeds
		}
		for _, row := range board.Rows {
			require.NotEmpty(t, row.Killers(), "%s survives: %+v", row.ID(), row.Verdicts)
			for _, layer := range []string{conformance.Seeds, conformance.Attempts, conformance.Progress} {
				require.LessOrEqual(t, 10*row.Of(layer).After, seeds,
					"%s: expected ten times as many seeds by default", row.ID())
			}
		}
	})
}

// A Byzantine variant falls to a liar of a search, of a kept schedule, or of a random run.
func TestByzantine(t *testing.T) {
	for name, checker := range map[string]string{
		"unforced": killboard.Explore, "any-certificate": conformance.Script, "view-by-one": killboard.Sim,
	} {
		board, err := killboard.Run(t.Context(), killboard.Config{
			Seeds: 10, Only: killboard.Byzantine + "/" + name,
		})
		require.NoError(t, err)
		require.Contains(t, board.Rows[0].Killers(), checker, name)
	}
}
