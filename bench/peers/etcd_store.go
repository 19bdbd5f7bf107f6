package main

import (
	"context"
	"encoding/binary"
	"slices"
	"sync"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"paxon/bench"
	"paxon/bench/peers/machines"
)

// etcdStore is a table on etcd/raft. As in etcd's server, all waiting reads share one ReadIndex, and one is
// under way at a time. Writes that wait together share an entry, as commands do in Paxon. Followers forward
// their writes.
type etcdStore struct {
	*etcdNode
	table *machines.Shared
	reads raft.ReadOnlyOption

	mu      sync.Mutex
	next    chan struct{}            // The reads that wait for the next ReadIndex, nil if there are none.
	readers int                      // How many they are.
	writes  []raftpb.Entry           // Not proposed yet.
	count   int                      // The commands in them.
	writers map[uint64]chan struct{} // By their value. A token says that the write may be lost.

	// Of the goroutine that makes a turn.
	asked       chan struct{} // The reads of the ReadIndex under way, nil if there is none.
	first, last uint64        // The numbers of the requests for them.
	indexed     []etcdReads
	term        uint64
}

// etcdReads are reads that may look once an index is applied.
type etcdReads struct {
	index uint64
	done  chan struct{}
}

func openEtcdStore(ctx context.Context, s bench.Setup) (machines.Store, error) {
	return openEtcdReading(ctx, s, raft.ReadOnlySafe)
}

func openLeasedEtcdStore(ctx context.Context, s bench.Setup) (machines.Store, error) {
	return openEtcdReading(ctx, s, raft.ReadOnlyLeaseBased)
}

func openEtcdReading(ctx context.Context, s bench.Setup, o raft.ReadOnlyOption) (machines.Store, error) {
	e := &etcdStore{
		reads: o, table: machines.NewShared(), writers: map[uint64]chan struct{}{},
		last: uint64(s.Member) << 56, // The leader tells requests of all members apart by their numbers.
	}
	var err error
	e.etcdNode, err = etcdSystem{packs: true}.open(ctx, s, e)
	return e, err
}

// Read implements machines.Store.
func (e *etcdStore) Read(ctx context.Context, key uint64) (uint64, error) {
	e.mu.Lock()
	if e.next == nil {
		e.next, e.readers = make(chan struct{}), 0
	}
	e.readers++
	done, count := e.next, e.readers
	e.mu.Unlock()
	if err := e.await(ctx, count, done); err != nil {
		return 0, err
	}
	return e.table.Get(key), nil
}

// Write implements machines.Store.
func (e *etcdStore) Write(ctx context.Context, command []byte) error {
	done := make(chan struct{}, 1)
	e.mu.Lock()
	if n := len(e.writes); n == 0 || len(e.writes[n-1].Data)+len(command) > etcdPack {
		e.writes = append(e.writes, raftpb.Entry{})
	}
	last := &e.writes[len(e.writes)-1]
	last.Data = appendPacked(last.Data, command)
	e.count++
	count := e.count
	e.writers[machines.ValueOf(command)] = done
	e.mu.Unlock()
	return e.await(ctx, count, done)
}

// await waits for the end of a call, which has brought its batch to count calls. The first one asks for a
// turn, and each doubling lets the loop gather further.
func (e *etcdStore) await(ctx context.Context, count int, done <-chan struct{}) error {
	if count&(count-1) == 0 {
		e.inbox.call()
	}
	select {
	case _, lost := <-done:
		if lost {
			return machines.ErrLost
		}
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// turn hands the waiting calls to the RawNode. A ReadIndex may get lost, so each tick repeats it.
func (e *etcdStore) turn(n *etcdNode) error {
	e.ask(n, n.mail.ticks > 0)
	e.mu.Lock()
	writes := e.writes
	e.writes, e.count = nil, 0
	e.mu.Unlock()
	if len(writes) == 0 {
		return nil
	}
	return n.step(raftpb.Message{Type: raftpb.MsgProp, From: n.id, Entries: writes})
}

// ask begins a ReadIndex if reads wait and none is under way. With again, it repeats the one under way.
func (e *etcdStore) ask(n *etcdNode, again bool) {
	if e.asked == nil {
		e.mu.Lock()
		e.asked, e.next = e.next, nil
		e.mu.Unlock()
		e.first, again = e.last+1, e.asked != nil
	}
	if again {
		e.last++
		n.raw.ReadIndex(binary.LittleEndian.AppendUint64(nil, e.last))
	}
}

// ready takes the answers to ReadIndex, and releases the reads whose index is applied.
func (e *etcdStore) ready(n *etcdNode, rd *raft.Ready) {
	for _, s := range rd.ReadStates {
		if e.asked != nil && binary.LittleEndian.Uint64(s.RequestCtx) >= e.first {
			e.indexed, e.asked = append(e.indexed, etcdReads{s.Index, e.asked}), nil
		}
	}
	e.indexed = slices.DeleteFunc(e.indexed, func(r etcdReads) bool {
		if r.index <= n.appliedUpTo {
			close(r.done)
		}
		return r.index <= n.appliedUpTo
	})
	e.ask(n, rd.SoftState != nil)                          // A new leader is asked at once.
	if rd.SoftState != nil || rd.HardState.Term > e.term { // A new term may have the former leader.
		e.term = max(e.term, rd.HardState.Term)
		e.loseWrites()
	}
}

// loseWrites releases all writers. At a change of leader, etcd/raft drops proposals without a report.
func (e *etcdStore) loseWrites() {
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, done := range e.writers {
		done <- struct{}{}
	}
	clear(e.writers)
}

// apply applies entries, and releases their writers.
func (e *etcdStore) apply(entries []raftpb.Entry) {
	e.table.Lock()
	defer e.table.Unlock()
	e.mu.Lock()
	defer e.mu.Unlock()
	for i := range entries {
		for rest := entries[i].Data; len(rest) > 0; { // The first entry of a leader is empty.
			var command []byte
			command, rest = unpack(rest)
			e.table.Put(command)
			if done, ok := e.writers[machines.ValueOf(command)]; ok {
				delete(e.writers, machines.ValueOf(command))
				close(done)
			}
		}
	}
}
