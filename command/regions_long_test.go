//go:build long

package command

import (
	"encoding/json"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/bench/regions"
)

func TestRegionsAdvice(t *testing.T) {
	r := paxon(t, "", "variants", "--latency", saved(t, threePlaces), "--json")
	require.Zero(t, r.status, r.stderr)
	var a regions.Advice
	require.NoError(t, json.Unmarshal([]byte(r.stdout), &a))
	assert.Equal(t, "fall+spring+two-votes", a.Best.Variant, "as fast as votes, and its members can change")
	assert.Equal(t, []string{"b", "c", "a"}, a.Best.Places)
}

func TestRegionsTable(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	r := paxon(t, "", "bench", "--table", "regions", "--rtt", saved(t, threePlaces),
		"--variant", "votes+fall", "--plots", dir)
	require.Zero(t, r.status, r.stderr)
	assert.Regexp(t, `fall\+votes, leader in b +│ simulated │ 100 +│ 20 +│ 20 `, r.stdout)
	assert.Regexp(t, `Raft, leader in b +│ computed +│ 120 +│ 20 +│ 40 `, r.stdout)
	assert.Contains(t, r.stdout, "agrees: fall+votes")
	assert.FileExists(t, filepath.Join(dir, "regions-3-p99.svg"))
}
