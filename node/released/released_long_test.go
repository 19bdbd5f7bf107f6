//go:build long

package released_test

import (
	"context"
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
	var all []string
	for _, archive := range []string{"family", "family2"} {
		dirs, err := filepath.Glob(filepath.Join(released.Unpack(t, archive), "*"))
		require.NoError(t, err)
		all = append(all, dirs...)
	}
	require.Len(t, all, 9)
	for _, dir := range all {
		variant := filepath.Base(dir)
		t.Run(variant, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			n := open(t, node.Config{Cluster: "local", Variant: variant}, dir, "", 1, 2, 3)[0]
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
