package command

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The command line of a short simulation, which has an open loop so that --arrivals counts.
const simulatedLine = "bench --simulated --fsync=off --rate=4000 --duration=20ms --warm-up=10ms --json=-"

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

func TestSimulationMistakes(t *testing.T) {
	for want, args := range map[string][]string{
		"--processes 100: expected 1 to 99": {"--simulated", "--processes", "100"},
		"--processes 21: expected 1 to 20":  {"--processes", "21"},
		"--costs without --simulated":       {"--costs", "costs.yaml"},
		"--arrivals without --rate":         {"--simulated", "--arrivals", "even"},
		"a file of costs that can be read":  {"--simulated", "--costs", "nowhere"},
		":2: fsync: 1m0s: expected at most": {"--simulated", "--costs", saved(t, "hop: 1ms\nfsync: 1m\n")},
		"fsink":                             {"--simulated", "--costs", saved(t, "fsink: 1ms\n")},
		"its shared disks are in none": {
			"--simulated", "--variant", "summer", "--rtt", saved(t, "a,b,1\n"),
		},
	} {
		r := paxon(t, "", append([]string{"bench"}, args...)...)
		assert.Equal(t, 2, r.status, "%v", args)
		assert.Contains(t, r.stderr, want)
		assert.Empty(t, r.stdout)
	}
}
