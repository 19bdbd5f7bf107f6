//go:build long

package command

import (
	"encoding/json"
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
