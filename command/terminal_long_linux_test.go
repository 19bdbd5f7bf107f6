//go:build long

package command

import (
	"os"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestVariantsShowsItsProgress(t *testing.T) {
	shown := shownBy(t, terminalColumns, func(terminal *os.File) error {
		c := exec.CommandContext(t.Context(), program, "variants")
		c.Stderr = terminal
		return c.Run()
	})
	require.Regexp(t, `counting \S+ .*\(1/\d+\)`, shown)
}
