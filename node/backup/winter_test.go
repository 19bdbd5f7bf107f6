package backup_test

import (
	"bytes"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/node/storage"
)

// All processes crash, so all votes are gone. One process was cut off before. The longest backup has all that
// any process has acknowledged a second earlier.
func TestACrashOfAllInWinterLosesOnlyTheLastSecond(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		old := nodetest.New(t, nodetest.Config{Variant: "winter"})
		want := send(old, 3, 3, "at p3")
		old.Isolate(3)
		want = append(want, send(old, 1, 3, "at p1")...)
		want = append(want, send(old, 2, 3, "at p2")...)
		require.NoError(t, wait.For(t.Context(), time.Second))
		old.PowerFailure()

		var longest taken
		for _, id := range old.Processes() {
			survivor, err := node.OpenSurvivor(id.String(), storage.Options{FS: old.Files(id)})
			require.NoError(t, err)
			var b bytes.Buffer
			s, err := survivor.Backup(t.Context(), &b)
			require.NoError(t, err)
			require.NoError(t, survivor.Close())
			if s.Decided > longest.Decided {
				longest = taken{Summary: s, file: b.Bytes()}
			}
		}
		c := longest.restore(t, nodetest.Config{Processes: 1})
		require.Equal(t, want, history(t, c.Node(1)))
	})
}
