package main

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	walfs "github.com/hashicorp/raft-wal/fs"
	"github.com/hashicorp/raft-wal/types"
	"github.com/lni/vfs"
	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"paxon/bench"
	"paxon/internal/ports"
)

// counted is a system whose members count their fsyncs.
type counted struct {
	// open starts a member. The count is complete once the member is closed.
	open      func(ctx context.Context, s bench.Setup, fsyncs *atomic.Int64) (bench.Member, error)
	suspicion time.Duration
}

// countedEtcd is a member of etcd/raft that reports the fsyncs of its log at the end.
type countedEtcd struct {
	bench.Member
	fsyncs *atomic.Int64
}

func (c countedEtcd) Close() error {
	err := c.Member.Close()
	if n, ok := c.Member.(*etcdNode); ok {
		c.fsyncs.Add(int64(n.log.fsyncs))
	} else {
		c.fsyncs.Add(int64(c.Member.(*etcdReady).log.fsyncs))
	}
	return err
}

func countEtcd(system bench.System) counted {
	return counted{func(ctx context.Context, s bench.Setup, fsyncs *atomic.Int64) (bench.Member, error) {
		m, err := system.Open(ctx, s)
		return countedEtcd{m, fsyncs}, err
	}, 3 * time.Second}
}

// countedWAL is a file system of raft-wal that counts the fsyncs of its log, and leaves them out.
type countedWAL struct {
	types.VFS
	fsyncs *atomic.Int64
}

type countedWALFile struct {
	types.WritableFile
	fsyncs *atomic.Int64
}

func (c countedWAL) Create(dir, name string, size uint64) (types.WritableFile, error) {
	f, err := c.VFS.Create(dir, name, size)
	return countedWALFile{f, c.fsyncs}, err
}

func (c countedWALFile) Sync() error {
	c.fsyncs.Add(1)
	return nil
}

func countHashicorp(ctx context.Context, s bench.Setup, fsyncs *atomic.Int64) (bench.Member, error) {
	s.Faults = true // The first member campaigns.
	return hashicorpSystem{files: countedWAL{walfs.New(), fsyncs}}.Open(ctx, s)
}

// countedVFS is the same for dragonboat.
type countedVFS struct {
	vfs.FS
	fsyncs *atomic.Int64
}

type countedVFSFile struct {
	vfs.File
	fsyncs *atomic.Int64
}

func (c countedVFS) Create(name string) (vfs.File, error) {
	f, err := c.FS.Create(name)
	if err != nil || filepath.Ext(name) != ".log" {
		return f, err
	}
	return countedVFSFile{f, c.fsyncs}, nil
}

func (c countedVFSFile) Sync() error {
	c.fsyncs.Add(1)
	return nil
}

func countDragonboat(_ context.Context, s bench.Setup, fsyncs *atomic.Int64) (bench.Member, error) {
	c := dragonboatHost(s)
	c.Expert.FS = countedVFS{unforcedVFS{vfs.Default}, fsyncs}
	host, err := startDragonboat(s, c, dragonboatMachine{s.Applied})
	if err != nil {
		return nil, err
	}
	return &dragonboatMember{
		host: host, applied: s.Applied, collector: newCollector(s),
		session: host.GetNoOPSession(dragonboatShard),
	}, nil
}

// fsyncsFor returns the fsyncs of all members from their start, with so many messages one after the other.
func (c counted) fsyncsFor(t *testing.T, messages uint64) int64 {
	t.Helper()
	addresses, err := ports.Free(members)
	require.NoError(t, err)
	var fsyncs atomic.Int64
	var opening sync.WaitGroup
	all, failed, dir := make([]bench.Member, members), make([]error, members), t.TempDir()
	for i := range all {
		opening.Go(func() {
			all[i], failed[i] = c.open(t.Context(), bench.Setup{
				Member: i, Addresses: addresses, Dir: dirOf(dir, i), Fsync: true, Outstanding: 1,
				Suspicion: c.suspicion, Applied: bench.NewSequence(bench.MinSize), Led: func(int) {},
			}, &fsyncs)
		})
	}
	opening.Wait()
	require.NoError(t, errors.Join(failed...))
	var leader bench.Member
	require.NoError(t, bench.Until(t.Context(), "a leader", func() (bool, error) {
		for i, m := range all {
			if l, _ := m.Leader(); l == i {
				leader = m
			}
		}
		return leader != nil, nil
	}))
	answer := make(chan error, 1)
	m := bench.NewMessage(make([]byte, bench.MinSize), func(_ []*bench.Message, err error) { answer <- err })
	for n := range messages {
		binary.LittleEndian.PutUint64(m.Payload, n)
		leader.Submit([]*bench.Message{m})
		require.NoError(t, <-answer)
	}
	for _, m := range all {
		require.NoError(t, m.Close())
	}
	return fsyncs.Load()
}

// A message alone needs an fsync at a majority, and no member needs two. The library of NATS has no seam at
// which to count.
func TestPeersMakeOnlyTheFsyncsThatTheyNeed(t *testing.T) {
	const messages, forElections = 100, 40
	for name, system := range map[string]counted{
		"etcd": countEtcd(etcdSystem{}), "etcd-packed": countEtcd(etcdSystem{packs: true}),
		"etcd-ready": countEtcd(etcdReadySystem{}),
		"hashicorp":  {countHashicorp, 2 * time.Second}, "dragonboat": {countDragonboat, time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			fsyncs := system.fsyncsFor(t, messages)
			require.GreaterOrEqual(t, fsyncs, int64(2*messages))
			require.LessOrEqual(t, fsyncs, int64(members*messages+forElections))
		})
	}
}

func TestEtcdLogForcesAllButACommitIndex(t *testing.T) {
	l, err := openEtcdLog(t.TempDir(), true)
	require.NoError(t, err)
	answered := []raftpb.Message{{Type: raftpb.MsgAppResp}}
	for _, c := range []struct {
		what   string
		m      raftpb.Message
		fsyncs int
	}{
		{"a term", raftpb.Message{Term: 2}, 1},
		{"a vote", raftpb.Message{Term: 2, Vote: 1}, 1},
		{"entries", raftpb.Message{Entries: etcdEntries(2, 3, 8)}, 1},
		{"a commit index", raftpb.Message{Term: 2, Vote: 1, Commit: 4, Responses: answered}, 0},
		{"an answer", raftpb.Message{Responses: answered}, 0},
	} {
		before := l.fsyncs
		require.NoError(t, l.write([]raftpb.Message{c.m}, 0))
		require.Equal(t, c.fsyncs, l.fsyncs-before, c.what)
	}
	require.NoError(t, l.close())
}

// A follower keeps the most. Its log takes more than all its files, and makes no other.
func TestEtcdLogNeedsNoNewFiles(t *testing.T) {
	for _, size := range []int{4 << 10, etcdPack} {
		l, err := openEtcdLog(t.TempDir(), false)
		require.NoError(t, err)
		marks, compacted := etcdMarks{step: etcdStep}, uint64(0)
		entries := etcdEntries(2, etcdPack/size, size)
		for l.number < 2*etcdFiles { // The start has counted each file once.
			require.NoError(t, l.write([]raftpb.Message{{Entries: entries}}, compacted))
			for i := range entries {
				marks.add(&entries[i])
				entries[i].Index += uint64(len(entries))
			}
			compacted = max(compacted, marks.due(false, nil))
		}
		require.Equal(t, etcdFiles, l.made, "entries of %d bytes", size)
		require.NoError(t, l.close())
	}
}

func TestEtcdLogThatKeepsHasAllEntries(t *testing.T) {
	for _, force := range []bool{true, false} {
		dir := t.TempDir()
		l, err := (&etcdLog{dir: dir, force: force, keeps: true}).open(1)
		require.NoError(t, err)
		next := uint64(2)
		for ; l.number < 3; next++ {
			require.NoError(t, l.write([]raftpb.Message{{Entries: etcdEntries(next, 1, 3<<20)}}, next))
		}
		require.NoError(t, l.close())
		s := newEtcdStorage(etcdVoters(members))
		l, err = reopenEtcdLog(dir, force, s)
		require.NoError(t, err)
		require.Len(t, s.entries, int(next-1))
		require.NoError(t, l.close())
	}
}

func TestEtcdLeaderKeepsWhatAMemberLacks(t *testing.T) {
	marks := etcdMarks{step: 2 * (etcdEntryHeader + 8)}
	for _, e := range etcdEntries(1, 9, 8) {
		marks.add(&e)
	}
	for _, c := range [][2]uint64{{1, 0}, {5, 4}, {5, 0}, {9, 8}} {
		require.Equal(t, c[1], marks.due(true, func() uint64 { return c[0] }), "all have %d", c[0])
	}
}

func TestPackedEntriesHaveAllMessagesInOrder(t *testing.T) {
	var messages []*bench.Message
	for i, size := range []int{8, 200, etcdPack / 2, etcdPack / 2, etcdPack + 1, 8} {
		messages = append(messages, bench.NewMessage(bytes.Repeat([]byte{byte(i)}, size), nil))
	}
	for _, count := range []int{3, 1, 1, 1} {
		data, rest := pack(messages)
		require.Len(t, rest, len(messages)-count)
		for _, m := range messages[:count] {
			var payload []byte
			payload, data = unpack(data)
			require.True(t, bytes.Equal(m.Payload, payload))
		}
		require.Empty(t, data)
		messages = rest
	}
}

func dirOf(dir string, id int) string { return filepath.Join(dir, fmt.Sprint(id)) }
