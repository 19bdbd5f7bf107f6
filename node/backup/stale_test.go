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
	"paxon/tob"
)

// A process is cut off, and the others go on. Its stale backup has all of its deliveries, even the last one.
// A crash after a second takes none of them. The backup has no message that was only proposed, or was missed.
func TestAStaleBackupHasExactlyWhatItsProcessHasDelivered(t *testing.T) {
	for _, variant := range []string{"fall+spring", "winter", "crash-stop"} {
		t.Run(variant, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				old := nodetest.New(t, nodetest.Config{Variant: variant})
				leader := old.AwaitLeader()
				stale := func() taken {
					var b bytes.Buffer
					s, err := old.Node(leader).Backup(t.Context(), &b, node.BackupOptions{Stale: true})
					require.NoError(t, err)
					return taken{Summary: s, file: b.Bytes()}
				}
				want := send(old, leader, 5, "delivered")
				old.Isolate(leader)
				backups := []taken{stale()}

				proposed := tob.Broadcast{Payload: []byte("proposed")}
				require.NoError(t, old.Node(leader).Submit(t.Context(), proposed, func(tob.Outcome) {}))
				send(old, leader%3+1, 5, "missed")
				backups = append(backups, stale())

				if variant != "crash-stop" {
					require.NoError(t, wait.For(t.Context(), time.Second))
					old.PowerFailure(leader)
					old.Start(leader)
					backups = append(backups, stale())
				}

				for _, b := range backups {
					c := b.restore(t, nodetest.Config{Processes: 1})
					require.Equal(t, want, history(t, c.Node(1)))
				}
			})
		})
	}
}
