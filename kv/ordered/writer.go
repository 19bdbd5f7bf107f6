package ordered

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"paxon/internal/wait"
	"paxon/kv"
	"paxon/kv/ordered/internal/items"
	"paxon/kv/ordered/internal/queue"
	"paxon/machine"
)

// keepBytes is the largest buffer for commands that stays allocated.
const keepBytes = 256 << 10

// writer is the goroutine that owns the queue of changes. Callers and the applier reach it by an inbox.
type writer struct {
	queue   *queue.Queue
	wake    chan struct{} // Has a token if the inbox may have something.
	stopped chan struct{}
	command []byte
	clock   clock

	serving atomic.Bool // The replica has caught up. Contests in the history before that are over.
	retries atomic.Uint64

	mu    sync.Mutex
	inbox inbox
	crowd wait.Crowd // Of the requests.
	err   error      // Why the goroutine has ended.
}

type inbox struct {
	requests []*queue.Request
	contests []items.Contest
	ended    []*queue.Group
}

func (w *writer) init(patience time.Duration) {
	w.queue, w.wake, w.stopped = queue.New(patience), make(chan struct{}, 1), make(chan struct{})
}

// begin queues a pipeline.
func (w *writer) begin(ctx context.Context, steps []kv.Step) (end func() ([]kv.Outcome, error)) {
	r := &queue.Request{Context: ctx, Steps: steps, Done: make(chan struct{})}
	w.mu.Lock()
	in := &w.inbox
	for len(in.requests) > 0 && in.requests[0].Context.Err() != nil { // Without a quorum they would pile up.
		in.requests[0], in.requests = nil, in.requests[1:]
	}
	if w.err == nil {
		in.requests = append(in.requests, r)
		w.crowd.Came()
	} else {
		r.End(w.err)
	}
	w.mu.Unlock()
	wait.Wake(w.wake)
	return func() ([]kv.Outcome, error) {
		select {
		case <-r.Done:
		case <-ctx.Done():
		}
		select {
		case <-r.Done: // A known outcome counts even if the context has ended since.
		default:
			return nil, ctx.Err()
		}
		if r.Err != nil {
			return nil, r.Err
		}
		return r.Outcomes, nil
	}
}

// contested runs on the applier's goroutine.
func (w *writer) contested(c items.Contest) {
	if !w.serving.Load() {
		return
	}
	w.mu.Lock()
	w.inbox.contests = append(w.inbox.contests, c)
	w.mu.Unlock()
	wait.Wake(w.wake)
}

// ended takes the result of a command, usually on the applier's goroutine.
func (w *writer) ended(g *queue.Group, result machine.Result, err error) {
	if g.End(result.Value, result.At, err) {
		w.retries.Add(1)
	}
	w.mu.Lock()
	if w.err == nil {
		w.inbox.ended = append(w.inbox.ended, g)
	} else {
		g.Fail(w.err)
	}
	w.mu.Unlock()
	wait.Wake(w.wake)
}

// run sends commands until the replica stops.
func (w *writer) run(replica *machine.Replica[*items.State]) {
	defer close(w.stopped)
	// A replica that catches up by an image would skip its own commands, and not learn their results.
	_ = replica.Read(context.Background(), func(*items.State) {}) // It fails only if the replica stops.
	w.serving.Store(true)
	var spare inbox
	for replica.Err() == nil {
		if n := replica.Node(); n.Leader() == 0 {
			// The replica would keep a command, and apply it long after its callers have left.
			_ = n.AwaitLeader(context.Background()) // It fails only if the process stops.
		}
		w.gather()
		now := time.Now()
		spare = w.take(spare, now)
		w.send(replica, w.queue.Ready(now))
		var lapse <-chan time.Time
		if at := w.queue.Lapse(); !at.IsZero() {
			lapse = time.After(time.Until(at))
		}
		select {
		case <-w.wake:
		case <-lapse:
		case <-replica.Done():
		}
	}
	w.mu.Lock()
	w.err = replica.Err()
	w.mu.Unlock()
	w.serving.Store(false)
	w.take(spare, time.Now())
	w.queue.Fail(replica.Err())
}

// gather lets the callers that are ready to run add their requests first.
func (w *writer) gather() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.crowd.Gather(&w.mu)
	w.crowd.Taken()
}

// take hands the inbox to the queue. It swaps the inbox for an empty one, and returns its memory.
func (w *writer) take(empty inbox, now time.Time) inbox {
	w.mu.Lock()
	in := w.inbox
	w.inbox = empty
	w.mu.Unlock()
	for _, c := range in.contests {
		w.queue.Saw(c, now)
	}
	for _, g := range in.ended {
		if g.Late {
			w.clock = clock{} // The agreed time may have jumped.
		}
		w.queue.Release(g, now)
	}
	for _, r := range in.requests {
		w.queue.Add(r)
	}
	clear(in.contests)
	clear(in.ended)
	clear(in.requests)
	return inbox{in.requests[:0], in.contests[:0], in.ended[:0]}
}

// send submits a command for each group.
func (w *writer) send(replica *machine.Replica[*items.State], groups []*queue.Group) {
	if len(groups) == 0 {
		return
	}
	w.clock.read(replica.Status)
	// The items are only a guess, which Apply checks. So a group does without them if there is no state.
	_, _ = replica.View(func(s *items.State) {
		for _, g := range groups {
			g.Load(s)
		}
	})
	for _, g := range groups {
		g.Untimed = !w.clock.timed
		if w.clock.timed {
			g.Limit(w.clock.at, w.clock.agreed)
		}
		w.command = g.Evaluate(w.command[:0], min(replica.CommandLimit(), items.MaxBytes))
		done := func(result machine.Result, err error) { w.ended(g, result, err) }
		if err := replica.Submit(context.Background(), w.command, done); err != nil {
			done(machine.Result{}, err)
		}
	}
	if cap(w.command) > keepBytes {
		w.command = nil
	}
}
