package tobtest

import (
	"fmt"
	"reflect"
	"time"

	"paxon/conformance"
	"paxon/internal/tooling/suite"
	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
)

// mostHanging is how many Puts of a process hang, one in each run. A part that stores a record for each
// message repeats itself after a few.
const mostHanging = 8

// hangsFor is when a process crashes at the latest, from its Put on. That is time for five round trips.
const hangsFor = 15 * time.Millisecond

// hanging is one run in which a Put of an own part never becomes durable. The process broadcasts meanwhile,
// and its messages arrive. It then crashes, restarts, and broadcasts at once. A part that has acted on the
// record contradicts itself now.
type hanging struct {
	process process.ID
	number  int // Of the Put, among those of the own parts.
	// early lets the process crash as it delivers its message, before the others hear of that decision.
	early bool
}

// hangs does these runs for the Puts of each process. It ends with the first failure.
func hangs(c setting, by By, a conformance.Assumptions, report *conformance.Report) {
	v := c.Variant
	stores := v.Storage == seasons.Stable && len(v.Records()) > len(seasons.Records())
	if a.Crashes == 0 || !v.Recovers || !stores {
		return
	}
	for _, p := range sim.NewWorld(a.Processes, nil).All() {
		for _, early := range []bool{false, true} {
			for number, reached := 1, true; reached && number <= mostHanging; number++ {
				var f *conformance.Failure
				f, reached = hanging{p, number, early}.run(c, by)
				if report.Add(f); f != nil {
					return
				}
			}
		}
	}
}

func (h hanging) String() string {
	when := "after its messages have arrived"
	if h.early {
		when = "as it delivers a message"
	}
	return fmt.Sprintf("Put %d of an own part hangs at %v, which crashes %s", h.number, h.process, when)
}

// run is the run. If the process does fewer Puts than its number, reached is false.
func (h hanging) run(c setting, by By) (f *conformance.Failure, reached bool) {
	s := newStage(c, by)
	s.lost = true
	var seen sim.Entry
	puts := 0
	s.onDisk = func(p process.ID) (hangs bool) {
		if p != h.process || reached || s.world.Now() > last {
			return false
		}
		put, own := lastOwn(s.world.Host(p).Store)
		if !own || reflect.DeepEqual(put, seen) { // An operation on the history adds no Put.
			return false
		}
		seen, puts = put, puts+1
		if reached = puts == h.number; reached {
			h.schedule(s)
		}
		return reached
	}
	f = suite.Guard(conformance.Persistence, h.String(), func() *conformance.Failure {
		s.start()
		return s.end(last+2*hangsFor, idle, conformance.Persistence, h.String())
	})
	return f, reached
}

// lastOwn is the last operation in flight, and whether that is a Put of an own part.
func lastOwn(store *sim.Store) (e sim.Entry, own bool) {
	if _, inFlight := store.Entries(); len(inFlight) > 0 {
		e = inFlight[len(inFlight)-1]
	}
	return e, e.Record != nil && int(e.Space) >= len(seasons.Records())
}

// schedule schedules what follows the Put.
func (h hanging) schedule(s *stage) {
	p, crashed := h.process, false
	crash := func() {
		if crashed {
			return
		}
		crashed = true
		s.world.Isolate(p, h.early)
		s.world.At(0, func() { s.world.Crash(p) })
		s.world.At(time.Millisecond+time.Nanosecond, func() {
			s.world.Isolate(p, false)
			s.world.Start(p)
			s.broadcast(p, func() {})
		})
	}
	s.world.At(0, func() {
		s.broadcast(p, func() {
			if h.early {
				crash()
			}
		})
	})
	s.world.At(hangsFor, crash)
}
