// Package readers lets the goroutines that wait for a linearizable read share one survey. Node.AwaitLatest
// and Replica.Read each have a Queue. Package machine/survey decides when a survey begins.
package readers

import (
	"cmp"
	"context"
	"math"
	"sync"
	"sync/atomic"
	"time"

	"paxon/machine/survey"
	"paxon/register"
)

// Queue collects the readers that arrive while a survey is open. They need the next one.
type Queue struct {
	reads   *survey.Reads
	stopped context.Context
	post    func(call func()) bool
	found   func(*Round)

	mu      sync.Mutex
	waiting atomic.Pointer[Round] // It changes under mu.
	newest  *Round                // The last that has begun.
	held    bool                  // A call of begin or the last Leave of newest will see to waiting.
}

// NewQueue returns a queue for the reads of a process. Post runs a call on its event loop. Found is called
// there with each round that has its result, and sees to it that the round is ended.
func NewQueue(
	stopped context.Context, reads *survey.Reads, post func(func()) bool, found func(*Round),
) *Queue {
	q := &Queue{reads: reads, stopped: stopped, post: post, found: found}
	reads.Gather(q.begin)
	return q
}

// Few is the most readers of a round that wait by a select on two channels, which costs an eighth of a read.
// The others begin with a nap. Smaller rounds are not worth its timer.
const Few = 32

// Await waits for a round that begins after the call, and returns its Next. It fails if ctx ends. A reader
// beyond the first Few may notice a cancellation 10 ms late, but not a deadline.
func (q *Queue) Await(ctx context.Context) (next register.Instance, done bool) {
	r, readers := q.Join()
	defer q.Leave(r)
	if readers > Few && r.nap(ctx) {
		return r.Next(), true
	}
	select { // A case for the end of the process would make all readers contend for one more lock.
	case <-r.Done:
		return r.Next(), true
	case <-ctx.Done():
		return 0, false
	}
}

// Join returns a round that begins after the call, and how many readers it has. The caller must Leave it.
func (q *Queue) Join() (r *Round, readers int64) {
	r = q.waiting.Load()
	if r == nil {
		r = q.open()
	}
	return r, r.present.Add(1)
}

// open returns the round that waits, and makes it if there is none.
func (q *Queue) open() *Round {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.waiting.Load() == nil {
		ctx, end := context.WithCancel(q.stopped)
		q.waiting.Store(&Round{ctx: ctx, Done: ctx.Done(), End: end})
	}
	if !q.held {
		q.held = q.post(q.begin)
	}
	return q.waiting.Load()
}

// begin begins the round that waits, if there is one. It runs on the event loop.
func (q *Queue) begin() {
	q.mu.Lock()
	r := q.waiting.Swap(nil)
	q.held = r != nil
	q.newest = cmp.Or(r, q.newest)
	q.mu.Unlock()
	if r == nil {
		return
	}
	q.reads.Read(func(next register.Instance) {
		q.mu.Lock()
		q.held = q.held || r == q.newest // The first reader that wakes must not begin a survey alone.
		q.mu.Unlock()
		r.result.Store(uint64(max(next, 1)))
		q.found(r)
		q.Leave(r)
	})
}

// Leave begins the next round once all readers of the newest one are awake. Those that read again then share
// it. An earlier start, or one after an older round, would split them into two groups for good, with twice
// the messages.
func (q *Queue) Leave(r *Round) {
	if r.present.Add(-1) >= 0 || r.over.Swap(true) {
		return
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	if r == q.newest {
		q.held = q.waiting.Load() != nil && q.post(q.begin)
	}
}

// Round is the reads that share a survey.
type Round struct {
	Done <-chan struct{} // Closed by End, or when the process stops.
	End  func()

	ctx    context.Context // That of Done.
	result atomic.Uint64
	// present counts the readers that wait. It falls below 0 when they and the survey have left.
	present atomic.Int64
	over    atomic.Bool

	napping sync.Once
	alarm   <-chan struct{} // Closed after Done, or napTime after the first nap began.
}

// Next is the first instance that the reads do not need. Without a result, no process reaches it.
func (r *Round) Next() register.Instance {
	return register.Instance(cmp.Or(r.result.Load(), math.MaxUint64))
}

const napTime = 10 * time.Millisecond

// nap waits for the alarm by a plain receive, and reports whether the round is done. A reader whose deadline
// is near takes no nap.
func (r *Round) nap(reader context.Context) (done bool) {
	if deadline, has := reader.Deadline(); has && time.Until(deadline) < napTime {
		return false
	}
	r.napping.Do(func() {
		ctx, cancel := context.WithTimeout(r.ctx, napTime)
		r.alarm, _ = ctx.Done(), cancel // The end of the round cancels it.
	})
	<-r.alarm
	select {
	case <-r.Done:
		return true
	default:
		return false
	}
}
