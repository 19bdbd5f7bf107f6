package main

import (
	"context"
	"sync"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"paxon/bench"
	"paxon/bench/peers/machines"
)

// etcdStore is a table on etcd/raft. Writes that wait together share an entry, as commands do in Paxon.
// Followers forward their writes.
type etcdStore struct {
	*etcdNode
	table   *machines.Shared
	reading raft.ReadOnlyOption

	mu      sync.Mutex
	writes  []raftpb.Entry           // Not proposed yet.
	count   int                      // The commands in them.
	writers map[uint64]chan struct{} // By their value. A token says that the write may be lost.

	term uint64 // Of the goroutine that makes a turn.
}

func openEtcdStore(ctx context.Context, s bench.Setup) (machines.Store, error) {
	return openEtcdReading(ctx, s, raft.ReadOnlySafe)
}

func openLeasedEtcdStore(ctx context.Context, s bench.Setup) (machines.Store, error) {
	return openEtcdReading(ctx, s, raft.ReadOnlyLeaseBased)
}

func openEtcdReading(ctx context.Context, s bench.Setup, o raft.ReadOnlyOption) (machines.Store, error) {
	e := &etcdStore{reading: o, table: machines.NewShared(), writers: map[uint64]chan struct{}{}}
	var err error
	e.etcdNode, err = etcdSystem{packs: true}.open(ctx, s, e)
	return e, err
}

// Read implements machines.Store.
func (e *etcdStore) Read(ctx context.Context, key uint64) (uint64, error) {
	if err := e.etcdNode.Read(ctx, ""); err != nil {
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
func (n *etcdNode) await(ctx context.Context, count int, done <-chan struct{}) error {
	if count&(count-1) == 0 {
		n.inbox.call()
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

// turn hands the waiting writes to the RawNode.
func (e *etcdStore) turn(n *etcdNode) error {
	e.mu.Lock()
	writes := e.writes
	e.writes, e.count = nil, 0
	e.mu.Unlock()
	if len(writes) == 0 {
		return nil
	}
	return n.step(raftpb.Message{Type: raftpb.MsgProp, From: n.id, Entries: writes})
}

// ready notices a change of leader.
func (e *etcdStore) ready(rd *raft.Ready) {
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
