//go:build long

package tables

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// Clients of real processes go on, with and without a leader, whoever is isolated.
func TestRealIsolation(t *testing.T) {
	for name, open := range map[string]func(ctx context.Context, p Places) (Group, error){
		"CASPaxos": func(ctx context.Context, p Places) (Group, error) {
			return openCASPaxos(ctx, caspaxos.DefaultOptions(), p, false)
		},
		"CASPaxos, as one change": func(ctx context.Context, p Places) (Group, error) {
			return openCASPaxos(ctx, caspaxos.DefaultOptions(), p, true)
		},
		"broadcast": func(ctx context.Context, p Places) (Group, error) {
			v, err := catalog.ByName(catalog.Default)
			require.NoError(t, err)
			return openBroadcast(ctx, v, seasons.DefaultOptions(), p)
		},
	} {
		t.Run(name, func(t *testing.T) {
			g, err := open(t.Context(), layoutOf(nil, 0, t.TempDir()).Places())
			require.NoError(t, err)
			c := g.cluster()
			for _, p := range isolated() {
				longest, err := c.unavailable(t.Context(), isolation{Process: p, After: time.Millisecond})
				require.NoError(t, err)
				require.Positive(t, longest)
			}
			require.NoError(t, c.Close())
		})
	}
}
