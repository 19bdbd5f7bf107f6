package tobtest

import (
	"fmt"
	"slices"
	"time"

	"paxon/conformance"
	"paxon/internal/tooling/suite"
	"paxon/leader"
	"paxon/process"
)

const (
	// takeoverAt is when a takeover begins. The broadcasts of stage.start are over by then.
	takeoverAt = 200 * time.Millisecond
	// aloneFor is how long each of the two quorums is alone. It is below the time-out of Ω.
	aloneFor = 22 * time.Millisecond
	// mostAnswers is after how many answers a takeover is interrupted, one in each run.
	mostAnswers = 16
)

// ending is what interrupts a takeover.
type ending string

const (
	// restarts finds a promise or a vote that is not stored.
	restarts ending = "its voters restart, and hear the old leader first"
	// forgets finds an answer that does not wait for the disk.
	forgets ending = "its voters, whose disks have hung, restart, and hear the old leader first"
	// dies finds a decision that the others do not complete without a further broadcast.
	dies ending = "it crashes for good, and no broadcast follows"
)

// takeover is one run in which a rival leads and broadcasts with a bare quorum, while the old leader hears
// nothing of that and goes on leading. The voters are the rival's quorum without the rival.
type takeover struct {
	answer int // The rival is interrupted once it has got this many messages from its voters.
	then   ending
}

// takeovers does these runs. It ends with the first failure. They are for variants that decide by themselves:
// for all others, the suites of registers and of consensus have runs with two quorums.
func takeovers(c setting, by By, a conformance.Assumptions, report *conformance.Report) {
	if a.Processes < 3 || !a.Loss || a.Crashes == 0 {
		return
	}
	for _, then := range []ending{restarts, forgets, dies} {
		for answer, reached := 1, true; reached && answer <= mostAnswers; answer++ {
			var f *conformance.Failure
			f, reached = takeover{answer, then}.run(c, by, a)
			report.Add(f)
			if f != nil {
				return
			}
		}
	}
}

func (t takeover) String() string {
	return fmt.Sprintf("a rival takes over while the leader goes on; after answer %d, %s", t.answer, t.then)
}

// run is the run. If the rival gets fewer answers, or the assumptions forbid the ending, reached is false.
func (t takeover) run(
	c setting, by By, a conformance.Assumptions,
) (f *conformance.Failure, reached bool) {
	s := newStage(c, by)
	s.lost, s.leading = true, map[process.ID]bool{}
	d := &duel{takeover: t, stage: s}
	s.world.At(takeoverAt, func() {
		d.chooseSides(a)
		if d.allowedBy(a) {
			d.begin()
		}
	})
	f = suite.Guard(conformance.Persistence, t.String(), func() *conformance.Failure {
		s.start()
		return s.end(last, idle, conformance.Persistence, t.String())
	})
	return f, d.answers >= t.answer
}

// duel is the state of a takeover.
type duel struct {
	takeover
	stage          *stage
	old, rival     process.ID
	ofOld, ofRival []process.ID // The quorum of each, which begins with itself.
	answers        int
	hung           bool // The disks of the voters hang.
}

// chooseSides takes the next proposer as the rival. The two quorums share as few processes as they can.
func (d *duel) chooseSides(a conformance.Assumptions) {
	all := d.stage.world.All()
	proposers := d.stage.config.Variant.Roles.ProposersOf(all)
	d.old = d.stage.leader()
	d.rival = proposers[(slices.Index(proposers, d.old)+1)%len(proposers)]
	competes := func(p process.ID) bool { return p == d.old || p == d.rival }
	rest := slices.DeleteFunc(slices.Clone(all), competes)
	quorum := func(of process.ID) []process.ID {
		some := []process.ID{of}
		for _, p := range rest {
			if !a.Suffice(some) {
				some = append(some, p)
			}
		}
		return some
	}
	d.ofOld = quorum(d.old)
	slices.Reverse(rest)
	d.ofRival = quorum(d.rival)
}

func (d *duel) voters() []process.ID { return d.ofRival[1:] }

// allowedBy reports whether there is a rival, and the ending has only faults that the assumptions allow.
func (d *duel) allowedBy(a conformance.Assumptions) bool {
	switch {
	case d.rival == d.old:
		return false
	case d.then == dies:
		return a.Spares(d.rival)
	default:
		return a.Recovers && (a.Crashes < 0 || a.Crashes >= len(d.voters()))
	}
}

func (d *duel) begin() {
	s := d.stage
	d.hung = d.then == forgets
	s.onDisk = func(p process.ID) (hangs bool) { return d.hung && slices.Contains(d.voters(), p) }
	s.onMessage = d.count
	s.leading[d.old], s.leading[d.rival] = true, true
	s.connectOnly(d.ofRival)
	s.broadcast(d.rival, func() {})
	s.world.At(aloneFor, func() { s.onMessage = nil })
	s.world.At(4*aloneFor, d.heal)
}

// count interrupts the takeover right after the awaited answer has arrived.
func (d *duel) count(from, to process.ID) {
	if to != d.rival || !slices.Contains(d.voters(), from) {
		return
	}
	d.answers++
	if d.answers == d.answer {
		d.stage.world.At(quickLinks()+time.Nanosecond, d.interrupt)
	}
}

// interrupt gives the old leader its quorum back. A rival that lives gets its own once more afterwards.
func (d *duel) interrupt() {
	s := d.stage
	s.connectOnly(d.ofOld)
	if d.then == dies {
		s.world.Crash(d.rival)
		return
	}
	d.restartVoters()
	s.broadcast(d.old, func() {})
	s.world.At(aloneFor, func() { s.connectOnly(d.ofRival) })
}

func (d *duel) restartVoters() {
	d.hung = false
	for _, p := range d.voters() {
		d.stage.world.Crash(p)
		d.stage.world.Start(p)
	}
}

// heal ends all faults but the death of the rival.
func (d *duel) heal() {
	d.stage.connectOnly(d.stage.world.All())
	clear(d.stage.leading)
	if d.hung {
		d.restartVoters()
	}
}

// connectOnly mends the links among some processes, and breaks all others.
func (s *stage) connectOnly(some []process.ID) {
	for _, p := range s.world.All() {
		for _, q := range s.world.All() {
			connected := p == q || slices.Contains(some, p) && slices.Contains(some, q)
			s.world.Cut(p, q, !connected)
		}
	}
}

// overruled is an election whose process leads while stage.leading says so.
type overruled struct {
	regular leader.Leader
	self    process.ID
	leading map[process.ID]bool
}

func (o overruled) Leader() (process.ID, bool) {
	if o.leading[o.self] {
		return o.self, true
	}
	return o.regular.Leader()
}
