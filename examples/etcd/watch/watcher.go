package watch

import (
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"

	"paxon/examples/etcd/store"
)

const (
	// eventWeight estimates the memory of an event without its keys and values.
	eventWeight = 100
	// responseWeight estimates the memory of a response without its events.
	responseWeight = 300
	// readChanges is how much of the log a watcher reads at a time. The applier waits meanwhile.
	readChanges = 4096
)

// watcher is one watch of a stream.
type watcher struct {
	id      int64
	stream  *stream
	request *pb.WatchCreateRequest
	span    store.Span
	stem    string

	current bool
	// next is the first revision that the watcher wants. It is not raised while the watcher is current.
	next int64
	// queued is the revision of the newest event. Open is the response with it, until that leaves the queue.
	queued int64
	open   *pb.WatchResponse
	// busy says that there was an event since the last periodic notification.
	busy bool
}

// watcherWeight estimates the memory of a watcher, with its entries in the index and its notification.
func watcherWeight(r *pb.WatchCreateRequest) int { return 1024 + 4*proto.Size(r) }

// leastProgress is the lowest revision of a progress notification. Clients resume after that revision, so a
// replica that lags must not tell them a lower one than they have asked for, or have seen.
func (w *watcher) leastProgress() int64 { return max(w.request.StartRevision, w.next-1) }

func (w *watcher) wants(c store.Change) bool {
	filter := pb.WatchCreateRequest_NOPUT
	if c.Deletes() {
		filter = pb.WatchCreateRequest_NODELETE
	}
	return c.After.ModRevision >= w.next && w.span.Has(c.After.Key) &&
		!slices.Contains(w.request.Filters, filter)
}

// enqueue adds an event to the watcher's response in the queue. The store is at a revision.
func (w *watcher) enqueue(c store.Change, revision int64) {
	e := &mvccpb.Event{Kv: c.After}
	if c.Deletes() {
		e.Type = mvccpb.Event_DELETE
	}
	if w.request.PrevKv {
		e.PrevKv = c.Before
	}
	if w.open == nil {
		w.open = &pb.WatchResponse{Header: &pb.ResponseHeader{}, WatchId: w.id}
		w.stream.queue = append(w.stream.queue, outgoing{w.open, w})
	}
	w.open.Header.Revision, w.open.Events = revision, append(w.open.Events, e)
	w.queued, w.busy = c.After.ModRevision, true
	w.stream.bytes += eventWeight + len(e.Kv.Key) + len(e.Kv.Value) + len(e.PrevKv.GetValue())
}

// catchUp enqueues from the log, with room at least one revision. It reports whether it has reached the end.
func (w *watcher) catchUp(s *store.Store) (done bool) {
	changes := s.Changes(w.next)
	for i, c := range changes {
		revision := c.After.ModRevision
		begins := i > 0 && changes[i-1].After.ModRevision < revision
		if begins && (i >= readChanges || w.stream.full()) {
			w.next = revision
			return false
		}
		if revision == s.Compacted() {
			c.Before = nil // It belongs to a compacted revision.
		}
		if !w.wants(c) {
			continue
		}
		if w.queued < revision && !w.stream.reserve(w.wanted(changes[i:])) {
			w.next = revision
			return false
		}
		w.enqueue(c, s.Revision())
	}
	w.next = max(w.next, s.Revision()+1)
	return true
}

// wanted counts the events for the watcher in the first revision of some changes.
func (w *watcher) wanted(changes []store.Change) (n int) {
	for _, c := range changes {
		if c.After.ModRevision > changes[0].After.ModRevision {
			break
		}
		if w.wants(c) {
			n++
		}
	}
	return n
}
