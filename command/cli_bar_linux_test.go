package command_test

import (
	"os"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
)

// A goroutine that went on drawing would outlive the bubble, which fails the test.
func TestNothingDrawsAClearedSpinner(t *testing.T) {
	terminal, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0)
	require.NoError(t, err)
	defer terminal.Close()
	synctest.Test(t, func(t *testing.T) {
		bar := cli.NewBar(terminal, -1)
		require.True(t, bar.Shown())
		bar.Turn()
		bar.Clear()
	})
}
