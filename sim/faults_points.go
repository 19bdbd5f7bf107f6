package sim

import (
	"time"

	"paxon/process"
)

// point is a crash right when a process uses its storage: before the operation is durable, or after that
// but before the process is told.
type point struct {
	operation int // The number of the operation, of all processes together, from 1.
	durable   bool
}

// drawPoints draws, in some of the runs, at which storage operations a process crashes. It has a random
// source of its own, so that all other choices of a seed stay the same.
func (r *runner) drawPoints(seed uint64) {
	random := rng(seed, 3)
	if !r.config.Faults.Crashes || random.IntN(3) > 0 {
		return
	}
	for range 1 + random.IntN(3) {
		const most = 240 // About as many as a run has.
		r.faults.points = append(r.faults.points,
			point{1 + random.IntN(most), random.IntN(2) == 0})
	}
	if r.faults.down == 0 {
		r.faults.down = time.Duration(1+random.IntN(60)) * time.Millisecond
	}
}

// used notes a storage operation of a process. If a crash is drawn for it, the process crashes when its
// iteration of the event loop has ended.
func (r *runner) used(p process.ID) {
	r.operations++
	for _, at := range r.faults.points {
		if at.operation == r.operations {
			r.unlessHealed(1, func() { r.crashAt(at, p) })
		}
	}
}

func (r *runner) crashAt(at point, p process.ID) {
	r.point = &at
	r.crash(p)
	r.point = nil
}
