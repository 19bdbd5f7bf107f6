package main

import (
	"context"
	"encoding/binary"
	"slices"
	"sync"

	"go.etcd.io/raft/v3"
)

// etcdReads is the linearizable reads of a member. As in etcd's server, all waiting reads share one
// ReadIndex, and one is under way at a time.
type etcdReads struct {
	mu      sync.Mutex
	next    chan struct{} // The reads that wait for the next ReadIndex, nil if there are none.
	readers int           // How many they are.

	// Of the goroutine that makes a turn.
	asked       chan struct{} // The reads of the ReadIndex under way, nil if there is none.
	first, last uint64        // The numbers of the requests for them.
	indexed     []etcdIndexed
}

// etcdIndexed are reads that may look once an index is applied.
type etcdIndexed struct {
	index uint64
	done  chan struct{}
}

// Read implements bench.Reader.
func (n *etcdNode) Read(ctx context.Context, _ string) error {
	r := &n.reads
	r.mu.Lock()
	if r.next == nil {
		r.next, r.readers = make(chan struct{}), 0
	}
	r.readers++
	done, count := r.next, r.readers
	r.mu.Unlock()
	return n.await(ctx, count, done)
}

// ask begins a ReadIndex if reads wait and none is under way. With again, it repeats the one under way.
func (r *etcdReads) ask(raw *raft.RawNode, again bool) {
	if r.asked == nil {
		r.mu.Lock()
		r.asked, r.next = r.next, nil
		r.mu.Unlock()
		r.first, again = r.last+1, r.asked != nil
	}
	if again {
		r.last++
		raw.ReadIndex(binary.LittleEndian.AppendUint64(nil, r.last))
	}
}

// ready takes the answers to ReadIndex, and releases the reads whose index is applied.
func (r *etcdReads) ready(n *etcdNode, rd *raft.Ready) {
	for _, s := range rd.ReadStates {
		if r.asked != nil && binary.LittleEndian.Uint64(s.RequestCtx) >= r.first {
			r.indexed, r.asked = append(r.indexed, etcdIndexed{s.Index, r.asked}), nil
		}
	}
	r.indexed = slices.DeleteFunc(r.indexed, func(reads etcdIndexed) bool {
		if reads.index <= n.appliedUpTo {
			close(reads.done)
		}
		return reads.index <= n.appliedUpTo
	})
	r.ask(n.raw, rd.SoftState != nil) // A new leader is asked at once.
}
