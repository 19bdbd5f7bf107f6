package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/lni/dragonboat/v4"
	"github.com/lni/dragonboat/v4/client"
	"github.com/lni/dragonboat/v4/config"
	"github.com/lni/dragonboat/v4/logger"
	"github.com/lni/dragonboat/v4/plugin/tan"
	"github.com/lni/dragonboat/v4/statemachine"
	"github.com/lni/vfs"
	"golang.org/x/sys/unix"

	"paxon/bench"
)

// dragonboatSystem is dragonboat on tan.
type dragonboatSystem struct{}

// The settings of dragonboat: README.md has the reasons.
const (
	dragonboatShard   = 1
	dragonboatTick    = 10 * time.Millisecond
	dragonboatBeats   = 10 // In the time until a leader is suspected.
	dragonboatTimeout = stallTime
)

// Name implements System.
func (dragonboatSystem) Name() string { return "dragonboat" }

// Modules implements System.
func (dragonboatSystem) Modules() []string { return []string{"github.com/lni/dragonboat/v4"} }

// Settings implements System.
func (dragonboatSystem) Settings(fsync bool) string {
	s := "tan log store without fsyncs for unchanged states, one shard, engine of one worker a stage, " +
		"buffers of 4 MiB, built-in TCP transport, concurrent state machine; Propose without session, " +
		"results collected in order; no snapshots"
	if !fsync {
		s += "; file system whose Sync does nothing (written, not forced)"
	}
	return s
}

// Open implements System.
func (dragonboatSystem) Open(ctx context.Context, s bench.Setup) (bench.Member, error) {
	c, survivor := dragonboatHost(s), &dragonboatSurvivor{}
	if s.Faults {
		survivor.prepare(s, &c)
	}
	if s.Faults || s.RoundTrip > 0 || s.Bandwidth > 0 {
		s = withNames(s, &c)
	}
	host, err := startDragonboat(s, c, dragonboatMachine{s.Applied})
	if err != nil {
		return nil, err
	}
	m := &dragonboatMember{
		host: host, applied: s.Applied, collector: newCollector(s),
		session: host.GetNoOPSession(dragonboatShard),
	}
	if s.Faults {
		survivor.dragonboatMember = m
		return survivor, nil
	}
	if s.RoundTrip == 0 {
		return m, nil
	}
	if err := m.awaitFirst(ctx, s.Member); err != nil {
		return nil, errors.Join(err, m.Close())
	}
	return m, nil
}

// awaitFirst waits until the first member leads, as in the other systems, because its place matters.
func (d *dragonboatMember) awaitFirst(ctx context.Context, self int) error {
	return bench.Until(ctx, "the lead of the first member", func() (bool, error) {
		leader, err := d.Leader()
		if leader == self && self != 0 {
			_ = d.host.RequestLeaderTransfer(dragonboatShard, 1) // It fails while the last one is queued.
		}
		return leader == 0, err
	})
}

// openDragonboat starts a host with a replica of a machine. A replica beyond the first three joins as a
// learner.
func openDragonboat(s bench.Setup, m statemachine.IConcurrentStateMachine) (*dragonboat.NodeHost, error) {
	return startDragonboat(s, dragonboatHost(s), m)
}

func startDragonboat(
	s bench.Setup, c config.NodeHostConfig, m statemachine.IConcurrentStateMachine,
) (*dragonboat.NodeHost, error) {
	dragonboatQuiet()
	initial := map[uint64]dragonboat.Target{}
	joins := s.Member >= members
	for i, a := range s.Addresses[:members] {
		if !joins {
			initial[uint64(i+1)] = a
		}
	}
	host, err := dragonboat.NewNodeHost(c)
	if err != nil {
		return nil, err
	}
	create := func(uint64, uint64) statemachine.IConcurrentStateMachine { return m }
	err = host.StartConcurrentReplica(initial, joins, create, config.Config{
		ReplicaID: uint64(s.Member + 1), ShardID: dragonboatShard, CheckQuorum: true, IsNonVoting: joins,
		ElectionRTT:  uint64(s.Suspicion / dragonboatTick),
		HeartbeatRTT: uint64(s.Suspicion / dragonboatTick / dragonboatBeats),
	})
	if err != nil {
		host.Close()
		return nil, err
	}
	return host, nil
}

// dragonboatQuiet leaves out what it logs below errors. A mistake makes the run fail.
var dragonboatQuiet = sync.OnceFunc(func() { //nolint:gochecknoglobals // Its loggers are global.
	for _, name := range []string{
		"raft", "rsm", "transport", "grpc", "dragonboat", "raftpb", "logdb", "tan", "config",
		"settings", "server", "registry",
	} {
		logger.GetLogger(name).SetLevel(logger.ERROR)
	}
})

// dragonboatHost is the configuration of a member's host.
func dragonboatHost(s bench.Setup) config.NodeHostConfig {
	expert := config.GetDefaultExpertConfig()
	expert.LogDBFactory = dragonboatLogs{tan.Factory}
	expert.LogDB = config.GetTinyMemLogDBConfig() // Of it, tan uses the size of 16 buffers.
	expert.Engine = config.EngineConfig{
		ExecShards: 1, CommitShards: 1, ApplyShards: 1, SnapshotShards: 1, CloseShards: 1,
	}
	if !s.Fsync {
		expert.FS = unforcedVFS{vfs.Default}
	}
	return config.NodeHostConfig{
		NodeHostDir:    s.Dir,
		RaftAddress:    s.Addresses[s.Member],
		RTTMillisecond: uint64(dragonboatTick.Milliseconds()),
		Expert:         expert,
	}
}

// dragonboatMember is a host with a replica.
type dragonboatMember struct {
	host      *dragonboat.NodeHost
	session   *client.Session
	applied   *bench.Sequence
	collector *collector
}

// dragonboatFuture tells when a proposal was applied.
type dragonboatFuture struct{ *dragonboat.RequestState }

// Error implements future.
func (f dragonboatFuture) Error() error {
	defer f.Release()
	result := <-f.ResultC()
	if result.Completed() {
		return nil
	}
	return fmt.Errorf("a proposal was not completed: timeout %v, terminated %v, dropped %v, rejected %v",
		result.Timeout(), result.Terminated(), result.Dropped(), result.Rejected())
}

// Leader implements Member.
func (d *dragonboatMember) Leader() (int, error) { return dragonboatLeader(d.host) }

func dragonboatLeader(host *dragonboat.NodeHost) (int, error) {
	id, _, ok, err := host.GetLeaderID(dragonboatShard)
	if err != nil || !ok {
		return -1, err
	}
	return int(id) - 1, nil
}

// Submit implements Member.
func (d *dragonboatMember) Submit(messages []*bench.Message) {
	for _, m := range messages {
		d.propose(m)
	}
}

func (d *dragonboatMember) propose(m *bench.Message) {
	for {
		state, err := d.host.Propose(d.session, m.Payload, dragonboatTimeout)
		switch {
		case err == nil:
			d.collector.add(dragonboatFuture{state}, m)
			return
		case !errors.Is(err, dragonboat.ErrSystemBusy):
			m.Finish(err)
			return
		}
		bench.Pause(dragonboatBusy) // Its queue is full.
	}
}

// Read implements bench.Reader.
func (d *dragonboatMember) Read(ctx context.Context, _ string) error {
	return readDragonboat(timeout{ctx, dragonboatTimeout}, d.host, nil)
}

// dragonboatBusy is how long to wait before a proposal is made again.
const dragonboatBusy = 100 * time.Microsecond

// Settle implements Member.
func (d *dragonboatMember) Settle(ctx context.Context, count uint64) error {
	return bench.Settle(ctx, d.applied, count)
}

// Close implements Member.
func (d *dragonboatMember) Close() error {
	d.host.Close()
	d.collector.close()
	return nil
}

// dragonboatMachine applies to a Sequence.
type dragonboatMachine struct{ applied *bench.Sequence }

// Update implements statemachine.IConcurrentStateMachine.
func (m dragonboatMachine) Update(entries []statemachine.Entry) ([]statemachine.Entry, error) {
	for _, e := range entries {
		m.applied.Add(e.Cmd)
	}
	m.applied.Show()
	return entries, nil
}

// Lookup implements statemachine.IConcurrentStateMachine.
func (dragonboatMachine) Lookup(any) (any, error) { return nil, nil } //nolint:nilnil // It has no state.

// PrepareSnapshot implements statemachine.IConcurrentStateMachine.
func (dragonboatMachine) PrepareSnapshot() (any, error) { return nil, errSnapshot }

// SaveSnapshot implements statemachine.IConcurrentStateMachine.
func (dragonboatMachine) SaveSnapshot(
	any, io.Writer, statemachine.ISnapshotFileCollection, <-chan struct{},
) error {
	return errSnapshot
}

// RecoverFromSnapshot implements statemachine.IConcurrentStateMachine.
func (dragonboatMachine) RecoverFromSnapshot(
	io.Reader, []statemachine.SnapshotFile, <-chan struct{},
) error {
	return errSnapshot
}

// Close implements statemachine.IConcurrentStateMachine.
func (dragonboatMachine) Close() error { return nil }

var errSnapshot = errors.New("a snapshot: expected none in a measurement")

// unforcedVFS is a file system of dragonboat on which a force does nothing.
type unforcedVFS struct{ vfs.FS }

// Create implements vfs.FS. It reserves the space of a log as tan does, which does not recognize
// a file that is wrapped.
func (u unforcedVFS) Create(name string) (vfs.File, error) {
	f, err := u.FS.Create(name)
	if own, ok := f.(*os.File); ok && err == nil && filepath.Ext(name) == ".log" {
		err = unix.Fallocate(int(own.Fd()), unix.FALLOC_FL_KEEP_SIZE, 0, tanLogBytes)
		if err != nil {
			return nil, errors.Join(err, f.Close())
		}
	}
	return unforcedFile(f, err)
}

// tanLogBytes is what tan reserves for a log.
const tanLogBytes = 64<<20 + 128<<10

// Open implements vfs.FS.
func (u unforcedVFS) Open(name string, opts ...vfs.OpenOption) (vfs.File, error) {
	return unforcedFile(u.FS.Open(name, opts...))
}

// OpenDir implements vfs.FS.
func (u unforcedVFS) OpenDir(name string) (vfs.File, error) {
	return unforcedFile(u.FS.OpenDir(name))
}

// OpenForAppend implements vfs.FS.
func (u unforcedVFS) OpenForAppend(name string) (vfs.File, error) {
	return unforcedFile(u.FS.OpenForAppend(name))
}

// ReuseForWrite implements vfs.FS.
func (u unforcedVFS) ReuseForWrite(from, to string) (vfs.File, error) {
	return unforcedFile(u.FS.ReuseForWrite(from, to))
}

// unforcedVFSFile is a file of an unforcedVFS.
type unforcedVFSFile struct{ vfs.File }

func unforcedFile(f vfs.File, err error) (vfs.File, error) {
	if err != nil {
		return nil, err
	}
	return unforcedVFSFile{f}, nil
}

// Sync implements vfs.File.
func (unforcedVFSFile) Sync() error { return nil }
