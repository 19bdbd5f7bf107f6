//go:build long

package command

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/shell"
)

func TestKillboardSurvivor(t *testing.T) {
	status, out, problems := killboardOf(t, "--only", "composition/holes-stay", "--budget", "1")
	require.Equal(t, shell.StatusFailure, status)
	require.Contains(t, out, "1 broken parts, 1 survivors.")
	require.Contains(t, problems, "1 of 1 broken parts survive, first of them composition/holes-stay")
}
