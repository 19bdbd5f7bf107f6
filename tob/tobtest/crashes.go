package tobtest

import (
	"fmt"
	"time"

	"paxon/conformance"
	"paxon/internal/tooling/suite"
	"paxon/process"
	"paxon/sim"
)

// point is the time of a crash, from the beginning of an operation on the disk.
type point struct {
	name  string
	delay time.Duration
	lost  bool // The crash takes all operations in flight: none gets to the disk.
}

// points are the times at which the layer persistence crashes a process.
func points() []point {
	return []point{
		{"before it is durable", 0, true},
		{"when it is durable and not reported yet", 0, false},
		{"after it was reported durable", time.Millisecond + time.Nanosecond, true},
	}
}

// crashes crashes each process at each of its operations on the disk, which is stable storage, or only
// the history if there is none. It ends with the first failure.
func crashes(c setting, by By, a conformance.Assumptions, report *conformance.Report) {
	if a.Crashes == 0 || !a.Recovers && a.Processes < 3 {
		return
	}
	for _, p := range sim.NewWorld(a.Processes, nil).All() {
		if !a.Recovers && !a.Spares(p) {
			continue
		}
		for _, at := range points() {
			for number := 1; ; number++ {
				f, reached := crash(c, by, p, at, number)
				report.Add(f)
				if f != nil {
					return
				}
				if !reached {
					break
				}
			}
		}
	}
}

// crash is one run. If the process does fewer operations than number in it, reached is false.
func crash(
	c setting, by By, p process.ID, at point, number int,
) (f *conformance.Failure, reached bool) {
	s := newStage(c, by)
	s.lost = at.lost
	operations := 0
	s.onDisk = func(q process.ID) (hangs bool) {
		if q != p || s.world.Now() > last {
			return false
		}
		if operations++; operations != number {
			return false
		}
		reached = true
		s.world.At(at.delay, func() {
			s.world.Crash(p)
			if c.Variant.Recovers {
				s.world.At(20*time.Millisecond, func() { s.world.Start(p) })
			}
		})
		return false
	}
	replay := fmt.Sprintf("%v crashes at its operation %d on the disk, %s", p, number, at.name)
	f = suite.Guard(conformance.Persistence, replay, func() *conformance.Failure {
		s.start()
		return s.end(last+30*time.Millisecond, idle, conformance.Persistence, replay)
	})
	return f, reached
}
