package nodecmd

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/process"
)

func TestSmallLimitsFitTheVariant(t *testing.T) {
	c := node.Config{
		Cluster: "small", Process: 1, Dir: t.TempDir(),
		Peers: map[process.ID]string{1: "127.0.0.1:7101", 2: "127.0.0.1:7102", 3: "127.0.0.1:7103"},
	}
	require.Equal(t, SmallOptions(), smallFor(c))
	c.Variant = "mencius"
	c.Options = new(smallFor(c))
	require.NoError(t, c.Check())
}
