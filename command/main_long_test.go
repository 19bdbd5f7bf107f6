//go:build long

package command

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestClusterOfOtherKinds(t *testing.T) {
	clustersDeliver(t, map[string][]string{
		"five":             {"--processes", "5"},
		"one":              {"--processes", "1"},
		"all crash":        {"--crash", "1@50", "--crash", "2@50", "--crash", "3@50"},
		"winter":           {"--variant", "winter", "--crash", "1@30", "--crash", "2@60"},
		"table":            {"--variant", "table", "--crash", "1@30", "--crash", "2@60"},
		"grant":            {"--variant", "grant", "--crash", "1@30", "--crash", "2@60", "--crash", "3@60"},
		"summer in memory": {"--variant", "fall+summer", "--memory", t.TempDir(), "--crash", "1@50"},
		"crash-stop":       {"--variant", "crash-stop"},
		"crash-stop dies":  {"--variant", "crash-stop", "--crash", "1@50"},
	})
}

// TestClusterDir uses a directory twice: the second run goes on, and has its own lines alone.
func TestClusterDir(t *testing.T) {
	dir := t.TempDir()
	first, second := numbered(400), numbered(500)[400:]
	_, sequences := clusterRun(t, strings.Join(first, "\n"), "--dir", dir)
	checkSequence(t, first, sequences[0], 3)
	_, sequences = clusterRun(t, strings.Join(second, "\n"), "--dir", dir)
	checkSequence(t, second, sequences[2], 3)

	clusterRun(t, "a\nb\n", "--dir", dir, "--crash", "2@50")
	left, err := filepath.Glob(filepath.Join(dir, "input*"))
	require.NoError(t, err)
	assert.Empty(t, left, "the copy of standard input is gone")

	r := paxon(t, "a", "cluster", "--dir", dir, "--processes", "5")
	assert.Equal(t, 1, r.status)
	assert.Contains(t, r.stderr, "belongs to 3 processes of fall+spring")
}

// TestLines broadcasts lines that are empty, long and binary.
func TestLines(t *testing.T) {
	t.Parallel()
	want := []string{"", "\x00\xff\r", strings.Repeat("long", 2<<20), "", "end"}
	_, sequences := clusterRun(t, strings.Join(want, "\n"))
	for _, got := range sequences {
		require.ElementsMatch(t, want, got)
	}
	r := paxon(t, want[2]+"x", "cluster")
	assert.Equal(t, 1, r.status)
	assert.Contains(t, r.stderr, "-:1: a line of more than 8388608 bytes")
}
