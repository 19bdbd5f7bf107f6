package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func runMachines(t *testing.T, args string) (out string, status int) {
	t.Helper()
	var text strings.Builder
	c := newCommand()
	c.SetOut(&text)
	c.SetArgs(append([]string{"machines", "--prepare=false", "--dir", t.TempDir()}, strings.Fields(args)...))
	status = statusOf(t.Context(), &text, c.ExecuteContext(t.Context()))
	return text.String(), status
}

// TestMachines measures each row on real processes. The rows check their histories and states themselves.
func TestMachines(t *testing.T) {
	for row, lines := range map[string]int{
		"reads": 4, "lease": 5, "single": 2, "submit": 3, "kill": 6, "image": 5,
	} {
		t.Run(row, func(t *testing.T) {
			t.Parallel()
			out, status := runMachines(t,
				"--repeat 1 --duration 10ms --warm-up 0 --image-gb 0.002 --rows "+row)
			require.Zero(t, status, out)
			require.Equal(t, 2+lines, strings.Count(out, "|\n"), out)
		})
	}
}

func TestMachinesUsage(t *testing.T) {
	for _, args := range []string{
		"--rows read", "--duration 0", "--warm-up -1s", "--repeat 0", "--image-repeat 0", "--image-gb NaN",
		"--speed", "reads",
	} {
		out, status := runMachines(t, args)
		require.Equal(t, statusUsage, status, out)
		require.Contains(t, out, strings.Fields(args)[0])
	}
}
