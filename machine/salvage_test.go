package machine_test

import (
	"bytes"
	"context"
	"io"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/node/storage"
	"paxon/process"
	"paxon/register"
)

// survivorOf opens the directory of p1, which has ended.
func survivorOf(t *testing.T, c *nodetest.Cluster) *node.Survivor {
	t.Helper()
	s, err := node.OpenSurvivor("p1", storage.Options{FS: c.Files(1)})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, s.Close()) })
	return s
}

func TestSalvageAppliesTheHistoryBehindTheImage(t *testing.T) {
	run(t, nodetest.Config{Processes: 1}, nil, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		c.truncate(1)
		c.do(c.at[1], "b", 1)
		c.Stop(1)
		s, m := survivorOf(c.t, c.Cluster), newCounter()
		require.NoError(c.t, machine.Salvage(c.ctx, s, m))
		require.Equal(c.t, map[string]int{"a": 1, "b": 1}, m.counts)
		require.ErrorIs(c.t, machine.Salvage(c.within(0), s, newCounter()), context.DeadlineExceeded)

		require.NoError(c.t, s.FS.RemoveAll("p1/machine"))
		require.NoError(c.t, s.FS.MkdirAll("p1/machine", 0o700))
		require.ErrorContains(c.t, machine.Salvage(c.ctx, s, newCounter()), "has no whole snapshot")
	})
}

func TestAFollowerHasItsHistoryAppliedAtItsStart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var f *machine.Follower
		var applied register.Instance
		open := func(n node.Config) (_ *node.Node, err error) {
			slow := newCounter() // Otherwise the applier might be done in time by chance.
			slow.before = func(machine.Command) { _ = wait.For(t.Context(), time.Millisecond) }
			if f, err = machine.Follow(machine.Config{Node: n}, slow); err != nil {
				return nil, err
			}
			applied = f.Applied()
			return f.Node(), nil
		}
		c := nodetest.New(t, nodetest.Config{Processes: 1, Open: open})
		c.Broadcast(1, []byte("a"))
		at := c.Broadcast(1, []byte("a"))
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		require.NoError(t, f.Await(ctx, at.Instance))
		require.ErrorIs(t, f.Await(ctx, at.Instance+1), context.DeadlineExceeded)
		c.Stop(1)
		c.Start(1)
		require.Equal(t, at.Instance+1, applied)
	})
}

func TestSalvageFollowerReadsADirectoryWithoutImages(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Processes: 1})
		c.Broadcast(1, []byte("a"))
		c.Stop(1)
		s, m := survivorOf(t, c), newCounter()
		require.ErrorContains(t, machine.Salvage(t.Context(), s, m), "expected a replica")
		require.NoError(t, machine.SalvageFollower(t.Context(), s, m))
		require.Equal(t, map[string]int{"a": 1}, m.counts)
	})
}

func TestAFollowerNeedsItsImageOnceItHasTruncated(t *testing.T) {
	const stranded = "waits for a peer that has one"
	synctest.Test(t, func(t *testing.T) {
		var f *machine.Follower
		open := func(n node.Config) (_ *node.Node, err error) {
			n.RetainBytes, n.Options.Limits.CheckpointBatches = 1, 1
			if f, err = machine.Follow(machine.Config{Node: n, ImageBytes: 1}, newCounter()); err != nil {
				return nil, err
			}
			return f.Node(), nil
		}
		c := nodetest.New(t, nodetest.Config{Processes: 1, Open: open})
		giveUp := func() string {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			err := f.Await(ctx, 9)
			require.ErrorIs(t, err, context.DeadlineExceeded)
			return err.Error()
		}
		require.NotContains(t, giveUp(), stranded)
		for range 2 {
			c.Broadcast(1, []byte("a"))
			giveUp()
		}
		c.Stop(1)
		s, err := node.OpenSurvivor("p1", storage.Options{FS: c.Files(1)})
		require.NoError(t, err)
		require.Greater(t, s.First, register.Instance(1))
		m := newCounter()
		require.NoError(t, machine.SalvageFollower(t.Context(), s, m))
		require.Equal(t, map[string]int{"a": 2}, m.counts)
		require.NoError(t, s.Close())

		require.NoError(t, c.Files(1).RemoveAll("p1/machine"))
		c.Start(1)
		require.Contains(t, giveUp(), stranded)
	})
}

// Its database has lost all that no Sync has covered. The machine is slow, so Backup comes before the replay.
func TestADurableSurvivorGivesAllCommandsOfASecondAgo(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		at := map[process.ID]*machine.Replica[*forgetful]{}
		var disks [4]atomic.Value
		open := func(n node.Config) (*node.Node, error) {
			m := &forgetful{counter: newCounter(), synced: &disks[n.Process]}
			m.before = func(machine.Command) { _ = wait.For(t.Context(), time.Millisecond) }
			r, err := machine.Open(machine.Config{Node: n}, m)
			if err != nil {
				return nil, err
			}
			t.Cleanup(func() { _ = r.Close() })
			at[n.Process] = r
			return r.Node(), nil
		}
		c := nodetest.New(t, nodetest.Config{Open: open})
		var last machine.Result
		for range 30 {
			var err error
			last, err = at[3].Do(t.Context(), []byte("a"))
			require.NoError(t, err)
			require.NoError(t, wait.For(t.Context(), 100*time.Millisecond)) // The first Sync comes soon.
		}
		require.NoError(t, wait.For(t.Context(), time.Second))
		c.PowerFailure()
		c.Start(3)
		saved, err := at[3].Backup(machine.AllowStale(t.Context()), io.Discard)
		require.NoError(t, err)
		require.Equal(t, last.At, saved)
	})
}

// "paxon backup --dir" tries each replica as a store, whose machine is not Durable.
func TestTheDirectoryOfADurableMachineLeadsToItsBackup(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var r *machine.Replica[*forgetful]
		open := func(n node.Config) (_ *node.Node, err error) {
			m := &forgetful{counter: newCounter(), synced: new(atomic.Value)}
			if r, err = machine.Open(machine.Config{Node: n}, m); err != nil {
				return nil, err
			}
			t.Cleanup(func() { _ = r.Close() })
			return r.Node(), nil
		}
		c := nodetest.New(t, nodetest.Config{Processes: 1, Open: open})
		_, err := r.Do(t.Context(), []byte("a"))
		require.NoError(t, err)
		_, err = r.Truncate(t.Context())
		require.NoError(t, err)
		c.Stop(1)
		err = machine.Salvage(t.Context(), survivorOf(t, c), newCounter())
		require.ErrorContains(t, err, "Begin on a backup")
		require.NotContains(t, err.Error(), "last backup")
	})
}

// forgetful is a Durable machine that keeps only the mark of its last Sync.
type forgetful struct {
	*counter
	written atomic.Value
	synced  *atomic.Value
}

func (f *forgetful) Open() ([]byte, error) {
	mark, _ := f.synced.Load().([]byte)
	f.written.Store(mark)
	return mark, nil
}

func (f *forgetful) Sync() error {
	f.synced.Store(f.written.Load())
	return nil
}

func (f *forgetful) ApplyAll(b *machine.Batch) {
	for b.Next() {
		b.Return(f.Apply(b.Command()))
	}
	f.written.Store(bytes.Clone(b.Mark()))
}

// The checkpoint of the snapshot is durable before the history has moved there.
func TestSalvageRightAfterASnapshotIsInstalled(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		c.Stop(3)
		c.do(c.at[1], "a", 2)
		c.do(c.at[2], "a", 3)
		c.truncate(1, 2)
		first := c.status(1).First
		c.Start(3)
		for c.status(3).First < first {
			c.pass(time.Millisecond)
		}
		c.PowerFailure()
		s, err := node.OpenSurvivor("p3", storage.Options{FS: c.Files(3)})
		require.NoError(c.t, err)
		defer s.Close()
		require.NoError(c.t, s.Check(c.ctx))
		require.NoError(c.t, machine.CheckSnapshots(c.ctx, s))
		require.GreaterOrEqual(c.t, s.Decided, first)
		m := newCounter()
		require.NoError(c.t, machine.Salvage(c.ctx, s, m))
		require.Equal(c.t, map[string]int{"a": 3}, m.counts)
	})
}

func TestSalvageAtAnAuxiliarySaysThatItHasNoState(t *testing.T) {
	run(t, nodetest.Config{Variant: "cheap"}, nil, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		c.Kill()
		s, err := node.OpenSurvivor("p2", storage.Options{FS: c.Files(2)})
		require.NoError(c.t, err)
		defer s.Close()
		require.NoError(c.t, machine.CheckSnapshots(c.ctx, s))
		require.ErrorContains(c.t, machine.Salvage(c.ctx, s, newCounter()), "keeps no history and no state")
	})
}

// Begin has left a snapshot there, which the acceptor never uses.
func TestTheAcceptorOfARestoredClusterHasNoHistory(t *testing.T) {
	backup, _, _ := backedUp(t)
	begin := beginning(t, backup, map[process.ID]bool{1: true, 2: true, 3: true})
	run(t, nodetest.Config{Variant: "roles=pal.pal.a"}, begin, func(c *cluster) {
		c.do(c.at[1], "new", 1)
		c.Kill()
		s, err := node.OpenSurvivor("p3", storage.Options{FS: c.Files(3)})
		require.NoError(c.t, err)
		defer s.Close()
		require.NoError(c.t, machine.CheckSnapshots(c.ctx, s))
		require.EqualValues(c.t, 1, s.Decided)
		require.ErrorContains(c.t, machine.Salvage(c.ctx, s, newCounter()), "keeps no history")
	})
}
