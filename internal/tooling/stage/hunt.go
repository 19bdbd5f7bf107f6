package stage

import (
	"math/rand/v2"
	"time"

	"paxon/conformance"
	"paxon/internal/tooling/scope"
	"paxon/process"
	"paxon/register"
	"paxon/sim"
)

// Outcome is the result of a whole random run.
type Outcome struct {
	Violation *sim.Violation  // Nil if all properties held.
	Events    uint64          // Messages that arrived, and events of storage.
	Received  uint64          // Messages that arrived.
	Log       string          // The last events of the shortest run found with such a violation.
	Marks     sim.Marks       // Zero without coverage.
	Memory    sim.MemoryMarks // Likewise.
	Checked   string          // As in sim.Result.
	Sent      string          // Likewise.
}

// Hunt does a whole random run. At first processes begin operations while there are faults, of kinds that
// are drawn for the run. Crashes at the moment of a Put are among them. Then the faults end, for all
// processes or for as many as the assumptions need, and these must make progress.
//
// If a property was violated, the run is reduced to the steps that the violation takes, and their events
// are logged, unless the assumptions have Unminimised. With coverage, marks are counted.
func Hunt(subject Subject, a conformance.Assumptions, seed uint64, coverage bool) Outcome {
	h := &hunter{seed: seed}
	o := Outcome{}
	if coverage {
		h.marks = &o.Marks
	}
	h.run(subject, a)
	o.Events, o.Received = h.World.Steps()+h.received, h.received
	o.Memory = h.World.MemoryMarks()
	o.Checked, o.Sent = scope.List(append(h.checked, h.Monitor.Checked())), scope.List(h.sent)
	if h.failed() {
		o.Violation = h.Monitor.Violation()
		if o.Violation == nil {
			o.Violation = &sim.Violation{
				Property: h.property, Detail: h.detail, At: h.World.Now(), Stack: h.stack,
			}
		}
		if !a.Unminimised {
			o.Log = shortest(subject, a, seed)
		}
	}
	return o
}

// Choices of a hunt.
const (
	receive    = iota // A message arrives.
	proceed           // The next event of storage happens.
	begin             // An operation begins.
	cancelled         // An operation in flight is cancelled.
	crashing          // A process crashes.
	recovering        // A process recovers.
	cutting           // A link breaks.
	mending           // All links are whole again.
	doubled           // A message arrives, and may arrive again.
	losing            // All messages are lost that may be.
	choices
)

// hunter is a run of Hunt. It is the chooser of its storage.
type hunter struct {
	*Stage
	seed      uint64
	random    *rand.Rand
	tape      *tape // Nil if the run is not recorded or replayed.
	weights   [choices]int
	sum       int
	alone     bool // All operations are attempts.
	instances int
	slowest   int // Milliseconds that a Put takes, at most.

	puts     int // So far.
	fatal    int // The number of the Put at which a process crashes, 0 for none.
	victim   process.ID
	survives bool // The fatal Put becomes durable, but its done is never called.
	healed   bool
	marks    *sim.Marks
}

// Disk is chooser.
func (h *hunter) Disk(p process.ID) time.Duration {
	if h.healed {
		return time.Millisecond
	}
	h.puts++
	if h.puts == h.fatal {
		h.victim = p
	}
	return time.Duration(1+h.random.IntN(h.slowest)) * time.Millisecond
}

// Survives is chooser.
func (h *hunter) Survives(p process.ID, underWay int) int {
	if p != h.victim {
		return h.random.IntN(underWay + 1)
	}
	if h.survives {
		return underWay
	}
	return h.random.IntN(max(1, underWay)) // Not the last.
}

// run does the run of the seed.
func (h *hunter) run(subject Subject, a conformance.Assumptions) {
	h.random = rand.New(rand.NewPCG(h.seed, 1))
	h.hunt(subject, a, false)
}

// play does the run of a tape.
func (h *hunter) play(subject Subject, a conformance.Assumptions, t *tape, logging bool) {
	h.random, h.tape = rand.New(t), t
	h.hunt(subject, a, logging)
}

func (h *hunter) hunt(subject Subject, a conformance.Assumptions, logging bool) {
	r := h.random
	h.slowest = 1 + r.IntN(6)
	if r.IntN(2) == 0 {
		h.fatal = 1 + r.IntN(24)
		h.survives = r.IntN(2) == 0
	}
	h.draw(&a)
	h.alone = r.IntN(2) == 0
	h.instances = 1 + r.IntN(subject.Instances)
	h.Stage = newStage(subject, a, h, h.seed, logging)
	h.World.Marks = h.marks
	h.protect(func() {
		for range h.tape.length(20 + r.IntN(140)) {
			if h.violated() {
				return
			}
			h.tape.next()
			h.choose()
		}
		h.tape.end()
		h.heal()
	})
}

// draw draws which kinds of fault a run has, and how likely each event is.
func (h *hunter) draw(a *conformance.Assumptions) {
	r := h.random
	some := func(allowed bool, most int) int {
		if !allowed || r.IntN(2) == 0 {
			return 0
		}
		return 1 + r.IntN(most)
	}
	h.weights = [choices]int{
		receive: 40, proceed: 4 + r.IntN(36), begin: 1 + r.IntN(8),
		cancelled: some(true, 2), crashing: some(a.Crashes != 0, 4), recovering: 1 + r.IntN(6),
		cutting: some(true, 3), mending: 1,
		doubled: some(a.Duplicates, 10), losing: some(a.Loss, 3),
	}
	for _, w := range h.weights {
		h.sum += w
	}
	a.Reordering = a.Reordering && r.IntN(4) > 0
}

// choose makes one event happen.
func (h *hunter) choose() {
	at, choice := h.random.IntN(h.sum), 0
	for at >= h.weights[choice] {
		at -= h.weights[choice]
		choice++
	}
	switch choice {
	case receive, doubled:
		h.arriveAny(h.random, choice == doubled)
	case proceed:
		if h.eventful() {
			h.World.Step()
		}
	case begin:
		h.beginAny(h.random, h.anyone(), h.instances, h.alone)
	case cancelled:
		h.cancelAny(h.random, h.anyone(), h.instances)
	case crashing:
		h.Crash(h.anyone())
	case recovering:
		h.Recover(h.anyone())
	case cutting:
		if from, to := h.anyone(), h.anyone(); from != to {
			h.cut[[2]process.ID{from, to}] = true
		}
	case mending:
		clear(h.cut)
	case losing:
		h.lose(0)
	}
	if h.victim != 0 {
		h.Crash(h.victim)
		h.victim = 0
	}
}

func (h *hunter) anyone() process.ID {
	return process.ID(1 + h.random.IntN(h.assumptions.Processes))
}

// heal ends all faults, and demands that the remaining processes make progress.
func (h *hunter) heal() {
	h.healed = true
	clear(h.cut)
	left, suffice := h.left(), h.assumptions.Suffice
	for _, p := range h.World.All() {
		others := without(left, p)
		if h.random.IntN(2) == 0 && suffice(others) && h.IsUp(p) && h.mayCrash(p) {
			h.Crash(p)
			left = others
		}
	}
	up := h.up()
	for _, i := range h.random.Perm(h.assumptions.Processes) {
		p := process.ID(i + 1)
		if !h.IsUp(p) && (!suffice(up) || h.random.IntN(2) == 0) {
			h.Recover(p)
			up = append(up, p)
		}
	}
	h.Run(func() bool { return len(h.calls) == 0 })
	if h.failed() || !suffice(h.up()) {
		return
	}
	h.demandReturns()
	for l := range register.Instance(h.instances) {
		left := h.up()
		h.Commit(left[h.random.IntN(len(left))], l+1, Progress)
		if h.failed() {
			return
		}
	}
}

// left are the processes that are up or can recover.
func (h *hunter) left() []process.ID {
	if h.assumptions.Recovers {
		return h.World.All()
	}
	return h.up()
}
