package main

import (
	"context"
	"encoding/binary"
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"paxon/bench"
	"paxon/internal/ports"
)

// largeMessage is the size of the messages with which the tests fill a log.
const largeMessage = 1 << 20

// etcdScene is a cluster of etcd/raft under faults, whose members a test stops and starts.
type etcdScene struct {
	t     *testing.T
	setup bench.Setup
	nodes []*etcdNode // Nil for a member that is stopped.
}

// newEtcdScene starts all members, and waits until the first one leads.
func newEtcdScene(t *testing.T, count int, suspicion time.Duration) *etcdScene {
	t.Helper()
	addresses, err := ports.Free(count)
	require.NoError(t, err)
	c := &etcdScene{t: t, nodes: make([]*etcdNode, count)}
	c.setup = bench.Setup{
		Addresses: addresses, Dir: t.TempDir(), Outstanding: 1, Suspicion: suspicion,
		Faults: true, Patience: stallTime, Led: func(int) {},
	}
	t.Cleanup(func() {
		for member := range c.nodes {
			c.stop(member)
		}
	})
	var opening sync.WaitGroup
	failed := make([]error, count)
	for member := range count {
		opening.Go(func() { failed[member] = c.start(member) })
	}
	opening.Wait()
	require.NoError(t, errors.Join(failed...))
	c.setup.Again = true
	require.NoError(t, bench.Until(t.Context(), "a leader", func() (bool, error) {
		leader, err := c.nodes[0].Leader()
		return leader == 0, err
	}))
	return c
}

func (c *etcdScene) start(member int) (err error) {
	s := c.setup
	s.Member = member
	s.Dir = dirOf(s.Dir, member)
	s.Applied = bench.NewSequence(largeMessage)
	c.nodes[member], err = etcdSystem{}.open(c.t.Context(), s, nil)
	return err
}

func (c *etcdScene) stop(member int) {
	if n := c.nodes[member]; n != nil {
		c.nodes[member] = nil
		require.NoError(c.t, n.Close())
	}
}

// send submits messages at the first member, each after the answer to the one before.
func (c *etcdScene) send(count uint64) {
	payload := make([]byte, largeMessage)
	for i := bench.MinSize; i < len(payload); i++ {
		payload[i] = byte(i*167 + i>>8) // A Sequence expects these bytes.
	}
	answer := make(chan error, 1)
	m := bench.NewMessage(payload, func(_ []*bench.Message, err error) { answer <- err })
	for n := range count {
		binary.LittleEndian.PutUint64(payload, n)
		c.nodes[0].Submit([]*bench.Message{m})
		require.NoError(c.t, <-answer)
	}
}

// settle waits until a member has applied so many messages.
func (c *etcdScene) settle(member int, count uint64) {
	ctx, cancel := context.WithTimeout(c.t.Context(), stallTime)
	defer cancel()
	require.NoError(c.t, c.nodes[member].Settle(ctx, count))
}

// The messages take more room than the files that the log has at its start.
func TestEtcdRestartsOnALongLog(t *testing.T) {
	const count = etcdFiles*etcdSegment/largeMessage + 1
	c := newEtcdScene(t, 1, 100*time.Millisecond)
	c.send(count)
	c.stop(0)
	require.NoError(t, c.start(0))
	c.settle(0, count)
}

// The new leader was a follower while the laggard was away, so it has not known what the laggard lacks.
func TestEtcdLaggardCatchesUpWithANewLeader(t *testing.T) {
	const count, laggard = 40, 2
	c := newEtcdScene(t, members, 3*time.Second)
	c.stop(laggard)
	c.send(count)
	require.NoError(t, c.nodes[0].Resign(t.Context()))
	require.NoError(t, c.start(laggard))
	c.settle(laggard, count)
}

// One record has all entries of a turn, so it may be longer than any frame on a link.
func TestEtcdLogReadsALongRecordAgain(t *testing.T) {
	const count = etcdFrameBytes/largeMessage + 1
	dir := t.TempDir()
	l, err := (&etcdLog{dir: dir, keeps: true}).open(1)
	require.NoError(t, err)
	require.NoError(t, l.write([]raftpb.Message{{Entries: etcdEntries(2, count, largeMessage)}}, 0))
	require.NoError(t, l.close())
	s := newEtcdStorage(etcdVoters(members))
	l, err = reopenEtcdLog(dir, false, s)
	require.NoError(t, err)
	require.NoError(t, l.close())
	last, err := s.LastIndex()
	require.NoError(t, err)
	require.EqualValues(t, 1+count, last)
}

// By default, the library takes a snapshot within two of its intervals, and drops all but the trailing
// entries. The test lets that time pass virtually.
func TestHashicorpRestartsAfterALongRun(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		config := hashicorpConfig(bench.Setup{Suspicion: time.Second, Faults: true}, hclog.NewNullLogger())
		store := raft.NewInmemStore()
		address, transport := raft.NewInmemTransport("")
		start := func(applied *bench.Sequence) *raft.Raft {
			snapshots := raft.NewInmemSnapshotStore()
			r, err := raft.NewRaft(config, hashicorpMachine{applied}, store, store, snapshots, transport)
			require.NoError(t, err)
			t.Cleanup(func() { require.NoError(t, r.Shutdown().Error()) })
			return r
		}
		r := start(bench.NewSequence(bench.MinSize))
		alone := raft.Configuration{Servers: []raft.Server{{ID: config.LocalID, Address: address}}}
		require.NoError(t, r.BootstrapCluster(alone).Error())
		require.True(t, <-r.LeaderCh())
		count := config.TrailingLogs + 1
		for n := range count {
			require.NoError(t, r.Apply(binary.LittleEndian.AppendUint64(nil, n), 0).Error())
		}
		<-time.After(3 * config.SnapshotInterval)
		require.NoError(t, r.Shutdown().Error())

		applied := bench.NewSequence(bench.MinSize)
		require.NotPanics(t, func() { r = start(applied) })
		require.True(t, <-r.LeaderCh())
		require.NoError(t, r.Barrier(0).Error())
		require.Equal(t, count, applied.Count())
	})
}
