package lookup

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"paxon/internal/wait"
)

const (
	// headStart is how long a process may take to connect before the others are probed. It is also the pause
	// after a probe that has failed.
	headStart = time.Second
	// stagger is the time between the starts of two probes or dials. It favours the earlier one.
	stagger = 250 * time.Millisecond
	// lastResort is how long a process may take to connect before one that is not ready takes over.
	lastResort = 3 * time.Second
)

// ErrUnready is the result of a probe if a process is not ready, and yet better than none. That process takes
// over only after a longer wait, because the slow one may be ready.
var ErrUnready = errors.New("the process answers, and is not ready")

// Request goes to the process with the index at. It returns once ctx has ended.
type Request func(ctx context.Context, at int) error

// Round asks each of several processes once. Call Ask until an answer suits, or the Round is Over. A Round is
// for one goroutine.
type Round struct {
	left  []int // The processes that have not had their turn, in order.
	probe Request
}

// NewRound returns a Round that begins at the process first, and wraps around. The probe returns nil if a
// process can serve the request, and may return ErrUnready. It must have no effect there, and it runs on
// other goroutines.
func NewRound(processes, first int, probe Request) *Round {
	r := &Round{probe: probe}
	for i := range processes {
		r.left = append(r.left, (first+i)%processes)
	}
	return r
}

// Over reports whether each process has had its turn.
func (r *Round) Over() bool { return len(r.left) == 0 }

// Ask gives one process its turn. It returns that process, and the error of ask.
//
// That is the next process, unless its lookup, dial or handshake takes long. Ask then probes the others that
// are left. If one of them answers before the connection is there, Ask gives up the call of ask, and calls
// ask again for that one. The first process has got no byte of the request, and has its turn at the end.
//
// Package net/http reports its connections to Ask. Any other client must call Connected. To leave a frozen
// process as well, begin with a request of Harmless.
func (r *Round) Ask(ctx context.Context, ask Request) (at int, err error) {
	at = r.left[0]
	r.left = r.left[1:]
	a := begin(ctx)
	defer a.end()
	var probes sync.WaitGroup
	for rank, other := range r.left {
		probes.Go(func() {
			if r.answers(a.connecting, other, headStart+time.Duration(rank)*stagger) {
				a.giveUp(other)
			}
		})
	}
	err = ask(a.asking, at)
	a.stopConnecting()
	probes.Wait()
	other, givenUp := a.successor()
	if !givenUp || err == nil || ctx.Err() != nil {
		return at, err
	}
	r.left = slices.DeleteFunc(r.left, func(i int) bool { return i == other })
	r.left = append(r.left, at)
	return other, ask(ctx, other)
}

// answers probes a process after a pause, until it answers or ctx ends.
func (r *Round) answers(ctx context.Context, at int, pause time.Duration) bool {
	begun := time.Now()
	for wait.For(ctx, pause) == nil {
		err := r.probe(ctx, at)
		if err == nil || errors.Is(err, ErrUnready) && time.Since(begun) >= lastResort {
			return true
		}
		pause = headStart
	}
	return false
}
