package command

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/killboardcmd"
	"paxon/conformance"
	"paxon/internal/killboard"
)

func TestMarkdownNamesTheCheckersThatKill(t *testing.T) {
	rows := []killboard.Row{{Verdicts: []killboard.Verdict{
		{Checker: conformance.Script, Result: killboard.Killed, Property: "WC Write-commit", After: 1},
		{Checker: conformance.Seeds, Result: killboard.Killed, Property: "CA Agreement", After: 7},
		{Checker: killboard.Sim, Result: killboard.Killed, Property: "WC Write-commit", After: 14},
	}}, {Verdicts: []killboard.Verdict{
		{Checker: conformance.Script, Result: killboard.Survived},
		{Checker: killboard.Sim, Result: killboard.Killed, Property: "TO4 Total order", After: 2},
	}}, {Verdicts: []killboard.Verdict{
		{Checker: killboard.Sim, Result: killboard.Other, Property: "TO1 Validity", After: 3},
	}}}
	var page strings.Builder
	require.NoError(t, killboardcmd.PrintMarkdown(&page, killboard.Board{Rows: rows}))
	for _, expected := range []string{
		"| WC: script, sim; CA: seeds |\n", "| TO4: sim |\n", "| **no checker** |\n", "1 survivors",
	} {
		require.Contains(t, page.String(), expected)
	}
}
