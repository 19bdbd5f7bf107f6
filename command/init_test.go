package command

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/ports"
)

// An empty directory may stand for a volume that is missing, also on one machine.
func TestAFounderOnLoopbackWaitsForInit(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ command, port, scheme, more string }{
		{"node", "PAXON_API=", "http://", ""},
		{"kv node", "PAXON_REDIS=", "redis://", "PAXON_ENGINE=ordered"},
		{"kv node", "PAXON_REDIS=", "redis://", "PAXON_ENGINE=registers"},
	} {
		t.Run(c.command+" "+c.more, func(t *testing.T) {
			t.Parallel()
			free, err := ports.Free(1)
			require.NoError(t, err)
			environment, started := single(t, c.command, strings.Fields(c.port+free[0]+" "+c.more)...)
			p := startLogging(t, environment, strings.Fields(c.command)...)
			t.Cleanup(func() { _ = p.Wait() }) // The end of the test's context kills it.
			p.until(t, started)

			r := paxon(t, "", "init", "--to", c.scheme+free[0])
			require.Zero(t, r.status, r.stderr)
			p.until(t, "this process has the permission to found a new cluster, until it stops")
		})
	}
}
