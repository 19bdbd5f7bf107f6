package caspaxostest

import (
	"math/rand/v2"
	"slices"
	"time"

	"paxon/caspaxos"
	"paxon/conformance"
	"paxon/history/keys"
	"paxon/internal/tooling/strict"
	"paxon/process"
	"paxon/retransmit"
	"paxon/sim"
)

// script is a story of some processes: what their callers ask for, which messages come late, who crashes.
// Nothing else goes wrong: every other message arrives, and every Put is durable, after a millisecond.
//
// A script demands by await what its story needs. Once the story is told, everything that it held back
// arrives, all processes are up, and the run must end as a random one does.
type script struct {
	name      string
	processes int           // Of which p1, p2 and p3 are the first members.
	adjust    func(p *plan) // Changes the plan; may be nil.
	tell      func(s *stage)
}

// run tells the story, and checks what was seen.
func (r script) run(f Factory) []*conformance.Failure {
	p := quietly(r.processes, 3)
	p.options.Limits.Page = 1 // A learner pulls each key with a page of its own.
	if r.adjust != nil {
		r.adjust(&p)
	}
	p.options.Retransmit = retransmission(p.options.Limits)
	driver := &steady{disks: map[process.ID]func() time.Duration{}}
	s := newStage(f, p, sim.NewWorld(p.processes, driver), rand.New(rand.NewPCG(1, 1)), 1)
	s.steady = driver
	s.protect(func() {
		for _, p := range s.World.All() {
			s.World.Start(p)
		}
		s.follow(r.tell)
		s.heal()
		s.plan.keys = s.used()
		s.end()
		s.failures = append(s.failures, check(s.tree, s.operations, &s.checked)...)
	})
	for _, f := range s.failures {
		f.Layer, f.Replay = conformance.Script, r.name
	}
	return s.failures
}

// used is how many keys there were operations on. Scripts number their keys from 0 on.
func (s *stage) used() int {
	keys := map[string]bool{}
	for _, o := range s.operations {
		keys[o.key] = true
	}
	return len(keys)
}

// steady is the driver of a script, in which everything takes a millisecond.
type steady struct {
	strict.Timed
	disks    map[process.ID]func() time.Duration // How long a Put takes now, where it takes longer.
	survives int                                 // How many Puts and Forgets in flight a crash leaves.
}

// Message is sim.Driver.
func (*steady) Message(process.ID, process.ID, retransmit.Packet) []time.Duration {
	return []time.Duration{time.Millisecond}
}

// Disk is sim.Driver.
func (d *steady) Disk(p process.ID) time.Duration {
	if took := d.disks[p]; took != nil {
		return max(took(), time.Millisecond)
	}
	return time.Millisecond
}

// Survives is sim.Driver.
func (d *steady) Survives(_ process.ID, inFlight int) int { return min(d.survives, inFlight) }

// slowDisk makes every Put of a process take some time from now on.
func (s *stage) slowDisk(p process.ID, takes time.Duration) {
	s.steady.disks[p] = func() time.Duration { return takes }
}

// hangingDisk makes no Put of a process durable for some time. Then all are at once.
func (s *stage) hangingDisk(p process.ID, hangs time.Duration) {
	end := s.World.Now() + hangs
	s.steady.disks[p] = func() time.Duration { return end - s.World.Now() }
}

// promptDisk ends what slowDisk or hangingDisk has begun, for Puts to come.
func (s *stage) promptDisk(p process.ID) { delete(s.steady.disks, p) }

// over ends a story that cannot go on.
type over struct{}

// follow tells a story to its end, or until it cannot go on.
func (s *stage) follow(tell func(s *stage)) {
	defer func() {
		if r := recover(); r != nil && r != (over{}) {
			panic(r)
		}
	}()
	tell(s)
}

// heal ends everything that a script has made go wrong.
func (s *stage) heal() {
	clear(s.steady.disks)
	all := s.held
	s.held = nil
	for _, h := range all {
		h.release()
	}
	for _, p := range s.World.All() {
		if !s.World.Host(p).Up() {
			s.World.Start(p)
		}
	}
	s.healed = true
}

// await lets events happen until something is so. If it is not within Bound, a property does not hold, and
// the story ends.
func (s *stage) await(property string, so func() bool, expected string, args ...any) {
	if !s.within(1, so) {
		s.demand(property, false, expected, args...)
	}
}

// demand ends the story if something is not so.
func (s *stage) demand(property string, so bool, expected string, args ...any) {
	if !so {
		s.fail(property, "expected "+expected, args...)
		panic(over{})
	}
}

// pass lets some time pass.
func (s *stage) pass(d time.Duration) { s.World.Until(s.World.Now() + d) }

// restart crashes a process and starts it again.
func (s *stage) restart(p process.ID) {
	s.World.Crash(p)
	s.World.Start(p)
}

// key is what scripts change and read, unless they name another one.
const key = "k0"

// begin asks a process for an operation.
func (s *stage) begin(p process.ID, kind keys.Kind, at ...string) *operation {
	return s.call(p, &operation{key: append(at, key)[0], kind: kind})
}

// do is begin and finish.
func (s *stage) do(p process.ID, kind keys.Kind, at ...string) { s.finish(s.begin(p, kind, at...)) }

// beginLook asks a process for a read that takes no promise of the copies.
func (s *stage) beginLook(p process.ID) *operation {
	return s.call(p, &operation{key: key, kind: keys.Read, look: true})
}

func (s *stage) call(p process.ID, o *operation) *operation {
	s.demand(NonTriviality, s.operate(p, o), "%v to take %v(%q)", p, o.kind, o.key)
	return o
}

// awaitAnswer awaits that an operation is answered, and finish also demands that it is done.
func (s *stage) awaitAnswer(o *operation) {
	s.await(Progress, func() bool { return o.answer > 0 }, "%s to answer %s", o.by, o.text())
}

func (s *stage) finish(o *operation) {
	s.awaitAnswer(o)
	status := o.outcome.Status
	s.demand(NonTriviality, status == caspaxos.Done, "%s to do %s, not status %v", o.by, o.text(), status)
}

// repeat makes a process do an operation again and again, without a pause, until the story ends.
func (s *stage) repeat(p process.ID, kind keys.Kind) {
	var again func()
	again = func() {
		if !s.healed {
			s.operate(p, &operation{key: key, kind: kind, then: again})
		}
	}
	again()
}

// beginReconfigure asks a process for a change of membership.
func (s *stage) beginReconfigure(p process.ID, c *reconfiguration) *reconfiguration {
	s.demand(Membership, s.ask(p, c), "%v to take %v, not status %v", p, c, c.status)
	return c
}

// finishReconfigure awaits that a change of membership ends with a status.
func (s *stage) finishReconfigure(c *reconfiguration, status caspaxos.Status) {
	s.await(Membership, func() bool { return c.ended }, "%v to answer %v", c.by, c)
	s.demand(Membership, c.status == status, "%v to answer %v with %v, not %v", c.by, c, status, c.status)
}

// reconfigure changes the membership.
func (s *stage) reconfigure(p process.ID, c *reconfiguration) {
	s.finishReconfigure(s.beginReconfigure(p, c), caspaxos.Done)
}

// awaitEpoch awaits that a process has the configuration of an epoch, or a later one.
func (s *stage) awaitEpoch(p process.ID, epoch uint64) {
	s.await(Membership, func() bool { return s.part(p).Configuration().Epoch >= epoch },
		"%v to have the configuration of epoch %d", p, epoch)
}

// awaitCopies awaits that some processes hold so many copies each.
func (s *stage) awaitCopies(copies int, of ...process.ID) {
	s.await(Collection, func() bool {
		return !slices.ContainsFunc(of, func(p process.ID) bool { return s.part(p).Copies() != copies })
	}, "%v to hold %d copies each", of, copies)
}

// awaitCollection awaits that p1, p2 and p3 hold nothing of what was deleted. Once the membership has
// changed, they hold a copy of the configuration.
func (s *stage) awaitCollection() {
	s.awaitCopies(int(min(s.newest().Epoch-1, 1)), 1, 2, 3)
}

// awaitKept awaits that a hold has kept so many messages.
func (s *stage) awaitKept(h *hold, messages int) {
	s.await(Progress, func() bool { return len(h.kept) >= messages }, "%d messages to be sent", messages)
}
