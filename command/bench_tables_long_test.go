//go:build long

package command

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestBenchTables(t *testing.T) {
	dir := t.TempDir()
	lines := filepath.Join(dir, "lines.ndjson")
	r := paxon(t, "", "bench", "--table", "wan", "--quick", "--scale", "0.01", "--plots", dir, "--json",
		lines, "--dir", t.TempDir())
	require.Zero(t, r.status, r.stderr)
	assert.Empty(t, r.stderr, "no bar without a terminal")
	assert.Contains(t, r.stdout, "wan-simulated: ")
	assert.Contains(t, r.stdout, "Gryadka 1.61.8 (CASPaxos)")
	assert.Contains(t, r.stdout, "round trips 0.01 of the paper's")
	assert.Contains(t, r.stdout, "without etcd: --etcd names the program")
	for _, name := range []string{
		"lines.ndjson", "wan-machine.png", "wan-machine.svg", "wan-simulated.png", "wan-simulated.svg",
	} {
		assert.FileExists(t, filepath.Join(dir, name))
	}
}
