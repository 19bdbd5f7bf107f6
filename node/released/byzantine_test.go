package released_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/ports"
	"paxon/node"
	"paxon/node/released"
	"paxon/node/secure/credentials"
	"paxon/process"
	"paxon/tob"
)

// The directories of a cluster with a liar have their messages and their evidence, and go on without the
// liar. The next view needs the stored votes, openings and checkpoints to be valid.
func TestByzantine(t *testing.T) {
	for _, variant := range []string{"byzantine", "byzantine+fall"} {
		t.Run(variant, func(t *testing.T) {
			dir, all := released.Unpack(t, variant), []process.ID{1, 2, 3, 4}
			keys, fresh := credentials.Dir(filepath.Join(dir, "certs")), credentials.Dir(t.TempDir())
			require.NoError(t, fresh.Make("local", all, 0)) // For certificates, which would expire.
			a, err := ports.Free(len(all))
			require.NoError(t, err)
			var nodes []*node.Node
			for id, name := range map[process.ID]string{1: "1", 2: "2", 4: "4"} {
				n, err := node.Open(node.Config{
					Cluster: "local", Process: id, Variant: variant, Dir: filepath.Join(dir, name),
					Peers: map[process.ID]string{1: a[0], 2: a[1], 3: a[2], 4: a[3]},
					TLS:   fresh.TLS(id), Keys: keys.Keys(id), Logger: quiet(),
				})
				require.NoError(t, err)
				t.Cleanup(func() { require.NoError(t, n.Close()) })
				nodes = append(nodes, n)
			}
			for _, n := range nodes {
				_, err := n.Broadcast(t.Context(), []byte("more"))
				require.NoError(t, err)
				delivered, err := n.Cursor(tob.Position{}).Next()
				require.NoError(t, err)
				var sent []string
				for _, d := range delivered {
					if d.Client.Process >= process.FirstClientKey {
						sent = append(sent, string(d.Payload))
					}
				}
				require.Equal(t, lines(t, filepath.Join(dir, "out", "1.log")), sent)

				s, err := n.Status(t.Context())
				require.NoError(t, err)
				require.Len(t, s.Byzantine.Convictions, 1)
				c := s.Byzantine.Convictions[0]
				require.True(t, c.Liar == 3 && c.Evidence.Proves(all, n.Signer()))
			}
		})
	}
}
