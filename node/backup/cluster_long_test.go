//go:build long

package backup_test

import (
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"paxon/node/nodetest"
)

func TestRestoredClustersGoOnWithEachVariant(t *testing.T) {
	for _, variant := range []string{
		"paxos", "fall+spring", "fall+winter", "fall+summer", "multi", "fast", "generalized", "first-round",
		"fall+hash", "lease", "roles=pa.ac.pal", "byzantine", "byzantine+fall",
	} {
		t.Run(variant, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				old := nodetest.New(t, nodetest.Config{Variant: variant})
				want := send(old, 1, 20, "old")
				b := take(t, old.Node(3))
				require.Equal(t, want, history(t, old.Node(3)), "readers see nothing of the backup")

				c := b.restore(t, nodetest.Config{Variant: variant})
				want = append(want, send(c, 1, 20, "new")...)
				c.Stop(3)
				c.Start(3)
				want = append(want, send(c, 3, 1, "last")...)
				require.Equal(t, want, history(t, c.Node(3)))
			})
		})
	}
}
