//go:build long

package command

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/bench"
)

func TestBenchFiles(t *testing.T) {
	dir := t.TempDir()
	stat := filepath.Join(dir, "stat.txt")
	require.NoError(t, os.WriteFile(stat, []byte("what was there"), 0o600))
	r := measured(t, "--json", "-", "--benchstat", stat, "--profiles", dir, "--variant", "crash-stop",
		"--processes", "2", "--at", "all,other", "--rate", "2000", "--size", "1000", "--consecutive",
		"--batch", "1", "--in-process")
	require.Zero(t, r.status, r.stderr)
	lines := strings.Split(strings.TrimSpace(r.stdout), "\n")
	require.Len(t, lines, 2)
	for i, text := range lines {
		var line struct {
			bench.Point
			Conditions bench.Conditions
		}
		require.NoError(t, json.Unmarshal([]byte(text), &line))
		assert.Equal(t, bench.Setting{
			Processes: 2, Variant: "crash-stop", Volatile: true, InProcess: true, Window: 1, Batch: 1,
			At: []bench.At{bench.AtAll, bench.AtOther}[i], Size: 1000, Rate: 2000, Poisson: true,
			Storage: bench.DefaultStorage,
		}, line.Setting)
		require.Len(t, line.Repetitions, 2)
		assert.Positive(t, line.Repetitions[1].Messages)
		assert.Equal(t, 2, line.Conditions.Repeat)
	}
	text, err := os.ReadFile(stat)
	require.NoError(t, err)
	assert.Equal(t, 4, strings.Count(string(text), "\nBenchmarkBroadcast/"))
	profiles, err := filepath.Glob(filepath.Join(dir, "point*.pprof"))
	require.NoError(t, err)
	assert.Len(t, profiles, 4)
	left, err := os.ReadDir(dir)
	require.NoError(t, err)
	assert.Len(t, left, 5, "no half-written file")
}

// TestBenchByzantine gives the baseline four processes too, and no TLS.
func TestBenchByzantine(t *testing.T) {
	r := paxon(t, "", "bench", "--variant", "fall+spring,byzantine+fall", "--fsync", "on",
		"--outstanding", "4", "--duration", "20ms", "--warm-up", "0s", "--repeat", "1", "--dir", t.TempDir())
	require.Zero(t, r.status, r.stderr)
	assert.Contains(t, r.stdout, "all points: processes 4")
	assert.Regexp(t, `fall\+spring +│ off`, r.stdout)
	assert.Regexp(t, `byzantine\+fall +│ on`, r.stdout)
}

// A leader of three sends each byte twice, so no machine delivers more than half of a link.
func TestBenchBandwidth(t *testing.T) {
	r := paxon(t, "", "bench", "--bandwidth", "8Mbit", "--size", "1000", "--outstanding", "2", "--json", "-",
		"--fsync", "off", "--duration", "200ms", "--warm-up", "0s", "--repeat", "1", "--dir", t.TempDir())
	require.Zero(t, r.status, r.stderr)
	var p bench.Point
	require.NoError(t, json.Unmarshal([]byte(r.stdout), &p))
	assert.EqualValues(t, 8e6, p.Bandwidth)
	traffic := p.Repetitions[0].Traffic
	assert.Positive(t, traffic.Share)
	assert.Greater(t, traffic.Busiest, 1.0)
	assert.LessOrEqual(t, traffic.Share*traffic.Busiest/2, 1.01, "the load of the busiest link")

	var table strings.Builder
	require.NoError(t, bench.Report{Points: []bench.Point{p}}.Table(&table))
	assert.Contains(t, table.String(), "bytes on the busiest link for a delivered byte")
	assert.Contains(t, table.String(), "bandwidth 8 Mbit/s")
}
