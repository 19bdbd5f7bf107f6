//go:build long

package tables

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// Clients of real processes go on, with and without a leader, whoever is isolated.
func TestRealIsolation(t *testing.T) {
	changes := caspaxos.DefaultOptions()
	v, err := catalog.ByName(catalog.Default)
	require.NoError(t, err)
	for _, of := range []contender{
		{name: "CASPaxos", changes: &changes},
		{name: "CASPaxos, as one change", changes: &changes, inOne: true},
		{name: "broadcast", options: seasons.DefaultOptions()},
	} {
		t.Run(of.name, func(t *testing.T) {
			places := beside()
			places.Dir = t.TempDir()
			c, err := of.open(t.Context(), v, places)
			require.NoError(t, err)
			for _, p := range isolated() {
				longest, err := c.unavailable(t.Context(), isolation{Process: p, After: time.Millisecond})
				require.NoError(t, err)
				require.Positive(t, longest)
			}
			require.NoError(t, c.Close())
		})
	}
}
