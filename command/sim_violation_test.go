package command

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/shell"
)

func TestSimReplayUsage(t *testing.T) {
	for _, c := range []struct{ args, expected string }{
		{"--replay missing", "--replay: read the schedule: open missing"},
		{"--replay x --seed 3", "--replay with --seed: expected no other flag but --trace"},
		{"--out x --variant all", "--out with --variant all, --part tob: expected a single variant"},
		{"--out x --part register", "--part register: expected a single variant, of --part tob"},
	} {
		status, _, problems := simulated(t, strings.Fields(c.args)...)
		require.Equal(t, shell.StatusUsage, status, c.args)
		require.Contains(t, problems, c.expected)
	}
}
