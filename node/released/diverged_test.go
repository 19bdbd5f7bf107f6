package released_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/internal/digest"
	"paxon/node/released"
	"paxon/process"
	"paxon/register"
)

func TestADivergedProcessStaysBarred(t *testing.T) {
	dir := filepath.Join(released.Unpack(t, "diverged"), "p1")
	_, err := node.Open(node.Config{Cluster: "released", Process: 1, Dir: dir, Peers: peers(t)})
	var got *node.DivergedError
	require.ErrorAs(t, err, &got)
	require.Equal(t, node.DivergedError{
		Process: 1, Majority: []process.ID{2, 3}, In: node.Interval{First: 7, Last: 7},
	}, *got)
}

// The saved digests equal those that this build computes from the history.
func TestDigests(t *testing.T) {
	dir := released.Unpack(t, "diverged")
	stored, err := os.ReadFile(filepath.Join(dir, "p2", "digests"))
	require.NoError(t, err)
	name := ownerOf(t, dir, "p2", "log").Directory
	saved := digest.Load(stored, name)
	require.Greater(t, int(saved.Has().To), 1)

	n := open(t, node.Config{Cluster: "released"}, dir, "p", 2)[0]
	var computed digest.Ledger
	for l := register.Instance(1); l < saved.Has().To; l++ {
		batches, err := n.Batches(l)
		require.NoError(t, err)
		computed.Add(l, batches[0])
	}
	require.Equal(t, stored, computed.Stored(name))
}
