package walk

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"time"

	"paxon/internal/wait"
	"paxon/node/nodetest"
	"paxon/process"
)

// This file has what both operators know of slow fsyncs.

// The properties of slow fsyncs.
const (
	Prompt Property = "OW21 Prompt"
	Awake  Property = "OW22 Awake"
)

const (
	// usualFsyncs is the bound of OW21 for the default.
	usualFsyncs = 6
	// variantFsyncs is that for other variants, which may store in several phases of each instance.
	variantFsyncs = 2 * usualFsyncs
	// registersFsyncs is that for Registers. Each of two phases may wait for a running fsync and for its own.
	// A garbage collection restarts the operations in flight, so a write may need two such attempts.
	// The last fsync is a margin for the delays of the links.
	registersFsyncs = 2*attemptFsyncs + 1
	attemptFsyncs   = 4
	// Each client sends settlingWrites while the cluster settles, and then judgedWrites.
	settlingWrites, judgedWrites = 2, 6
	// degradeStream separates these draws from the others of a seed.
	degradeStream = 3
)

// degradeWords describes a Degrade, and is empty for another step.
func (s Step) degradeWords() string {
	if s.Do != Degrade {
		return ""
	}
	disks := "each disk"
	if s.P != 0 {
		disks = "the disk of " + s.P.String()
	}
	words := fmt.Sprintf("clients write while one in %d fsyncs of %s takes %v", s.N, disks, s.Fsync)
	if s.Q != 0 {
		words += fmt.Sprintf("; kill -9 %v before, and start it afterwards", s.Q)
	}
	return words
}

// degrader is either operator.
type degrader interface {
	can(s Step) bool
	serving() []process.ID
}

// withDegrade is next with one Degrade, which comes after a drawn number of steps, as soon as it is possible.
func withDegrade[O degrader](seed uint64, next func(O) (Step, bool)) func(O) (Step, bool) {
	d := &drawer{Rand: rand.New(rand.NewPCG(seed, degradeStream))}
	before := d.IntN(fewestSteps)
	taken := false
	return func(o O) (Step, bool) {
		if taken || before > 0 {
			before--
			return next(o)
		}
		s := d.degrade(o.serving())
		if !o.can(s) {
			s.Q = 0 // The quorum may need each process.
		}
		if o.can(s) {
			taken = true
			return s, true
		}
		return next(o)
	}
}

// degrade draws a Degrade. Most times exceed the time-out of a heartbeat, and none counts as a hang.
func (d *drawer) degrade(serving []process.ID) Step {
	s := Step{Do: Degrade}
	s.P = pick(d, 0, pick(d, serving...))
	other := pick(d, without(serving, s.P)...)
	s.Q = pick(d, 0, other, other, other) // Many clusters can spare no process.
	s.N = pick(d, 1, 1, 2, 10)
	s.Fsync = time.Duration(pick(d, 500, 1000, 2000, 2500, 2500)) * time.Millisecond
	return s
}

// patient is a process that serves during a Degrade.
type patient struct {
	id     process.ID
	write  func(context.Context) error // Sends a short write, which conflicts with no other patient's.
	status func(context.Context) error // Returns once the event loop has answered.
}

// degradation is the time in which the fsyncs of a Degrade are slow.
type degradation struct {
	step     Step
	cluster  *nodetest.Cluster
	patients []patient
	fsyncs   int // The bound of OW21.
}

// judge makes the fsyncs slow while clients write. It returns a property that is broken, with the reason.
func (d degradation) judge(ctx context.Context) (Property, error) {
	d.delay(d.step.Fsync)
	watching, stop := context.WithCancel(ctx)
	var watcher sync.WaitGroup
	var blocked error
	watcher.Go(func() {
		blocked = d.atEach(func(p patient) error { return d.watchLoop(watching, p) })
	})
	late := d.writeAll(ctx, settlingWrites, patience)
	if late == nil {
		late = d.writeAll(ctx, judgedWrites, time.Duration(d.fsyncs)*d.step.Fsync)
	}
	stop()
	watcher.Wait()
	d.delay(0)
	time.Sleep(d.step.Fsync) // The last slow fsyncs end.
	if late != nil {
		return Prompt, late
	}
	return Awake, blocked
}

func (d degradation) delay(by time.Duration) {
	for _, id := range d.cluster.Processes() {
		if d.step.P == 0 || d.step.P == id {
			d.cluster.DelayFsyncs(id, by, d.step.N)
		}
	}
}

// atEach does some work for all patients at once, and returns one of the errors.
func (d degradation) atEach(work func(patient) error) error {
	errs := make([]error, len(d.patients))
	var workers sync.WaitGroup
	for i, p := range d.patients {
		workers.Go(func() { errs[i] = work(p) })
	}
	workers.Wait()
	return cmp.Or(errs...)
}

// writeAll sends so many writes at each patient, one after the other. Each has a bound.
func (d degradation) writeAll(ctx context.Context, writes int, bound time.Duration) error {
	return d.atEach(func(p patient) error {
		for range writes {
			time.Sleep(heartbeat)
			bounded, cancel := context.WithTimeout(ctx, bound)
			err := p.write(bounded)
			cancel()
			if err != nil {
				return fmt.Errorf("%v answers no write in %v: %w", p.id, bound, err)
			}
		}
		return nil
	})
}

// watchLoop judges OW22 until the context ends. A free event loop answers in no virtual time.
func (d degradation) watchLoop(ctx context.Context, p patient) error {
	var blocked time.Duration
	for wait.For(ctx, heartbeat) == nil {
		begun := time.Now()
		if err := p.status(ctx); err != nil && ctx.Err() == nil {
			return fmt.Errorf("%v tells no status: %w", p.id, err)
		}
		blocked += time.Since(begun)
	}
	if blocked > d.step.Fsync {
		return fmt.Errorf("the event loop of %v has waited for %v: expected one fsync at most", p.id, blocked)
	}
	return nil
}
