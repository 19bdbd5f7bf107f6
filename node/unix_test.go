//go:build unix

package node

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
)

func TestUnixSockets(t *testing.T) {
	dir, err := os.MkdirTemp("", "s") //nolint:usetesting // The path of a socket is short.
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, os.RemoveAll(dir)) })
	peers := map[process.ID]string{}
	for id := process.ID(1); id <= 3; id++ {
		peers[id] = "unix:" + filepath.Join(dir, id.String())
	}
	c := newCluster(t, 3, "", func(c *Config) { c.Peers, c.Listen = peers, "" })
	c.open()
	sent := c.load("a", 2, 5)
	c.close(1)
	c.open(1)
	c.requireSame(sent + c.load("b", 2, 5))

	wrong := c.configs[1]
	wrong.API = peers[1] + ".api"
	require.ErrorContains(t, wrong.Check(), "host:port")
	wrong.API, wrong.Listen = "", "unix:p1.sock"
	require.ErrorContains(t, wrong.Check(), "an absolute path")
}
