package machinetest

import (
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// search does the runs of all seeds, and returns the failure of the lowest one.
func (s *subject) search() *Failure {
	s.t.Helper()
	const patience, most = 50, 1000 // A machine must show its state in the first runs.
	total, began := tally{}, time.Now()
	for done, shows := 0, false; done < s.Seeds; {
		for _, o := range s.playAll(s.FirstSeed+uint64(done), min(max(done, patience), most, s.Seeds-done)) {
			if o.finding != nil {
				return s.explain(s.plan(s.FirstSeed+uint64(done)), o)
			}
			done++
			total.add(o.tally)
			shows = shows || s.shows(o.commands)
		}
		if !shows {
			return &Failure{Seed: s.FirstSeed, Mistake: ShowsNothing, Detail: fmt.Sprintf(
				"In %d runs with %d commands, no result, Read or Show differs from that of an empty machine.",
				done, total.applied)}
		}
	}
	s.t.Logf("%d runs in %.1f s: %s", s.Seeds, time.Since(began).Seconds(), total.text())
	return nil
}

// playAll does the runs of some seeds on all cores. The outcomes behind the first finding may be empty.
func (s *subject) playAll(first uint64, seeds int) []outcome {
	s.t.Helper()
	outcomes, failedBefore := make([]outcome, seeds), s.t.Failed()
	var workers sync.WaitGroup
	var next atomic.Int64
	for range runtime.GOMAXPROCS(0) {
		work := func() {
			defer next.Store(int64(seeds)) // A finding, or a FailNow, ends the work of all.
			for i := next.Add(1) - 1; i < int64(seeds); i = next.Add(1) - 1 {
				if outcomes[i] = s.play(s.plan(first+uint64(i)), nil); outcomes[i].finding != nil {
					return
				}
			}
		}
		workers.Go(func() { inPresentFormat(work) })
	}
	if workers.Wait(); s.t.Failed() && !failedBefore {
		s.t.FailNow()
	}
	return outcomes
}

// mostRepeats bounds the repeats of one run. No seed decides the order of a map, so a run that has failed
// may pass.
const mostRepeats = 200

// replay does the run of one seed.
func (s *subject) replay(seed uint64) *Failure {
	s.t.Helper()
	p := s.plan(seed)
	for range mostRepeats {
		if o := s.play(p, nil); o.finding != nil {
			return s.explain(p, o)
		}
	}
	s.t.Logf("seed %d passes: unset %s to run all seeds", seed, seedVariable)
	return nil
}

// bubble calls do with a clock that begins at a fixed time, and moves only by time.Sleep.
func (s *subject) bubble(do func()) {
	if s.t == nil {
		do()
		return
	}
	defer func() {
		if v := recover(); v != nil {
			s.t.Fatalf("machinetest: %v: expected a test outside of synctest.Test, and a machine whose "+
				"goroutines end within a minute of its method Close() error", v)
		}
	}()
	synctest.Test(s.t, func(*testing.T) {
		do()
		time.Sleep(time.Minute) // The goroutines of some databases end only a while after Close.
	})
}

// sleep moves the clock of a bubble.
func (s *subject) sleep(d time.Duration) {
	if s.t != nil {
		time.Sleep(d)
	}
}
