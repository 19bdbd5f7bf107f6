package caspaxostest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"paxon/conformance"
	"paxon/history/keys"
	"paxon/process"
	"paxon/sim"
)

// randomRun is a run whose faults, calls and changes of membership a seed determines.
type randomRun struct {
	*stage
	storm *sim.Storm
}

func newRandomRun(f Factory, a conformance.Assumptions, seed uint64, trace *sim.Trace) randomRun {
	return planned(f, a, newPlan(a, rand.New(rand.NewPCG(seed, 2))), seed, trace)
}

// planned is a run with the faults of a seed, of which the rest is given by a plan.
func planned(f Factory, a conformance.Assumptions, p plan, seed uint64, trace *sim.Trace) randomRun {
	c := a.Simulate()
	c.Processes = p.processes
	c.Variant.Faulty = func(int) int { return 0 } // In the end all are up.
	storm := sim.NewStorm(c, seed, trace)
	return randomRun{newStage(f, p, storm.World, storm.Random, seed), storm}
}

// run does the run, and checks what it showed.
func (s randomRun) run() {
	r := s.Random
	for range s.plan.bursts {
		at := time.Duration(r.Int64N(int64(duration)))
		for range 1 + r.IntN(s.plan.burst) {
			s.World.At(at, func() { s.operate(s.caller(), s.draw()) })
		}
	}
	for range s.plan.reconfigurations {
		s.World.At(time.Duration(r.Int64N(int64(duration))), func() {
			by := s.anyone()
			s.ask(by, members(s.target()...))
			if s.plan.driversCrash {
				s.World.At(time.Duration(r.Int64N(int64(60*time.Millisecond))), func() { s.crash(by) })
			}
		})
	}
	for range s.plan.proposals {
		s.World.At(time.Duration(r.Int64N(int64(duration))), func() {
			s.ask(s.anyone(), proposers(s.proposal()...))
		})
	}
	s.edits()
	s.storm.Run()
	s.healed = true
	s.end()
	s.follows()
	s.failures = append(s.failures, check(s.tree, s.operations, &s.checked)...)
}

// target draws the next acceptors.
func (s *stage) target() []process.ID {
	all := s.World.All()
	var target []process.ID
	for _, i := range s.Random.Perm(len(all))[:1+s.Random.IntN(len(all))] {
		target = append(target, all[i])
	}
	slices.Sort(target)
	return target
}

// proposal draws the next proposers: any processes, or one more or one less than there are.
func (s *stage) proposal() []process.ID {
	if s.Random.IntN(2) == 0 {
		return s.target()
	}
	p, now := s.anyone(), slices.Clone(s.newest().Proposers)
	switch i, found := slices.BinarySearch(now, p); {
	case !found:
		return slices.Insert(now, i, p)
	case len(now) > 1:
		return slices.Delete(now, i, i+1)
	}
	return now
}

// draw draws an operation.
func (s *stage) draw() *operation {
	r := s.Random
	o := &operation{key: fmt.Sprintf("k%d", r.IntN(s.plan.keys))}
	switch n := r.IntN(20 + s.plan.deletions); {
	case n < 9:
		o.kind = keys.Append
	case n < 11:
		o.kind = keys.Set
	case n < 12:
		o.kind = keys.Initialise
	case n < 14:
		o.kind, o.expect = keys.CompareAndSet, s.latest(o.key)
	case n < 18:
		o.kind, o.look = keys.Read, true
	case n < 20:
		o.kind = keys.Read
	default:
		o.kind = keys.Delete
	}
	return o
}

// latest is the version of a key that a caller was told last.
func (s *stage) latest(key string) uint64 {
	for _, o := range slices.Backward(s.operations) {
		if o.key == key && o.answer > 0 && o.outcome.State.Exists {
			return o.outcome.State.Version
		}
	}
	return 0
}

// crash crashes a process, which recovers after a while, unless there are no faults any more.
func (s *stage) crash(p process.ID) {
	if s.healed || !s.World.Host(p).Up() {
		return
	}
	s.World.Crash(p)
	s.World.At(time.Duration(s.Random.Int64N(int64(50*time.Millisecond))), func() {
		if !s.World.Host(p).Up() {
			s.World.Start(p)
		}
	})
}

func (s *stage) anyone() process.ID { return process.ID(1 + s.Random.IntN(s.plan.processes)) }

// caller draws the process that is asked for something: often the deaf one, if there is one.
func (s *stage) caller() process.ID {
	if s.plan.deaf != 0 && s.Random.IntN(3) == 0 {
		return s.plan.deaf
	}
	return s.anyone()
}
