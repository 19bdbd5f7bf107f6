package stage

import (
	"fmt"
	"time"

	"paxon/conformance"
	"paxon/process"
)

// moment is when a process crashes after it has put a record.
type moment int

const (
	before   moment = iota // At once: the record is lost.
	late                   // Before the record is durable, but after all other events.
	after                  // Once the record is durable, before the part is told so.
	repeated               // As late, but each request has come again while its record was in flight.
	resumed                // As repeated, but the first attempt goes on after the restart.
	moments
)

// repeats reports whether requests arrive twice.
func (m moment) repeats() bool { return m == repeated || m == resumed }

func (m moment) String() string {
	return [...]string{
		"before it is durable", "before it is durable, at last", "once it is durable",
		"before it is durable, after repeated requests",
		"before it is durable, after repeated requests, and the attempt goes on",
	}[m]
}

// nth is a chooser that stops the storage of a process at the nth Put.
type nth struct {
	n, puts int
	when    moment
	victim  process.ID // The process that did this Put.
}

// hung is how long a Put takes that never ends.
const hung = time.Hour

func (c *nth) Disk(p process.ID) time.Duration {
	c.puts++
	if c.puts == c.n {
		c.victim = p
	}
	if p != 0 && c.puts >= c.n && p == c.victim {
		return hung
	}
	return time.Millisecond
}

func (c *nth) Survives(_ process.ID, underWay int) int {
	if c.when == after {
		return underWay
	}
	return 0
}

// persistence crashes a process at the nth Put of a run. The process is in the quorum of a first attempt. A
// second attempt, by another process, then uses another quorum. The result is nil if the run has fewer than
// n Puts. A panic before the first Put is the result of n = 1.
func persistence(
	subject Subject, a conformance.Assumptions, n int, when moment, up, logging bool,
) *Stage {
	c := &nth{n: n, when: when}
	s := newStage(subject, a, c, 0, logging)
	s.protect(func() {
		ids := s.World.All()
		first, last := ids[0], ids[len(ids)-1]
		one, other := s.quorums(ids)
		number := uint64(2)
		if !up {
			first, last, one, other = last, first, other, one
			number = 5
		}
		s.horizon = hung / 2
		s.Isolate(one...)
		s.Attempt(first, 1, s.NextRound(first, number))
		atOnce := when == before || when == after
		s.doubling = when.repeats()
		s.Run(func() bool { return c.victim != 0 && atOnce })
		s.doubling = false
		if c.victim == 0 || s.failed() {
			return
		}
		s.Crash(c.victim)
		c.n = all
		s.Recover(c.victim)
		if when == resumed { // It may commit by an answer that the victim has forgotten.
			s.Run(nil)
		}
		s.Isolate(other...)
		if up {
			s.Attempt(last, 1, s.highestRound(last))
		} else {
			s.Attempt(last, 1, s.NextRound(last, 1))
		}
		s.Run(nil)
		s.heal()
	})
	if c.victim == 0 && (n > 1 || s.property != NoPanic) {
		return nil
	}
	return s
}

// quorums are two quorums for reads and writes: as few of the first processes as possible, and of the last.
func (s *Stage) quorums(ids []process.ID) (first, last []process.ID) {
	enough := s.assumptions.Enough
	first, last = ids[:1], ids[len(ids)-1:]
	for len(first) < len(ids) && !enough.Both(ids, first) {
		first = ids[:len(first)+1]
	}
	for len(last) < len(ids) && !enough.Both(ids, last) {
		last = ids[len(ids)-len(last)-1:]
	}
	return first, last
}

// persistencePoint names a run in reports.
func persistencePoint(n int, when moment, up bool) string {
	order := "a higher round after a lower one"
	if !up {
		order = "a lower round after a higher one"
	}
	return fmt.Sprintf("a crash at put %d, %v, %s", n, when, order)
}
