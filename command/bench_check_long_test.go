//go:build long

package command

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestBenchCheck(t *testing.T) {
	dir := t.TempDir()
	r := paxon(t, "", "bench", "--table", "wan", "--check", "--record", dir)
	require.Zero(t, r.status, r.stderr)
	assert.Regexp(t, `claim +│ expected +│ came +│ ok`, r.stdout)
	r = paxon(t, "", "bench", "--figure", "27", "--scale", "paper", "--seeds", "1", "--check",
		"--record", dir)
	require.Zero(t, r.status, r.stderr)
	assert.Regexp(t, `figure27-paper │ simulated values do not change`, r.stdout)

	// A value that is expected and does not come fails the command.
	for file, args := range map[string][]string{
		"wan-simulated.csv":  {"--table", "wan"},
		"figure27-paper.csv": {"--figure", "27", "--scale", "paper", "--seeds", "1"},
	} {
		args = append([]string{"bench", "--check", "--expected", dir}, args...)
		r = paxon(t, "", args...)
		require.Zero(t, r.status, r.stderr)
		name := filepath.Join(dir, file)
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		end := bytes.LastIndexByte(text, ',')
		require.NoError(t, os.WriteFile(name, append(text[:end:end], ",7\n"...), 0o600))
		r = paxon(t, "", args...)
		assert.Equal(t, 1, r.status)
		assert.Regexp(t, `│ 1 differ, such as .* │ NO`, r.stdout)
		assert.Contains(t, r.stderr, "paxon: 1 of ")
		require.NoError(t, os.Remove(name))
		r = paxon(t, "", args...)
		assert.Equal(t, 1, r.status)
		assert.Contains(t, r.stderr, "write the file with --record")
	}
}
