package released_test

import (
	"encoding/json"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/released"
	"paxon/process"
	"paxon/tob"
)

// A directory with configurations has its members and its messages, and goes on.
func TestEdited(t *testing.T) {
	dir := released.Unpack(t, "edited")
	founders := peers(t)
	n, err := node.Open(node.Config{
		Cluster: "released", Process: 4, Dir: filepath.Join(dir, "p4"), Options: small(), Logger: quiet(),
		Join: true, Peers: map[process.ID]string{1: founders[1], 4: founders[2]},
	})
	require.NoError(t, err)
	defer n.Close()
	_, err = n.Broadcast(t.Context(), []byte("more"))
	require.NoError(t, err)

	c, err := n.Configuration(t.Context())
	require.NoError(t, err)
	require.Equal(t, []process.ID{4}, c.Processes())
	require.Equal(t, []process.ID{1, 2, 3}, c.Retired)
	require.Equal(t, "127.0.0.1:27104", c.Home(4).Address)
	require.EqualValues(t, 8, c.Limits.Window)

	delivered, err := n.Cursor(tob.Position{}).Next()
	require.NoError(t, err)
	written := lines(t, filepath.Join(dir, "messages"))
	require.Len(t, written, 40)
	require.Len(t, delivered, len(written)+1)
	for i, line := range written {
		var m message
		require.NoError(t, json.Unmarshal([]byte(line), &m))
		d := delivered[i]
		require.Equal(t, m, message{uint64(d.Position.Instance), uint64(d.Position.Offset), d.Payload})
	}
}
