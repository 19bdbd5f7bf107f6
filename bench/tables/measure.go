package tables

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"paxon/bench"
	"paxon/internal/wait"
)

// latencies implements looping.
func (g Group) latencies(ctx context.Context, t Times) ([]time.Duration, error) {
	mean := make([]time.Duration, len(g.Clients))
	group, ctx := errgroup.WithContext(ctx)
	for i, client := range g.Clients {
		group.Go(func() (err error) {
			mean[i], err = meanOf(ctx, client, t)
			return err
		})
	}
	return mean, group.Wait()
}

// Times are the durations of the warm-up and of the measurement of a loop. Both are longer if the loop is
// slow.
type Times struct{ WarmUp, Duration time.Duration }

// unscored is how many rounds a loop makes, at least, before it is measured. In the first round CASPaxos
// asks for promises. A leader of Fall asks for them in each instance of its first window, and a round
// takes two instances or more.
const unscored = 8

// meanOf goes round a loop until it is warm, and then until the time is over, at least twice.
func meanOf(ctx context.Context, client Client, t Times) (time.Duration, error) {
	begun := time.Now()
	for rounds := 0; rounds < unscored || time.Since(begun) < t.WarmUp; rounds++ {
		if err := client(ctx); err != nil {
			return 0, err
		}
	}
	begun = time.Now()
	rounds := time.Duration(0)
	for rounds < 2 || time.Since(begun) < t.Duration {
		if err := client(ctx); err != nil {
			return 0, err
		}
		rounds++
	}
	return time.Since(begun) / rounds, nil
}

// isolation says which process of a cluster is isolated, and for how long.
type isolation struct {
	Process int           // By ID − 1, or −1 for none.
	Before  time.Duration // How long the loops run until then.
	After   time.Duration // How long they go on at least.
}

// Every client but the one at the isolated process ends so many rounds, however long it takes, up to
// the longest time.
const (
	enough     = 10
	longestAll = time.Minute
)

// waits keeps how long the clients of a real or simulated cluster wait for the rounds of their loops, once a
// process is isolated. It is safe for concurrent use.
type waits struct {
	isolated int // As in an isolation.
	now      func() time.Duration

	mu      sync.Mutex
	begun   bool            // The process is isolated.
	last    []time.Duration // When the last round of each client ended.
	rounds  []int           // Of each, since begun.
	longest time.Duration
}

func newWaits(clients, isolated int, now func() time.Duration) *waits {
	return &waits{
		isolated: isolated, now: now,
		last: slices.Repeat([]time.Duration{now()}, clients), rounds: make([]int, clients),
	}
}

func (w *waits) begin() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.begun = true
}

// note takes the end of a round.
func (w *waits) note(client int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	now := w.now()
	if w.begun && client != w.isolated {
		w.longest = max(w.longest, now-w.last[client])
		w.rounds[client]++
	}
	w.last[client] = now
}

// enough reports whether all clients but the isolated one have gone round so often.
func (w *waits) enough() (bool, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for client, rounds := range w.rounds {
		if rounds < enough && client != w.isolated {
			return false, nil
		}
	}
	return true, nil
}

// errOver ends the loops of a measurement that has succeeded.
var errOver = errors.New("the measurement is over")

// unavailable implements looping.
func (g Group) unavailable(ctx context.Context, i isolation) (time.Duration, error) {
	begun := time.Now()
	w := newWaits(len(g.Clients), i.Process, func() time.Duration { return time.Since(begun) })
	ctx, stop := context.WithTimeoutCause(ctx, i.Before+i.After+longestAll,
		fmt.Errorf("clients did not go on within %v", longestAll))
	defer stop()
	group, running := errgroup.WithContext(ctx)
	for n, client := range g.Clients {
		group.Go(func() error {
			for running.Err() == nil {
				if err := client(running); err != nil {
					return err
				}
				w.note(n)
			}
			return nil
		})
	}
	group.Go(func() error {
		if err := wait.For(running, i.Before); err != nil {
			return err
		}
		w.begin()
		if i.Process >= 0 {
			g.Links.Isolate(i.Process, true)
			defer g.Links.Isolate(i.Process, false)
		}
		return cmp.Or(wait.For(running, i.After), bench.Until(running, "enough rounds", w.enough), errOver)
	})
	if err := group.Wait(); !errors.Is(err, errOver) {
		return 0, fmt.Errorf("with process %d isolated: %w", i.Process+1, cmp.Or(context.Cause(ctx), err))
	}
	return w.longest, nil
}
