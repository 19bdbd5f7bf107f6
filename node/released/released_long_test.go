//go:build long

package released_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/released"
	"paxon/tob"
)

// The directories of seasons with records of their own have their messages, and go on.
func TestFamily(t *testing.T) {
	all := released.Unpack(t, "family")
	variants, err := os.ReadDir(all)
	require.NoError(t, err)
	require.Len(t, variants, 7)
	for _, v := range variants {
		t.Run(v.Name(), func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			dir := filepath.Join(all, v.Name())
			n := open(t, node.Config{Cluster: "local", Variant: v.Name()}, dir, "", 1, 2, 3)[0]
			_, err := n.Broadcast(ctx, []byte("more"))
			require.NoError(t, err)
			var found []string
			for d, err := range n.Deliveries(ctx, tob.Position{}) {
				require.NoError(t, err)
				if string(d.Payload) == "more" {
					break
				}
				found = append(found, string(d.Payload))
			}
			require.Len(t, found, 40)
			require.Equal(t, lines(t, filepath.Join(dir, "out", "1.log")), found)
		})
	}
}
