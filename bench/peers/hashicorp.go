package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/fs"
	"github.com/hashicorp/raft-wal/segment"
	"github.com/hashicorp/raft-wal/types"

	"paxon/bench"
)

// hashicorpSystem is hashicorp/raft on raft-wal, forced or not, or in memory.
type hashicorpSystem struct {
	memory bool
	files  types.VFS // Of raft-wal, for tests. Nil follows Setup.Fsync.
}

// The settings of hashicorp/raft: README.md has the reasons.
const (
	hashicorpAppend  = 1024 // Entries of an AppendEntries, the most that it takes.
	hashicorpCache   = 16384
	hashicorpTimeout = 10 * time.Second
	hashicorpFarRPCs = 512 // In flight to a follower, over emulated round trips.
)

// Name implements System.
func (h hashicorpSystem) Name() string {
	if h.memory {
		return "hashicorp-memory"
	}
	return "hashicorp"
}

// Has implements Limited. The log in memory calls no fsync.
func (h hashicorpSystem) Has(fsync bool) bool { return !h.memory || !fsync }

// Modules implements System.
func (h hashicorpSystem) Modules() []string {
	if h.memory {
		return []string{"github.com/hashicorp/raft"}
	}
	return []string{"github.com/hashicorp/raft", "github.com/hashicorp/raft-wal"}
}

// Settings implements System.
func (h hashicorpSystem) Settings(fsync bool) string {
	log := fmt.Sprintf("raft-wal, log cache of %d", hashicorpCache)
	switch {
	case h.memory:
		log = "InmemStore (nothing is written)"
	case !fsync:
		log += ", file system whose Sync does nothing (written, not forced)"
	}
	return fmt.Sprintf("%s; MaxAppendEntries %d, BatchApplyCh, BatchingFSM, TCP transport, "+
		"MaxRPCsInFlight %d (%d with --rtt or --hosts); ApplyLog, futures collected in order",
		log, hashicorpAppend, raft.DefaultMaxRPCsInFlight, hashicorpFarRPCs)
}

// Open implements System.
func (h hashicorpSystem) Open(_ context.Context, s bench.Setup) (bench.Member, error) {
	m := &hashicorpMember{self: s.Member, applied: s.Applied, collector: newCollector(s)}
	err := m.open(s, h)
	if err == nil {
		m.raft.RegisterObserver(raft.NewObserver(nil, false, func(o *raft.Observation) bool {
			if l, ok := o.Data.(raft.LeaderObservation); ok {
				s.Led(hashicorpMemberOf(l.LeaderID))
			}
			return false
		}))
	}
	if err == nil && s.Member == 0 && !s.Again { // The others learn of the cluster from this one.
		var c raft.Configuration
		for i, a := range s.Addresses {
			c.Servers = append(c.Servers, raft.Server{ID: hashicorpID(i), Address: raft.ServerAddress(a)})
		}
		err = m.raft.BootstrapCluster(c).Error()
		if err == nil && s.Faults {
			err = m.campaign()
		}
	}
	if err != nil {
		return nil, errors.Join(err, m.Close())
	}
	return m, nil
}

func hashicorpID(member int) raft.ServerID {
	return raft.ServerID(fmt.Sprintf("member-%d", member+1))
}

// hashicorpMemberOf is the reverse of hashicorpID, and −1 for no member.
func hashicorpMemberOf(id raft.ServerID) int {
	for i := range bench.MaxProcesses {
		if hashicorpID(i) == id {
			return i
		}
	}
	return -1
}

// hashicorpAddresses are those at which this member reaches the others. The configuration of the cluster has
// those of the first member.
type hashicorpAddresses []string

// ServerAddr implements raft.ServerAddressProvider.
func (a hashicorpAddresses) ServerAddr(id raft.ServerID) (raft.ServerAddress, error) {
	for i := range a {
		if hashicorpID(i) == id {
			return raft.ServerAddress(a[i]), nil
		}
	}
	return "", fmt.Errorf("server %s: expected one of the cluster", id)
}

// hashicorpMember is a Raft.
type hashicorpMember struct {
	self      int
	raft      *raft.Raft
	closers   []io.Closer
	applied   *bench.Sequence
	copies    copies
	collector *collector
}

// hashicorpRPCs is MaxRPCsInFlight. The library advises more than its default only for long round trips.
func hashicorpRPCs(roundTrip time.Duration) int {
	if roundTrip > 0 {
		return hashicorpFarRPCs
	}
	return raft.DefaultMaxRPCsInFlight
}

// open makes the Raft.
func (h *hashicorpMember) open(s bench.Setup, system hashicorpSystem) error {
	log := hclog.New(&hclog.LoggerOptions{Level: hclog.Error, Output: os.Stderr})
	transport, err := raft.NewTCPTransportWithConfig(s.Addresses[s.Member], nil,
		&raft.NetworkTransportConfig{
			MaxPool: members, Timeout: hashicorpTimeout, Logger: log,
			ServerAddressProvider: hashicorpAddresses(s.Addresses),
			MaxRPCsInFlight:       hashicorpRPCs(s.RoundTrip),
		})
	if err != nil {
		return err
	}
	h.closers = append(h.closers, transport)
	logs, stable, err := h.openStores(s, system, log)
	if err != nil {
		return err
	}
	h.raft, err = raft.NewRaft(hashicorpConfig(s, log), hashicorpMachine{s.Applied}, logs, stable,
		raft.NewInmemSnapshotStore(), transport)
	return err
}

// hashicorpConfig is the configuration of a member's Raft.
func hashicorpConfig(s bench.Setup, log hclog.Logger) *raft.Config {
	config := raft.DefaultConfig()
	config.LocalID, config.Logger = hashicorpID(s.Member), log
	config.MaxAppendEntries, config.BatchApplyCh = hashicorpAppend, true
	config.NoLegacyTelemetry = true
	config.HeartbeatTimeout, config.ElectionTimeout = s.Suspicion, s.Suspicion
	config.LeaderLeaseTimeout = s.Suspicion / 2
	if s.Faults {
		// Our snapshots are empty, so a member that restarts or lags needs the whole log.
		config.SnapshotThreshold = math.MaxUint64
	}
	return config
}

// openStores opens what keeps the log, and what keeps term and vote.
func (h *hashicorpMember) openStores(
	s bench.Setup, system hashicorpSystem, log hclog.Logger,
) (raft.LogStore, raft.StableStore, error) {
	if system.memory {
		store := raft.NewInmemStore()
		return store, store, nil // A cache of what is in memory would be more work.
	}
	if err := os.MkdirAll(s.Dir, 0o700); err != nil {
		return nil, nil, err
	}
	store, err := openWAL(s, system.files, log)
	if err != nil {
		return nil, nil, err
	}
	h.closers = append(h.closers, store)
	logs, err := raft.NewLogCache(hashicorpCache, store)
	return logs, store, err
}

// openWAL opens the log. Without forced writes it writes the same to the same files.
func openWAL(s bench.Setup, files types.VFS, log hclog.Logger) (*wal.WAL, error) {
	if files == nil {
		if files = fs.New(); !s.Fsync {
			files = unforcedWAL{files}
		}
	}
	return wal.Open(s.Dir, wal.WithLogger(log), wal.WithSegmentFiler(segment.NewFiler(s.Dir, files)))
}

// unforcedWAL is a file system of raft-wal on which a force does nothing.
type unforcedWAL struct{ types.VFS }

// Create implements types.VFS.
func (u unforcedWAL) Create(dir, name string, size uint64) (types.WritableFile, error) {
	return unforcedWrites(u.VFS.Create(dir, name, size))
}

// OpenWriter implements types.VFS.
func (u unforcedWAL) OpenWriter(dir, name string) (types.WritableFile, error) {
	return unforcedWrites(u.VFS.OpenWriter(dir, name))
}

// unforcedWALFile is a file of an unforcedWAL.
type unforcedWALFile struct{ types.WritableFile }

func unforcedWrites(f types.WritableFile, err error) (types.WritableFile, error) {
	if err != nil {
		return nil, err
	}
	return unforcedWALFile{f}, nil
}

// Sync implements types.WritableFile.
func (unforcedWALFile) Sync() error { return nil }

// Leader implements Member.
func (h *hashicorpMember) Leader() (int, error) {
	_, id := h.raft.LeaderWithID()
	leader := hashicorpMemberOf(id)
	if leader == h.self && h.raft.State() != raft.Leader {
		return -1, nil // Not quite yet.
	}
	return leader, nil
}

// campaign saves the wait for the first election. A follower looks for its leader at once when its time-out
// gets shorter. The time-outs end as they were.
func (h *hashicorpMember) campaign() error {
	usual := h.raft.ReloadableConfig()
	longer := usual
	longer.HeartbeatTimeout, longer.ElectionTimeout = 2*usual.HeartbeatTimeout, 2*usual.ElectionTimeout
	return errors.Join(h.raft.ReloadConfig(longer), h.raft.ReloadConfig(usual))
}

// Forwards implements bench.Survivor. The library leaves forwarding to its application.
func (*hashicorpMember) Forwards() bool { return false }

// Resign implements bench.Survivor.
func (h *hashicorpMember) Resign(context.Context) error {
	if h.raft.State() != raft.Leader {
		return nil
	}
	// The library gives up after an election time-out, with an error that has no type. A server stops all the
	// same, and the gap shows it.
	err := h.raft.LeadershipTransfer().Error()
	timedOut := err != nil && err.Error() == "leadership transfer timeout"
	if timedOut || errors.Is(err, raft.ErrNotLeader) {
		return nil
	}
	return err
}

// Submit implements Member.
func (h *hashicorpMember) Submit(messages []*bench.Message) {
	for _, m := range messages {
		h.collector.add(h.raft.ApplyLog(raft.Log{Data: h.copies.of(m.Payload)}, 0), m)
	}
}

// Read implements bench.Reader. The library answers a write once it is applied at the leader, so the leader
// only has to learn that it still leads.
func (h *hashicorpMember) Read(context.Context, string) error { return h.raft.VerifyLeader().Error() }

// Settle implements Member.
func (h *hashicorpMember) Settle(ctx context.Context, count uint64) error {
	return bench.Settle(ctx, h.applied, count)
}

// Close implements Member.
func (h *hashicorpMember) Close() error {
	var err error
	if h.raft != nil {
		err = h.raft.Shutdown().Error()
	}
	for _, closer := range h.closers {
		err = errors.Join(err, closer.Close())
	}
	h.collector.close()
	return err
}

// hashicorpMachine applies to a Sequence.
type hashicorpMachine struct{ applied *bench.Sequence }

// Apply implements raft.FSM.
func (m hashicorpMachine) Apply(l *raft.Log) any {
	m.ApplyBatch([]*raft.Log{l})
	return nil
}

// ApplyBatch implements raft.BatchingFSM.
func (m hashicorpMachine) ApplyBatch(logs []*raft.Log) []any {
	for _, l := range logs {
		if l.Type == raft.LogCommand {
			m.applied.Add(l.Data)
		}
	}
	m.applied.Show()
	return make([]any, len(logs))
}

// Snapshot implements raft.FSM. The state is not worth keeping.
func (hashicorpMachine) Snapshot() (raft.FSMSnapshot, error) { return hashicorpSnapshot{}, nil }

// Restore implements raft.FSM.
func (m hashicorpMachine) Restore(r io.ReadCloser) error {
	m.applied.Fail(errors.New("a member fell behind so far that it was sent a snapshot"))
	return r.Close()
}

// hashicorpSnapshot is a snapshot of nothing.
type hashicorpSnapshot struct{}

// Persist implements raft.FSMSnapshot.
func (hashicorpSnapshot) Persist(sink raft.SnapshotSink) error { return sink.Close() }

// Release implements raft.FSMSnapshot.
func (hashicorpSnapshot) Release() {}
