package stage

import (
	"fmt"
	"math/rand/v2"

	"paxon/conformance"
	"paxon/sim/shrink"
)

// Bounds: the runs that are tried to find a shorter one, their events together, and the events that are
// logged.
const (
	mostPlays  = 2000
	mostEvents = 5_000_000
	mostLines  = 80
)

// drawing is the random numbers of a run, by their purpose.
type drawing struct {
	kinds []uint64   // Which kinds of event the run has, and how likely they are.
	steps [][]uint64 // The choices of each step.
	heal  []uint64   // The choices after the faults.
}

// tape is a source of randomness that records its numbers, or plays recorded ones.
type tape struct {
	drawing
	from    rand.Source // The source of new numbers.
	playing bool
	step    int       // How many steps have begun.
	now     *[]uint64 // The recording of the present step.
	given   int       // How many numbers of now were played.
}

// Uint64 is rand.Source.
func (t *tape) Uint64() uint64 {
	if !t.playing {
		*t.now = append(*t.now, t.from.Uint64())
		return (*t.now)[len(*t.now)-1]
	}
	if t.given >= len(*t.now) {
		return t.from.Uint64()
	}
	t.given++
	return (*t.now)[t.given-1]
}

// next begins the next step of a run.
func (t *tape) next() {
	if t == nil {
		return
	}
	if !t.playing {
		t.steps = append(t.steps, nil)
	}
	t.turn(&t.steps[t.step])
	t.step++
}

// end begins the time after the faults.
func (t *tape) end() {
	if t != nil {
		t.turn(&t.heal)
	}
}

func (t *tape) turn(to *[]uint64) { t.now, t.given = to, 0 }

// length is the number of steps of a run: those recorded when playing, and otherwise drawn.
func (t *tape) length(drawn int) int {
	if t != nil && t.playing {
		return len(t.steps)
	}
	return drawn
}

func recording(seed uint64) *tape {
	t := &tape{from: rand.NewPCG(seed, 1)}
	t.now = &t.kinds
	return t
}

func playing(d drawing) *tape {
	t := &tape{drawing: d, from: rand.NewPCG(0, 1), playing: true}
	t.now = &t.kinds
	return t
}

// shortest finds the shortest run that violates the same property as the run of a seed, and returns its
// last events.
func shortest(subject Subject, a conformance.Assumptions, seed uint64) string {
	recorded := recording(seed)
	first := &hunter{seed: seed}
	first.play(subject, a, recorded, false)
	var events uint64
	play := func(steps [][]uint64, logging bool) *hunter {
		d := recorded.drawing
		d.steps = steps
		h := &hunter{seed: seed}
		h.play(subject, a, playing(d), logging)
		h.failed()
		events += h.World.Steps() + h.received
		return h
	}
	steps, report, err := shrink.Task[[]uint64]{
		Schedule: recorded.steps, Budget: mostPlays,
		Progress: func(shrink.Progress) bool { return events < mostEvents },
		Play: func(candidate [][]uint64) ([][]uint64, bool) {
			h := play(candidate, false)
			return candidate, h.failed() && h.property == first.property
		},
	}.Minimal()
	if err != nil {
		steps = recorded.steps
	}
	h := play(steps, true)
	return last(fmt.Sprintf("%s%s: %s (%d of the run's %d steps)", h.log.String(), h.property,
		h.detail, len(steps), report.Before), mostLines)
}
