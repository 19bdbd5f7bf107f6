package simulate

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"paxon/internal/tooling/scope"
	"paxon/sim"
)

// Config says which runs to do: those of Seeds seeds from First on.
type Config struct {
	Kind    Kind
	First   uint64
	Seeds   uint64
	Workers int // How many runs at a time, at least 1.
	// Coverage says whether to count marks.
	Coverage bool
	// Progress is called after each run with how many are done; it may be nil. Calls may overlap.
	Progress func(done uint64)
}

// patience is for how long Run waits for the runs in progress once the context has ended.
const patience = 2 * time.Second

// Report is the result of the runs.
type Report struct {
	Runs      uint64
	Steps     uint64
	Received  uint64
	Batches   uint64
	Delivered uint64
	Marks     sim.Marks
	Machine   sim.MachineMarks
	Edits     sim.EditMarks
	Lies      sim.LieMarks
	Memory    sim.MemoryMarks
	Failover  sim.FailoverMarks
	Time      time.Duration // Of the wall clock.
	Checked   string        // The properties that any run has checked, as in sim.Result.
	Sent      string        // The types of message that any run has sent, likewise.
	Late      time.Duration // Of the latest run, likewise.
	// Unfinished lists the seeds of the runs that Run has given up waiting for, in ascending order.
	Unfinished []uint64
}

// Add adds the result of a run.
func (r *Report) Add(o Result) {
	r.Runs++
	r.Late = max(r.Late, o.Late)
	r.Steps += o.Steps
	r.Received += o.Received
	r.Batches += o.Batches
	r.Delivered += o.Delivered
	r.Marks.Add(&o.Marks)
	r.Machine.Add(&o.Machine)
	r.Edits.Add(&o.Edits)
	r.Lies.Add(&o.Lies)
	r.Memory.Add(&o.Memory)
	r.Failover.Add(&o.Failover)
	r.Checked, r.Sent = scope.Merge(r.Checked, o.Checked), scope.Merge(r.Sent, o.Sent)
}

// PerSecond is a count for each second of the wall clock.
func (r *Report) PerSecond(count uint64) float64 {
	return float64(count) / max(r.Time.Seconds(), 1e-9)
}

// ViolationError says which seed violated which property.
type ViolationError struct {
	Seed      uint64
	Violation *sim.Violation
	Log       string // The last events, if a part alone violates a property.
}

// Error names the seed and the property.
func (e *ViolationError) Error() string {
	text := fmt.Sprintf("seed %d: %v", e.Seed, e.Violation)
	if e.Log != "" {
		text += "; the events before:\n" + e.Log
	}
	return text
}

// Unwrap gives the violation.
func (e *ViolationError) Unwrap() error { return e.Violation }

// hunt is the state that the workers share.
type hunt struct {
	config Config
	next   atomic.Uint64 // The next seed, from First.
	done   atomic.Uint64
	stop   atomic.Bool

	mu      sync.Mutex
	running map[uint64]bool // By seed.
	report  Report
	worst   *ViolationError // The one with the lowest seed.
}

// Run does the runs. It stops at a violation and returns a *ViolationError; if there are several, it
// reports the lowest seed. If the context ends, Run returns its error and the report so far.
// Nothing can stop a run whose part loops for ever, so its goroutine is then left behind.
func Run(ctx context.Context, c Config) (Report, error) {
	h := &hunt{config: c, running: map[uint64]bool{}}
	begun := time.Now()
	var workers sync.WaitGroup
	for range c.Workers {
		workers.Go(func() { h.work(ctx) })
	}
	await(ctx, &workers)
	h.mu.Lock()
	defer h.mu.Unlock()
	report := h.report
	report.Time = time.Since(begun)
	report.Unfinished = slices.Sorted(maps.Keys(h.running))
	if h.worst != nil {
		return report, h.worst
	}
	return report, ctx.Err()
}

// await waits for the workers, but no longer than patience after the end of the context.
func await(ctx context.Context, workers *sync.WaitGroup) {
	ended := make(chan struct{})
	go func() {
		workers.Wait()
		close(ended)
	}()
	select {
	case <-ended:
	case <-ctx.Done():
	}
	select {
	case <-ended:
	case <-time.After(patience):
	}
}

func (h *hunt) work(ctx context.Context) {
	for ctx.Err() == nil && !h.stop.Load() {
		i := h.next.Add(1) - 1
		if i >= h.config.Seeds {
			return
		}
		seed := h.config.First + i
		h.begin(seed)
		h.add(seed, h.config.Kind.Do(seed, h.config.Coverage))
		done := h.done.Add(1)
		if h.config.Progress != nil {
			h.config.Progress(done)
		}
	}
}

func (h *hunt) begin(seed uint64) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.running[seed] = true
}

func (h *hunt) add(seed uint64, r Result) {
	h.mu.Lock()
	defer h.mu.Unlock()
	delete(h.running, seed)
	h.report.Add(r)
	if r.Violation != nil {
		h.stop.Store(true)
		if h.worst == nil || seed < h.worst.Seed {
			h.worst = &ViolationError{seed, r.Violation, r.Log}
		}
	}
}
