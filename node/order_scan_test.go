package node_test

import (
	"io"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/internal/digest"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/register"
	"paxon/seasons/catalog"
	"paxon/tob"
)

// saving is a cluster whose processes save their digests after 17 long messages.
type saving struct {
	*nodetest.Cluster
	t     *testing.T
	reads atomic.Int64 // Of the log of p3.
}

func newSaving(t *testing.T, config nodetest.Config) *saving {
	t.Helper()
	s := &saving{t: t}
	config.Configure = func(id process.ID, c *node.Config) {
		c.Options.Limits.CheckpointBytes, c.Storage.SegmentBytes = 64<<10, 1<<20
		if id != 3 {
			return
		}
		c.Storage.FS = errorfs.Wrap(c.Storage.FS, errorfs.InjectorFunc(func(op errorfs.Op) error {
			if op.Kind == errorfs.OpFileReadAt && strings.HasSuffix(op.Path, ".seg") {
				s.reads.Add(1)
			}
			return nil
		}))
	}
	s.Cluster = nodetest.New(t, config)
	s.AwaitLeader()
	return s
}

func (s *saving) fill(messages int) (last tob.Position) {
	for range messages {
		last = s.Broadcast(1, make([]byte, 64<<10))
	}
	s.AwaitDelivered(last)
	return last
}

// restart starts p3, and returns how often it reads its log until it has compared all from first on. The
// reads that open the storage do not count: they depend on the last checkpoint. The scan begins at a
// peer's report.
func (s *saving) restart(first tob.Position) int64 {
	s.Start(3)
	s.reads.Store(0)
	requireOneOrder(s.t, s.Cluster, first, 1, 2, 3)
	requireOneOrder(s.t, s.Cluster, s.Broadcast(1, []byte("last")), 1, 2, 3)
	return s.reads.Load()
}

func (s *saving) digests(id process.ID) []byte {
	f, err := s.Files(id).Open(id.String() + "/digests")
	require.NoError(s.t, err)
	defer f.Close()
	stored, err := io.ReadAll(f)
	require.NoError(s.t, err)
	return stored
}

// forged is digests of p3's directory, for a history that it never had.
func (s *saving) forged(from, to register.Instance) []byte {
	var g digest.Ledger
	for l := from; l < to; l++ {
		g.Add(l, register.Value("other"))
	}
	return g.Stored(strings.Fields(string(s.digests(3)[:100]))[3])
}

// No report arrives while p3 delivers the wrong message, and saves its digests.
func TestN7ADifferenceOutlastsARestartInTheSavedDigests(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSaving(t, withOdd(t, catalog.Default, 3, 3))
		s.AwaitDelivered(s.Broadcast(1, []byte("first")))
		at := s.Broadcast(1, []byte("right"))
		s.fill(20)
		s.Stop(3)
		require.NotEmpty(t, s.digests(3))
		s.Start(3)
		want := node.DivergedError{Process: 3, Majority: []process.ID{1, 2}, In: only(at)}
		requireDiverged(t, s.Cluster, want)
	})
}
