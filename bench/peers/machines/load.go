package machines

import (
	"context"
	"errors"
	"math/rand/v2"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"
	"golang.org/x/sync/errgroup"

	"paxon/bench"
)

// work describes a load, for all of its members together.
type work struct {
	Number  int     // Counts the loads of a cluster, below maxLoads.
	At      []int   // The members that share it.
	Callers int     // A closed loop has so many goroutines,
	Writes  float64 // and this share of their calls are writes.
	// An open loop has so many calls a second.
	ReadRate, WriteRate float64
	// Timed records the latencies of reads, or those of writes if there are no reads.
	Timed bool
}

// Calls that are spread over all keys hardly ever meet, so their history would hide stale reads. Each load
// therefore has a few keys that are called more often. All calls of these are recorded.
const (
	watchedKeys = 32
	watchEvery  = 32      // One of so many calls goes to a watched key,
	maxWatched  = 100_000 // up to so many at a member.
	maxLoads    = 8
	maxOpen     = 1 << 14 // Reads, and writes, that an open loop has under way.
)

// load is the share of a member in some work.
type load struct {
	work
	store   Store
	over    atomic.Bool
	callers errgroup.Group
	writers errgroup.Group     // Of an open loop.
	giveUp  context.CancelFunc // Ends their calls, which may be lost.

	value         atomic.Uint64 // The last that was written.
	watched       atomic.Int64
	reads, writes atomic.Int64 // Answers since the last cut.
	lost          atomic.Int64 // Writes of a closed loop that have ended with ErrLost.

	mu      sync.Mutex
	latency *hdrhistogram.Histogram
	history []operation
}

// startLoad starts the share of the member w.At[index].
func startLoad(ctx context.Context, store Store, w work, index int) *load {
	l := &load{work: w, store: store, latency: bench.NewHistogram()}
	id := uint64(w.Number*members + w.At[index])
	l.value.Store(id << 48)
	random := func(caller int) *rand.Rand { return rand.New(rand.NewPCG(id, uint64(caller))) }
	for caller := index; caller < w.Callers; caller += len(w.At) {
		l.callers.Go(func() error { return l.closedLoop(ctx, random(caller)) })
	}
	var writing context.Context
	writing, l.giveUp = context.WithCancel(ctx)
	if w.ReadRate > 0 {
		l.callers.Go(func() error { return l.openLoop(ctx, random(0), w.ReadRate, false) })
	}
	if w.WriteRate > 0 {
		l.writers.Go(func() error { return l.openLoop(writing, random(1), w.WriteRate, true) })
	}
	return l
}

// stop waits for the calls under way.
func (l *load) stop() error {
	l.over.Store(true)
	err := l.callers.Wait()
	l.giveUp()
	return errors.Join(err, l.writers.Wait())
}

func (l *load) closedLoop(ctx context.Context, random *rand.Rand) error {
	ctx, cancel := context.WithCancel(ctx) // Callers would contend for the channel of a shared context.
	defer cancel()
	for {
		var due time.Time
		if l.Timed {
			due = time.Now()
		}
		if err := l.call(ctx, l.key(random), random.Float64() < l.Writes, due); err != nil || l.over.Load() {
			return err
		}
	}
}

// openLoop makes each call when it is due, on a goroutine of its own (BM2).
func (l *load) openLoop(ctx context.Context, random *rand.Rand, rate float64, write bool) error {
	var calls errgroup.Group
	calls.SetLimit(maxOpen)
	interval := time.Duration(float64(len(l.At)) / rate * float64(time.Second))
	var end time.Time
	for due := time.Now(); ctx.Err() == nil && (end.IsZero() || due.Before(end)); due = due.Add(interval) {
		for time.Until(due) > 0 {
			bench.Pause(time.Until(due))
		}
		key := l.key(random)
		calls.Go(func() error { return l.call(ctx, key, write, due) })
		runtime.Gosched() // Otherwise the call would wait behind the pause, which keeps its processor.
		if end.IsZero() && l.over.Load() {
			end = time.Now()
		}
	}
	return calls.Wait()
}

// key draws the key of a call. A load without reads watches none.
func (l *load) key(random *rand.Rand) uint64 {
	if l.Writes < 1 && random.IntN(watchEvery) == 0 && l.watched.Add(1) <= maxWatched {
		return uint64(l.Number*watchedKeys + random.IntN(watchedKeys))
	}
	return maxLoads*watchedKeys + random.Uint64N(tableKeys-maxLoads*watchedKeys)
}

// call makes one call, and counts it.
func (l *load) call(ctx context.Context, key uint64, write bool, due time.Time) (err error) {
	o := operation{Key: key, Write: write, Return: never}
	watched, answers := key < maxLoads*watchedKeys, &l.reads
	if watched {
		o.Call = now()
	}
	if write {
		o.Value, answers = l.value.Add(1), &l.writes
		err = l.store.Write(ctx, newCommand(key, o.Value))
	} else {
		o.Value, err = l.store.Read(ctx, key)
	}
	if watched {
		l.note(o, err == nil)
	}
	switch {
	case err != nil && write && l.WriteRate > 0:
		return nil // A killed leader takes writes with it. The history has them without an answer.
	case errors.Is(err, ErrLost):
		l.lost.Add(1)
		return nil
	case err != nil:
		return err
	}
	answers.Add(1)
	if !l.Timed || write && l.Writes < 1 {
		return nil
	}
	took := time.Since(due)
	l.mu.Lock()
	defer l.mu.Unlock()
	return bench.Record(l.latency, took)
}

func (l *load) note(o operation, answered bool) {
	if answered {
		o.Return = now()
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.history = append(l.history, o)
}

// cut moves the figures since the last cut to a period.
func (l *load) cut(p *period) {
	l.mu.Lock()
	defer l.mu.Unlock()
	p.Reads, p.Writes, p.Lost = l.reads.Swap(0), l.writes.Swap(0), l.lost.Load()
	p.Latency = bench.PackHistogram(l.latency)
	l.latency.Reset()
}
