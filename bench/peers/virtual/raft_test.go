package virtual

import (
	"bytes"
	"encoding/binary"
	"io"
	"log"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// rafts is etcd/raft with the Ready loop of its documentation. It has etcd's settings. As in etcd,
// entries have a connection of their own, so that heartbeats do not wait behind them.
type rafts struct {
	*world
	members [most + 1]*member
	numbers atomic.Uint64 // Of the proposals.
}

type member struct {
	*raft.RawNode
	id        int
	storage   *raft.MemoryStorage
	fsync     func()
	in        chan raftpb.Message
	proposals chan raftpb.Entry
	out       [most + 1][2]chan raftpb.Message // The second has those with entries.
	waiting   sync.Map                         // The done of each proposal, by its number.
	applied   atomic.Uint64
	up        atomic.Bool // A member that is down neither ticks nor gets messages.
}

const raftQueue = 1 << 12

func etcdRaft(w *world) system {
	x := &rafts{world: w}
	base := raftpb.SnapshotMetadata{Index: 1, Term: 1}
	for p := 1; p <= w.processes; p++ {
		base.ConfState.Voters = append(base.ConfState.Voters, uint64(p))
	}
	for p := 1; p <= w.processes; p++ {
		m := &member{
			id: p, storage: raft.NewMemoryStorage(), fsync: w.disk(p),
			in: make(chan raftpb.Message, raftQueue), proposals: make(chan raftpb.Entry, 1<<16),
		}
		require.NoError(w.t, m.storage.ApplySnapshot(raftpb.Snapshot{Metadata: base}))
		var err error
		m.RawNode, err = raft.NewRawNode(&raft.Config{
			ID: uint64(p), ElectionTick: 10, HeartbeatTick: 1, Storage: m.storage, Applied: 1,
			MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 512, PreVote: true, CheckQuorum: true,
			Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
		})
		require.NoError(w.t, err)
		x.members[p] = m
		for _, other := range x.members[1:p] {
			for kind := range m.out[0] {
				here, there := w.connect(p, other.id)
				m.out[other.id][kind], other.out[p][kind] = x.serve(m, here), x.serve(other, there)
			}
		}
	}
	require.NoError(w.t, x.members[1].Campaign())
	for _, m := range x.members[1 : w.processes+1] {
		w.group.Go(func() { x.loop(m) })
	}
	return x
}

func (*rafts) learns(int) bool { return true }
func (x *rafts) stop(p int)    { x.members[p].up.Store(false) }

// start takes a round trip, in which a server opens its streams.
func (x *rafts) start(p int) { time.AfterFunc(x.roundTrip, func() { x.members[p].up.Store(true) }) }

func (x *rafts) submit(p int, payload []byte, done func()) {
	data, number := bytes.Clone(payload), x.numbers.Add(1)
	binary.BigEndian.PutUint64(data, number)
	x.members[p].waiting.Store(number, done)
	x.members[p].proposals <- raftpb.Entry{Data: data}
}

// serve reads a connection for a member, and returns the queue of its writer.
func (x *rafts) serve(m *member, c net.Conn) chan raftpb.Message {
	out := make(chan raftpb.Message, raftQueue)
	x.group.Go(func() {
		for {
			select {
			case message := <-out:
				frame, err := message.Marshal()
				assert.NoError(x.t, err)
				_, _ = c.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(frame))), frame...))
			case <-x.ctx.Done():
				return
			}
		}
	})
	x.group.Go(func() {
		for size := uint32(0); binary.Read(c, binary.BigEndian, &size) == nil; {
			frame, message := make([]byte, size), raftpb.Message{}
			if _, err := io.ReadFull(c, frame); err != nil {
				return
			}
			assert.NoError(x.t, message.Unmarshal(frame))
			select {
			case m.in <- message:
			case <-x.ctx.Done():
			}
		}
	})
	return out
}

func (x *rafts) loop(m *member) {
	tick := time.NewTicker(100 * time.Millisecond)
	for {
		var entries []raftpb.Entry
		select {
		case <-x.ctx.Done():
			return
		case <-tick.C:
			if m.up.Load() {
				m.Tick()
			}
		case message := <-m.in:
			_ = m.Step(message) // Raft may drop any message.
		case entry := <-m.proposals:
			entries = append(entries, entry)
		}
		for range len(m.in) {
			_ = m.Step(<-m.in)
		}
		for range len(m.proposals) {
			entries = append(entries, <-m.proposals)
		}
		if len(entries) > 0 {
			_ = m.Step(raftpb.Message{Type: raftpb.MsgProp, From: uint64(m.id), Entries: entries})
		}
		for m.HasReady() {
			x.ready(m, m.Ready())
		}
	}
}

func (x *rafts) ready(m *member, r raft.Ready) {
	var lost []uint64
	status := m.BasicStatus()
	if x.led(m.id, int(status.Lead)); status.RaftState == raft.StateLeader {
		lost, r.Messages = x.send(m, r.Messages), nil // A leader sends before it writes.
	}
	for _, e := range r.CommittedEntries {
		if m.applied.Store(e.Index); len(e.Data) > 0 {
			x.delivered[m.id].Add(1)
			if done, mine := m.waiting.LoadAndDelete(binary.BigEndian.Uint64(e.Data)); mine {
				done.(func())()
			}
		}
	}
	assert.NoError(x.t, m.storage.Append(r.Entries))
	if r.MustSync {
		m.fsync()
	}
	lost = append(lost, x.send(m, r.Messages)...)
	m.Advance(r)
	for _, p := range lost {
		m.ReportUnreachable(p)
	}
	const step = 1 << 12 // The log keeps what some member lacks.
	below := m.applied.Load()
	for _, other := range x.members[1 : x.processes+1] {
		below = min(below, other.applied.Load())
	}
	if low, _ := m.storage.FirstIndex(); below > low+2*step {
		assert.NoError(x.t, m.storage.Compact(below-step))
	}
}

// send returns the receivers of the messages that it drops.
func (x *rafts) send(m *member, all []raftpb.Message) (lost []uint64) {
	for _, message := range all {
		out := m.out[message.To][0]
		if message.Type == raftpb.MsgApp || message.Type == raftpb.MsgProp {
			out = m.out[message.To][1]
		}
		if len(out) < cap(out) && x.members[message.To].up.Load() {
			out <- message
		} else {
			lost = append(lost, message.To)
		}
	}
	return lost
}
