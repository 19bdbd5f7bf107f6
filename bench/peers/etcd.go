package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"

	"paxon/bench"
	"paxon/internal/tooling/bandwidth"
)

// etcdSystem is etcd/raft with a driver of our own, since the library has none; README.md says what is in
// it.
type etcdSystem struct {
	// packs puts the messages that wait together into one entry, and gathers callers, as Paxon does.
	packs bool
	// keeps never overwrites the log, as Paxon's defaults keep their history.
	keeps bool
}

// The settings of etcd/raft: README.md has the reasons.
const (
	etcdElection  = 10 // Ticks.
	etcdHeartbeat = 1  // Ticks.
	etcdMessage   = 1 << 20
	etcdInflight  = 512
	etcdApply     = 64 << 20 // Bytes being applied at a time.
	// etcdFarInflight takes the place of etcdInflight over emulated round trips.
	etcdFarInflight = 4096
	// etcdLinkQueue is how long appends may wait in the queue of a limited link, ahead of a heartbeat.
	etcdLinkQueue = 200 * time.Millisecond
	// etcdLinkAppends is how many appends of the largest size fill MaxInflightBytes.
	etcdLinkAppends = 4
	// etcdOnLoop is the most bytes that a follower writes and fsyncs on its loop, as in Paxon.
	etcdOnLoop = 64 << 10
)

// Name implements System.
func (e etcdSystem) Name() string {
	switch {
	case e.keeps:
		return "etcd-keeping"
	case e.packs:
		return "etcd-packed"
	}
	return "etcd"
}

// Modules implements System.
func (etcdSystem) Modules() []string { return []string{"go.etcd.io/raft/v3"} }

// Settings implements System.
func (e etcdSystem) Settings(fsync bool) string {
	files := "zero-filled files, recycled except under faults"
	if e.keeps {
		files = "files that are kept, and made under load as those of Paxon's defaults"
	}
	log := "one write and fdatasync for all that waits, by an append thread or an idle follower's loop, on " +
		files
	if !fsync {
		log = "one write for all of a Ready, in the turn (written, not forced), on " + files
	}
	entries := "an entry for each message"
	if e.packs {
		entries = fmt.Sprintf("callers gathered, messages packed into entries of up to %d B", etcdPack)
	}
	return fmt.Sprintf("RawNode, AsyncStorageWrites, storage in memory over a log: %s; %s; proposals "+
		"batched, %s; plain TCP, hand-set frames", log, entries, etcdSettings())
}

// Open implements System. The first member campaigns once all are connected.
func (e etcdSystem) Open(ctx context.Context, s bench.Setup) (bench.Member, error) {
	n, err := e.open(ctx, s, nil)
	if err != nil {
		return nil, err
	}
	return n, nil
}

// open starts a member. Without a store it applies to the Sequence of the Setup.
func (e etcdSystem) open(ctx context.Context, s bench.Setup, store *etcdStore) (*etcdNode, error) {
	n, err := e.newNode(s, store)
	if err != nil {
		return nil, err
	}
	if n.network, err = connect(ctx, s); err != nil {
		return nil, errors.Join(err, n.log.close())
	}
	n.start()
	if s.Member == 0 && !s.Again {
		n.inbox.campaign()
	}
	return n, nil
}

// Leader implements Member.
func (n *etcdNode) Leader() (int, error) {
	return int(n.lead.Load()) - 1, context.Cause(n.failed)
}

// Submit implements Member.
func (n *etcdNode) Submit(messages []*bench.Message) { n.inbox.propose(messages) }

// Settle implements Member.
func (n *etcdNode) Settle(ctx context.Context, count uint64) error {
	return bench.Settle(ctx, n.applied, count)
}

// Close implements Member.
func (n *etcdNode) Close() error {
	err := context.Cause(n.failed)
	n.inbox.close()
	err = errors.Join(err, n.network.close())
	n.running.Wait() // No goroutine makes turns any more.
	if n.appends != nil {
		close(n.appends)
		n.appending.Wait()
	}
	return errors.Join(err, n.log.close())
}

// etcdNode is one member: a loop that owns the RawNode, and with forced writes a goroutine that
// writes the log.
type etcdNode struct {
	id       uint64
	raw      *raft.RawNode
	storage  *etcdStorage
	log      *etcdLog
	inbox    *etcdInbox
	network  *etcdNetwork
	reads    etcdReads
	applied  *bench.Sequence
	store    *etcdStore       // Takes the place of applied, unless it is nil.
	led      func(leader int) // Setup.Led.
	faults   bool
	packs    bool
	patience time.Duration   // With faults.
	ticks    time.Duration   // Between two ticks.
	failed   context.Context // Its cause is what failed.
	fail     context.CancelCauseFunc
	appends  chan []raftpb.Message // To the append thread, nil without forced writes.
	running  sync.WaitGroup        // The loop and its clock.

	appending sync.WaitGroup
	queued    atomic.Int64 // Messages that the append thread has not finished. At 0 the loop may use the log.

	lead      atomic.Uint64
	compacted atomic.Uint64

	// Of the goroutine that makes a turn.
	mail        *etcdMail
	entries     []raftpb.Entry   // Of the proposals of a turn.
	local       []raftpb.Message // To be stepped in this turn.
	toAppend    []raftpb.Message // Of this turn.
	copies      copies
	pending     []*bench.Message // Proposed here and not applied yet, in order.
	appliedUpTo uint64
	marks       etcdMarks
	waited      int // Ticks since a pending message was applied.
}

func (e etcdSystem) newNode(s bench.Setup, store *etcdStore) (n *etcdNode, err error) {
	n = &etcdNode{
		id: uint64(s.Member + 1), storage: newEtcdStorage(etcdVoters(len(s.Addresses))),
		applied: s.Applied, store: store, ticks: s.Suspicion / etcdElection, packs: e.packs,
		marks: etcdMarks{step: etcdStep},
	}
	n.reads.last = uint64(s.Member) << 56 // The leader tells requests of all members apart by their numbers.
	n.inbox = newEtcdInbox(n.handle, e.packs)
	n.failed, n.fail = context.WithCancelCause(context.Background())
	c := etcdConfig(s)
	c.Storage, c.AsyncStorageWrites = n.storage, true
	c.DisableProposalForwarding = false
	if store != nil {
		c.ReadOnlyOption = store.reading
	}
	n.led, n.faults, n.patience = s.Led, s.Faults, s.Patience
	switch {
	case s.Again:
		n.log, err = reopenEtcdLog(s.Dir, s.Fsync, n.storage)
	case e.keeps:
		n.log, err = (&etcdLog{dir: s.Dir, force: s.Fsync, keeps: true}).open(1)
	default:
		n.log, err = openEtcdLog(s.Dir, s.Fsync)
	}
	if err != nil {
		return nil, err
	}
	if n.raw, err = raft.NewRawNode(c); err != nil {
		return nil, errors.Join(err, n.log.close())
	}
	if s.Fsync {
		n.appends = make(chan []raftpb.Message, etcdQueue)
	}
	return n, nil
}

// etcdVoters are all members, who are known from the start.
func etcdVoters(n int) (voters []uint64) {
	for v := range n {
		voters = append(voters, uint64(v+1))
	}
	return voters
}

// etcdConfig is what both drivers have in common.
func etcdConfig(s bench.Setup) *raft.Config {
	c := &raft.Config{
		ID: uint64(s.Member + 1), ElectionTick: etcdElection, HeartbeatTick: etcdHeartbeat, Applied: 1,
		MaxSizePerMsg: etcdMessage, MaxCommittedSizePerReady: etcdApply,
		MaxInflightMsgs: etcdInflight, CheckQuorum: true, PreVote: true,
		DisableProposalForwarding: true,
		// A mistake makes the run fail.
		Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	}
	if s.RoundTrip > 0 {
		c.MaxInflightMsgs = etcdFarInflight
	}
	if s.Bandwidth > 0 {
		c.MaxInflightBytes = etcdInflightBytes(s)
		c.MaxSizePerMsg = min(etcdMessage, c.MaxInflightBytes/etcdLinkAppends)
	}
	return c
}

// etcdInflightBytes is the bandwidth-delay product of one follower's share of the leader's uplink.
func etcdInflightBytes(s bench.Setup) uint64 {
	followers := max(1, len(s.Addresses)-1)
	share := bandwidth.Rate(s.Bandwidth).Bytes() / float64(followers)
	delay := s.RoundTrip + etcdLinkQueue
	return uint64(share * delay.Seconds())
}

// etcdSettings describes etcdConfig for the report.
func etcdSettings() string {
	return fmt.Sprintf("MaxSizePerMsg %d, MaxInflightMsgs %d (%d with --rtt or --hosts), PreVote, "+
		"CheckQuorum; with --bandwidth, MaxInflightBytes for a round trip and %v, in at least %d appends",
		etcdMessage, etcdInflight, etcdFarInflight, etcdLinkQueue, etcdLinkAppends)
}

// etcdQueue is how many turns of the loop may wait for the append thread.
const etcdQueue = 1 << 10

func (n *etcdNode) start() {
	if n.appends != nil {
		n.appending.Go(n.append)
	}
	n.running.Go(n.inbox.loop)
	n.running.Go(n.tick)
	n.network.serve(n.inbox.receive, n.stop)
}

// handle makes a turn.
func (n *etcdNode) handle(mail *etcdMail) {
	n.mail = mail
	if err := n.turn(); err != nil {
		n.stop(err)
		return
	}
	n.network.flush()
}

// tick is the clock of the loop.
func (n *etcdNode) tick() {
	ticker := time.NewTicker(n.ticks)
	defer ticker.Stop()
	for n.inbox.tick() {
		<-ticker.C
	}
}

// stop ends the node because of an error, which comes of a cluster that is being closed, too.
func (n *etcdNode) stop(err error) {
	if !n.inbox.isClosed() {
		n.fail(fmt.Errorf("member %d: %w", n.id, err))
	}
	n.inbox.close()
}

// turn handles all mail, and then what comes of it.
func (n *etcdNode) turn() error {
	for range n.mail.ticks {
		n.raw.Tick()
	}
	if n.mail.campaign {
		if err := n.raw.Campaign(); err != nil {
			return err
		}
	}
	if n.faults {
		n.survive()
	}
	for i := range n.mail.messages {
		if err := n.step(n.mail.messages[i]); err != nil {
			return err
		}
	}
	if err := n.propose(); err != nil {
		return err
	}
	n.reads.ask(n.raw, n.mail.ticks > 0) // A ReadIndex may get lost, so each tick repeats it.
	if n.store != nil {
		if err := n.store.turn(n); err != nil {
			return err
		}
	}
	for n.raw.HasReady() {
		if err := n.ready(n.raw.Ready()); err != nil {
			return err
		}
	}
	return nil
}

// step hands a message to the RawNode, which does not know of those that come late.
func (n *etcdNode) step(m raftpb.Message) error {
	if m.Type == raftpb.MsgSnap {
		return errors.New("it fell behind so far that it was sent a snapshot")
	}
	if err := n.raw.Step(m); err != nil && !errors.Is(err, raft.ErrProposalDropped) {
		return err
	}
	return nil
}

// propose proposes all messages of the mail as one.
func (n *etcdNode) propose() error {
	if len(n.mail.proposals) == 0 {
		return nil
	}
	n.entries = n.entries[:0]
	for rest := n.mail.proposals; len(rest) > 0; {
		var data []byte
		if n.packs {
			data, rest = pack(rest)
		} else {
			data, rest = n.copies.of(rest[0].Payload), rest[1:]
		}
		n.entries = append(n.entries, raftpb.Entry{Data: data})
	}
	n.pending = append(n.pending, n.mail.proposals...)
	err := n.raw.Step(raftpb.Message{Type: raftpb.MsgProp, From: n.id, Entries: n.entries})
	if n.faults && errors.Is(err, raft.ErrProposalDropped) {
		n.refuse()
		return nil
	}
	return err
}

// errDeposed ends a measurement without faults, in which no client sends a message again.
var errDeposed = errors.New("the leader was deposed, and its messages may be lost: on a full link the " +
	"heartbeats wait behind the entries, so raise --suspicion or lower the load")

// ready handles a Ready.
func (n *etcdNode) ready(rd raft.Ready) error {
	if rd.SoftState != nil && n.lead.Swap(rd.Lead) != rd.Lead {
		if n.led(int(rd.Lead) - 1); n.faults {
			n.refuse()
		} else if len(n.pending) > 0 && rd.Lead != n.id {
			return errDeposed
		}
	}
	n.toAppend, n.local = nil, n.local[:0]
	for i := range rd.Messages {
		m := &rd.Messages[i]
		switch m.To {
		case raft.LocalAppendThread:
			n.toAppend = append(n.toAppend, *m)
		case raft.LocalApplyThread:
			n.apply(m.Entries)
			n.local = append(n.local, m.Responses...)
		default:
			n.network.links[m.To-1].add(m)
		}
	}
	if len(n.toAppend) > 0 {
		n.network.flush() // The others write while this member does.
		if n.needsThread() {
			n.queued.Add(int64(len(n.toAppend)))
			n.appends <- n.toAppend
		} else if err := n.written(n.toAppend, func(m raftpb.Message) {
			n.local = append(n.local, m)
		}); err != nil {
			return err
		}
	}
	for _, m := range n.local {
		if err := n.step(m); err != nil {
			return err
		}
	}
	n.reads.ready(n, &rd)
	if n.store != nil {
		n.store.ready(&rd)
	}
	return n.compact()
}

// needsThread says whether the writes of this Ready go to the append thread. Waking it is not worth while for
// a commit index alone, nor for a small fsync of a follower. A leader must stay free for the answers.
func (n *etcdNode) needsThread() bool {
	if n.appends == nil {
		return false
	}
	return n.queued.Load() > 0 ||
		n.log.needs(n.toAppend) && (n.lead.Load() == n.id || recordBytes(n.toAppend) > etcdOnLoop)
}

// append is the append thread: it writes all that waits, forces it, and sends the answers.
func (n *etcdNode) append() {
	var own []raftpb.Message
	for batch := range n.appends {
		for more := true; more; {
			select {
			case next, ok := <-n.appends:
				batch, more = append(batch, next...), ok
			default:
				more = false
			}
		}
		own = own[:0]
		err := n.written(batch, func(m raftpb.Message) { own = append(own, m) })
		if err != nil {
			n.stop(err)
			for range n.appends {
				continue // So that the loop does not wait.
			}
			return
		}
		n.network.flush()
		n.queued.Add(-int64(len(batch)))
		n.inbox.add(own)
	}
}

// written writes messages to the log and the storage, and sends the answers: those to this
// node itself to own.
func (n *etcdNode) written(messages []raftpb.Message, own func(raftpb.Message)) error {
	if err := n.log.write(messages, n.compacted.Load()); err != nil {
		return err
	}
	for i := range messages {
		m := &messages[i]
		n.storage.add(m.Entries)
		if m.Term != 0 {
			n.storage.setState(raftpb.HardState{Term: m.Term, Vote: m.Vote, Commit: m.Commit})
		}
		for j := range m.Responses {
			if r := &m.Responses[j]; r.To == n.id {
				own(*r)
			} else {
				n.network.links[r.To-1].add(r)
			}
		}
	}
	return nil
}

// apply applies entries, and tells of those that were proposed here.
func (n *etcdNode) apply(entries []raftpb.Entry) {
	n.appliedUpTo = entries[len(entries)-1].Index
	for i := range entries {
		n.marks.add(&entries[i])
	}
	if n.store != nil {
		n.store.apply(entries)
		return
	}
	told := 0
	for i := range entries {
		for rest := entries[i].Data; len(rest) > 0; { // The first entry of a leader is empty.
			var payload []byte
			if n.packs {
				payload, rest = unpack(rest)
			} else {
				payload, rest = rest, nil
			}
			n.applied.Add(payload)
			if told < len(n.pending) && carries(payload, n.pending[told]) {
				told++
			}
		}
	}
	n.applied.Show()
	bench.Finish(n.pending[:told], nil)
	if n.pending = n.pending[told:]; told > 0 {
		n.waited = 0
	}
}

// carries says whether a payload is that of a message. A member also applies the entries of others. A payload
// has its number at the beginning, or with a key before its seal at the end.
func carries(payload []byte, m *bench.Message) bool {
	seal := len(payload) - bench.MinSize
	return bytes.Equal(payload[:bench.MinSize], m.Payload[:bench.MinSize]) &&
		bytes.Equal(payload[seal:], m.Payload[seal:])
}

// compact lets go of entries that all members have, in bounds. Under faults it keeps all entries, because the
// driver has no snapshots: a member that restarts applies its log from the start, and any follower may become
// the leader of a member that lags.
func (n *etcdNode) compact() error {
	if n.faults {
		return nil
	}
	below := n.marks.due(n.lead.Load() == n.id, func() uint64 {
		least := n.appliedUpTo
		n.raw.WithProgress(func(_ uint64, _ raft.ProgressType, p tracker.Progress) {
			least = min(least, p.Match)
		})
		return least
	})
	if below == 0 {
		return nil
	}
	last, err := n.storage.LastIndex() // What is not written yet is not in it.
	if err != nil {
		return err
	}
	if below = min(below, last); below <= n.compacted.Load() {
		return nil
	}
	n.storage.compact(below)
	n.compacted.Store(below)
	return nil
}
