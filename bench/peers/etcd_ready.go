package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"paxon/bench"
)

// etcdReadySystem is etcd/raft with the driver that the library's documentation describes: a Node, and
// one goroutine that handles each Ready. The only difference is that messages submitted together are one
// proposal.
type etcdReadySystem struct{}

// Name implements System.
func (etcdReadySystem) Name() string { return "etcd-ready" }

// Modules implements System.
func (etcdReadySystem) Modules() []string { return []string{"go.etcd.io/raft/v3"} }

// Settings implements System.
func (etcdReadySystem) Settings(fsync bool) string {
	log := "one write and fdatasync for each Ready"
	if !fsync {
		log = "one write for each Ready (written, not forced)"
	}
	return fmt.Sprintf("the loop of its documentation: Node, proposals batched, MemoryStorage over a "+
		"log: %s, on zero-filled recycled files; a leader sends before it writes; %s; "+
		"plain TCP, hand-set frames", log, etcdSettings())
}

// Open implements System. The first member campaigns once all are connected.
func (etcdReadySystem) Open(ctx context.Context, s bench.Setup) (bench.Member, error) {
	n, err := newEtcdReady(s)
	if err != nil {
		return nil, err
	}
	if n.network, err = connect(ctx, s); err != nil {
		return nil, errors.Join(err, n.log.close())
	}
	c := etcdConfig(s)
	c.Storage = n.storage
	n.node = raft.RestartNode(c)
	n.goroutines.Go(func() { n.run(n.ready) })
	n.network.serve(n.receive, n.fail)
	if s.Member == 0 {
		err = n.node.Campaign(n.running)
	}
	if err != nil {
		return nil, errors.Join(err, n.Close())
	}
	return n, nil
}

// newEtcdReady makes a member with its storage, and without a node or a network.
func newEtcdReady(s bench.Setup) (n *etcdReady, err error) {
	n = &etcdReady{
		id: uint64(s.Member + 1), applied: s.Applied, storage: raft.NewMemoryStorage(),
		ticks: s.Suspicion / etcdElection, led: s.Led, marks: etcdMarks{step: etcdStep},
	}
	n.running, n.stop = context.WithCancelCause(context.Background())
	if err := n.storage.ApplySnapshot(raftpb.Snapshot{Metadata: raftpb.SnapshotMetadata{
		ConfState: raftpb.ConfState{Voters: etcdVoters(len(s.Addresses))}, Index: 1, Term: 1,
	}}); err != nil {
		return nil, err
	}
	n.log, err = openEtcdLog(s.Dir, s.Fsync)
	return n, err
}

// etcdReady is one member.
type etcdReady struct {
	id         uint64
	node       raft.Node
	storage    *raft.MemoryStorage
	log        *etcdLog
	network    *etcdNetwork
	applied    *bench.Sequence
	led        func(leader int)
	ticks      time.Duration   // Between two ticks.
	running    context.Context // Its cause is what failed, or errEnded.
	stop       context.CancelCauseFunc
	goroutines sync.WaitGroup

	lead   atomic.Uint64
	copies copies // Of who submits.

	mu      sync.Mutex
	pending []*bench.Message // Proposed here and not applied yet, in order.

	// The loop's.
	index, compacted uint64 // Of what was applied last, and compacted.
	marks            etcdMarks
}

// errEnded is why a member that was closed does not run.
var errEnded = errors.New("the member is closed")

// Leader implements Member.
func (n *etcdReady) Leader() (int, error) {
	return int(n.lead.Load()) - 1, context.Cause(n.running)
}

// Submit implements Member.
func (n *etcdReady) Submit(messages []*bench.Message) {
	n.mu.Lock()
	n.pending = append(n.pending, messages...)
	n.mu.Unlock()
	entries := make([]raftpb.Entry, len(messages))
	for i, m := range messages {
		entries[i].Data = n.copies.of(m.Payload)
	}
	if err := n.node.Step(n.running, raftpb.Message{
		Type: raftpb.MsgProp, From: n.id, Entries: entries,
	}); err != nil {
		n.fail(err)
	}
}

// Settle implements Member.
func (n *etcdReady) Settle(ctx context.Context, count uint64) error {
	return bench.Settle(ctx, n.applied, count)
}

// Close implements Member.
func (n *etcdReady) Close() error {
	n.stop(errEnded)
	err := context.Cause(n.running)
	if errors.Is(err, errEnded) {
		err = nil
	}
	n.goroutines.Wait()
	n.node.Stop()
	return errors.Join(err, n.network.close(), n.log.close())
}

// fail stops the member because of an error, and has what was submitted fail.
func (n *etcdReady) fail(err error) {
	if n.running.Err() != nil {
		return
	}
	err = fmt.Errorf("member %d: %w", n.id, err)
	n.stop(err)
	n.mu.Lock()
	defer n.mu.Unlock()
	bench.Finish(n.pending, err)
	n.pending = nil
}

// receive hands over what came from another member.
func (n *etcdReady) receive(batch []raftpb.Message) {
	for i := range batch {
		if err := n.node.Step(n.running, batch[i]); err != nil {
			n.fail(err)
			return
		}
	}
}

// run is the loop. It calls ready with each Ready.
func (n *etcdReady) run(ready func(rd *raft.Ready) error) {
	ticker := time.NewTicker(n.ticks)
	defer ticker.Stop()
	for {
		select {
		case <-ticker.C:
			n.node.Tick()
		case rd := <-n.node.Ready():
			if err := ready(&rd); err != nil {
				n.fail(err)
				return
			}
			n.node.Advance()
		case <-n.running.Done():
			return
		}
	}
}

// ready handles a Ready.
func (n *etcdReady) ready(rd *raft.Ready) error {
	if rd.SoftState != nil && rd.Lead != n.id && n.lead.Load() == n.id {
		return errDeposed
	}
	if err := n.persist(rd, n.send); err != nil {
		return err
	}
	n.apply(rd.CommittedEntries)
	return n.compact()
}

// persist saves a Ready, and sends its messages. A leader sends first.
func (n *etcdReady) persist(rd *raft.Ready, send func([]raftpb.Message)) error {
	if rd.SoftState != nil {
		n.lead.Store(rd.Lead)
		n.led(int(rd.Lead) - 1)
	}
	leads := n.lead.Load() == n.id
	if leads {
		send(rd.Messages)
	}
	if err := n.save(rd); err != nil {
		return err
	}
	if !leads {
		send(rd.Messages)
	}
	return nil
}

func (n *etcdReady) send(messages []raftpb.Message) {
	for i := range messages {
		n.network.links[messages[i].To-1].add(&messages[i])
	}
	n.network.flush()
}

// save has the entries and the state of a Ready durable.
func (n *etcdReady) save(rd *raft.Ready) error {
	m := raftpb.Message{Entries: rd.Entries}
	if !raft.IsEmptyHardState(rd.HardState) {
		m.Term, m.Vote, m.Commit = rd.Term, rd.Vote, rd.Commit
		if err := n.storage.SetHardState(rd.HardState); err != nil {
			return err
		}
	}
	if err := n.log.write([]raftpb.Message{m}, n.compacted); err != nil {
		return err
	}
	return n.storage.Append(rd.Entries)
}

// apply applies entries, and tells of those that were proposed here.
func (n *etcdReady) apply(entries []raftpb.Entry) {
	n.mu.Lock()
	pending := n.pending
	n.mu.Unlock()
	told := 0
	for i := range entries {
		e := &entries[i]
		n.index = e.Index
		n.marks.add(e)
		if len(e.Data) == 0 {
			continue // What a leader begins with.
		}
		n.applied.Add(e.Data)
		if told < len(pending) && carries(e.Data, pending[told]) {
			told++
		}
	}
	n.applied.Show()
	n.mu.Lock()
	own := n.pending[:told]
	n.pending = n.pending[told:]
	n.mu.Unlock()
	bench.Finish(own, nil)
}

// compact lets go of entries that all members have, in bounds.
func (n *etcdReady) compact() error {
	below := n.marks.due(n.lead.Load() == n.id, func() uint64 {
		least := n.index
		for _, p := range n.node.Status().Progress {
			least = min(least, p.Match)
		}
		return least
	})
	if below == 0 {
		return nil
	}
	n.compacted = below
	return n.storage.Compact(below)
}
