//go:build long

package command

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
)

// A new flag of paxon bench fails here until it is refused, or has a value that changes the figures.
func TestASimulationUsesOrRefusesEachFlag(t *testing.T) {
	values := map[string]string{
		"costs": saved(t, "hop: 1ms\n"), "processes": "21", "variant": "paxos", "fsync": "on", "tls": "true",
		"window": "1", "consecutive": "true", "batch": "1", "at": "other", "size": "4096", "outstanding": "1",
		"rate": "1000", "arrivals": "even", "bandwidth": "100Mbit", "rtt": saved(t, "a,b,1\n"),
		"duration": "30ms", "warm-up": "20ms", "suspicion": "100ms", "conflicts": "50", "locality": "50",
		"reads": "50", "keys": "5", "distribution": "zipfian", "kill": "leader@50%", "slow": "leader=3",
		"timeline": "5ms",
	}
	elsewhere := []string{"simulated", "json", "curve", "plots", "width", "no-title"} // See the next tests.
	elsewhere = append(elsewhere, "load-from")                                        // It needs --rtt.
	figures := func(more ...string) string {
		r := paxon(t, "", append(strings.Fields(simulatedLine), more...)...)
		require.Zero(t, r.status, r.stderr)
		assert.Empty(t, r.stderr, more)
		_, figures, found := strings.Cut(r.stdout, `"messages":`)
		require.True(t, found, r.stdout)
		return figures
	}
	plain := figures()
	require.Equal(t, plain, figures())
	newBenchCommand(cli.Program{}).Flags().VisitAll(func(f *pflag.Flag) {
		value, used := values[f.Name]
		switch {
		case used:
			assert.NotEqual(t, plain, figures("--"+f.Name+"="+value), f.Name)
		case !slices.Contains(elsewhere, f.Name):
			value = map[bool]string{true: "1s", false: "1"}[f.Value.Type() == "duration"]
			r := paxon(t, "", append(strings.Fields(simulatedLine), "--"+f.Name+"="+value)...)
			assert.Equal(t, 2, r.status, f.Name)
			assert.Contains(t, r.stderr, "--simulated and --"+f.Name+": expected one of them")
		}
	})
}

func TestEachSimulatedOutputSaysSo(t *testing.T) {
	dir := t.TempDir()
	r := paxon(t, "", append(strings.Fields("bench --simulated --curve --bandwidth 100Mbit --size 1024 "+
		"--fsync off --duration 50ms --warm-up 20ms --no-title --width 5 --plots"), dir,
		"--json", filepath.Join(dir, "points.ndjson"))...)
	require.Zero(t, r.status, r.stderr)
	for _, want := range []string{
		"simulated messages/s", "busiest process, simulated", "rate=1000 ", "rate=16000 ", "p1 uplink, 100 %",
		"the offered rate: follows from the assumed costs", "assumed costs: wake 36µs",
	} {
		assert.Contains(t, r.stdout, want)
	}
	for _, name := range []string{"points.ndjson", "curve.csv", "latency-by-rate.csv"} {
		text, err := os.ReadFile(filepath.Join(dir, name))
		require.NoError(t, err)
		assert.Contains(t, string(text), "simulated", name)
	}
}
