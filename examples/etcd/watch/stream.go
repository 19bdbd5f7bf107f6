package watch

import (
	"cmp"
	"slices"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"

	"paxon/examples/etcd/internal/room"
	"paxon/examples/etcd/store"
)

const (
	// queueBytes is the weight of events at which the queue of a stream is full.
	queueBytes = 1 << 20
	// longestPause bounds the time between two tries of a stream that lacks room.
	longestPause = time.Second / 2
	// noWatcher is the id in a refusal, and in a progress notification for all watchers of a stream.
	noWatcher = -1
)

// stream is the watchers of one gRPC stream, and the responses that wait for it.
type stream struct {
	hub      *Hub
	watchers map[int64]*watcher
	nextID   int64
	behind   []*watcher // They take turns.
	// owesProgress says that the client has asked for a notification, which waits for the watchers behind.
	owesProgress bool

	queue []outgoing
	bytes int
	wake  chan struct{} // Has a token if there may be work.

	room  *room.Call
	taken int // What the queue has taken from the room.
	// retry fires after a pause, if the room has refused a watcher that is behind.
	retry <-chan time.Time
	pause time.Duration
}

// outgoing is a response in the queue. If it has events, eventsOf is their watcher.
type outgoing struct {
	response *pb.WatchResponse
	eventsOf *watcher
}

// input is why a stream takes a turn. It is zero after a signal.
type input struct {
	request *pb.WatchRequest
	tick    bool
}

// turn does the work that is due, and takes the queue. The applier waits meanwhile, so each current watcher
// has all its events up to the store's revision.
func (st *stream) turn(s *store.Store, in input) (queue []outgoing, taken int) {
	st.hub.mu.Lock()
	defer st.hub.mu.Unlock()
	switch r := in.request.GetRequestUnion().(type) {
	case *pb.WatchRequest_CreateRequest:
		st.create(r.CreateRequest, s.Revision())
	case *pb.WatchRequest_CancelRequest:
		if w := st.watchers[r.CancelRequest.WatchId]; w != nil {
			st.cancel(w, s.Revision())
		}
	case *pb.WatchRequest_ProgressRequest:
		st.owesProgress = true
	}
	st.advance(s)
	if st.owesProgress && len(st.behind) == 0 {
		st.notifyAll(s.Revision())
	}
	if in.tick {
		st.notifyIdle(s.Revision())
	}
	queue, taken = st.queue, st.taken
	st.queue, st.bytes, st.taken = nil, 0, 0
	for _, out := range queue {
		if out.eventsOf != nil {
			out.eventsOf.open = nil
		}
	}
	return queue, taken
}

func (st *stream) create(r *pb.WatchCreateRequest, revision int64) {
	span := store.Span{Key: r.Key, End: r.RangeEnd}
	if len(span.Key) == 0 {
		span.Key = []byte{0} // The smallest key.
	}
	response := st.respond(noWatcher, revision)
	response.Created, response.CancelReason = true, st.refusal(r, span)
	if response.Canceled = response.CancelReason != ""; response.Canceled {
		return
	}
	w := &watcher{
		id: cmp.Or(r.WatchId, st.nextID), stream: st, request: r, span: span, stem: string(stem(span)),
		next: cmp.Or(r.StartRevision, revision+1),
	}
	if r.WatchId == 0 {
		for st.watchers[w.id] != nil {
			w.id++
		}
		st.nextID = w.id + 1
	}
	response.WatchId, st.watchers[w.id] = w.id, w
	if w.next > revision {
		st.makeCurrent(w)
	} else {
		st.behind = append(st.behind, w)
	}
}

// refusal returns etcd's reason not to create a watcher. Or it takes the watcher's memory, and returns "".
func (st *stream) refusal(r *pb.WatchCreateRequest, span store.Span) string {
	switch {
	case r.StartRevision < 0:
		return rpctypes.ErrCompacted.Error()
	case !span.Has(span.Key):
		return "mvcc: watcher range is empty"
	case r.WatchId != 0 && st.watchers[r.WatchId] != nil:
		return "mvcc: duplicate watch ID provided on the WatchStream"
	case !st.room.Keep(watcherWeight(r)):
		return rpctypes.ErrTooManyRequests.Error()
	}
	return ""
}

func (st *stream) makeCurrent(w *watcher) {
	w.current = true
	st.hub.current.add(w)
}

func (st *stream) cancel(w *watcher, revision int64) *pb.WatchResponse {
	delete(st.watchers, w.id)
	st.room.Keep(-watcherWeight(w.request))
	st.hub.current.remove(w)
	st.behind = slices.DeleteFunc(st.behind, func(other *watcher) bool { return other == w })
	response := st.respond(w.id, revision)
	response.Canceled = true
	return response
}

// advance lets the first watcher that is behind read the log.
func (st *stream) advance(s *store.Store) {
	if len(st.behind) == 0 {
		return
	}
	w, from := st.behind[0], st.behind[0].next
	st.behind[0], st.behind = nil, st.behind[1:]
	switch {
	case w.next < s.Compacted():
		st.cancel(w, 0).CompactRevision = s.Compacted() // As in etcd, this response has no revision.
	case w.catchUp(s):
		st.makeCurrent(w)
	default:
		if st.behind = append(st.behind, w); w.next == from && len(st.queue) == 0 {
			st.pause = min(2*st.pause+time.Millisecond, longestPause)
			st.retry = time.After(st.pause)
			return
		}
	}
	if st.pause = 0; len(st.behind) > 0 {
		st.signal()
	}
}

// notifyAll answers a request for progress, unless a watcher begins after the revision.
func (st *stream) notifyAll(revision int64) {
	st.owesProgress = false
	for _, w := range st.watchers {
		if revision < w.leastProgress() {
			return
		}
	}
	if len(st.watchers) > 0 {
		st.respond(noWatcher, revision)
	}
}

// notifyIdle sends the periodic notification to the watchers that want it, and had no event since the last.
func (st *stream) notifyIdle(revision int64) {
	for _, w := range st.watchers {
		if w.request.ProgressNotify && !w.busy && w.current && revision >= w.leastProgress() {
			st.respond(w.id, revision)
		}
		w.busy = false
	}
}

// respond appends a response to the queue.
func (st *stream) respond(id, revision int64) *pb.WatchResponse {
	response := &pb.WatchResponse{Header: &pb.ResponseHeader{Revision: revision}, WatchId: id}
	st.queue = append(st.queue, outgoing{response: response})
	return response
}

func (st *stream) full() bool { return st.bytes >= queueBytes }

// reserve reports whether the queue has got the memory for the response with so many events.
func (st *stream) reserve(events int) bool {
	bytes := events*eventWeight + responseWeight
	if !st.room.Queue(bytes) {
		return false
	}
	st.taken += bytes
	return true
}

func (st *stream) signal() {
	select {
	case st.wake <- struct{}{}:
	default:
	}
}

func (st *stream) close() {
	st.hub.mu.Lock()
	defer st.hub.mu.Unlock()
	for _, w := range st.watchers {
		st.hub.current.remove(w)
	}
}
