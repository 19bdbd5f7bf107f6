package host

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"

	"paxon/internal/services"
	"paxon/node/storage"
	"paxon/process"
	"paxon/seasons"
	"paxon/wire"
)

type record struct{ N uint64 }

// A process that reads its log for long logs its progress every few seconds, in segments and in records. One
// that is done soon does not.
func TestProgress(t *testing.T) {
	codec, err := wire.New(wire.Vmihailenco, record{})
	require.NoError(t, err)
	rec, err := codec.Append(nil, record{})
	require.NoError(t, err)
	for step, want := range map[time.Duration][]string{0: nil, progressTime: {
		"reading the log: 1 of 1", "reading what is stored: 1024 of 2048",
		"reading what is stored: 2048 of 2048",
	}} {
		id := storage.Identity{Cluster: "test", Process: 1, Variant: "caspaxos"}
		options := storage.Options{FS: vfs.NewMem(), SegmentBytes: 1 << 20}
		written, err := storage.Open("p1", id, options)
		require.NoError(t, err)
		for key := range uint64(2048) {
			written.Put(1, key, rec)
		}
		forced := make(chan error, 1)
		written.Force(func(err error) { forced <- err })
		require.NoError(t, errors.Join(<-forced, written.Close()))

		log, hook := test.NewNullLogger()
		h, now := New(1, log, services.Set{}), time.Now()
		h.now = func() time.Time {
			now = now.Add(step)
			return now
		}
		p := Plan{Variant: seasons.Paxos(), Identity: id, Records: codec, Dir: "p1", Storage: options}
		require.NoError(t, h.openStorage(p))
		h.newLoop(p)
		h.Loop.Store.Stored(1, func(uint64, process.Record) bool { return true })
		require.NoError(t, errors.Join(h.Loop.Store.Err(), h.Storage.Close()))
		var told []string
		for _, e := range hook.AllEntries() {
			told = append(told, fmt.Sprintf("%s: %v of %v", e.Message, e.Data["done"], e.Data["of"]))
		}
		require.Equal(t, want, told)
	}
}
