package caspaxostest

import (
	"fmt"
	"math/rand/v2"
	"time"

	"paxon/caspaxos"
	"paxon/conformance"
	"paxon/internal/tooling/scope"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
)

// Part is one incarnation of a process; *caspaxos.Process is one.
type Part interface {
	sim.Actor
	Change(key string, c caspaxos.Change, done func(caspaxos.Outcome)) caspaxos.Status
	Read(key string, done func(caspaxos.Outcome)) caspaxos.Status
	List(from caspaxos.Place, done func(keys []caspaxos.Listed, next caspaxos.Place, ok bool))
	Edit(e caspaxos.Edit, done func(caspaxos.Status)) caspaxos.Status
	Reconfigure(target []process.ID, done func(caspaxos.Status)) caspaxos.Status
	ReconfigureProposers(
		proposers []process.ID, at []caspaxos.Address, done func(caspaxos.Status),
	) caspaxos.Status
	Configuration() caspaxos.Configuration
	Copies() int
}

// Factory makes one incarnation of a process, again after every crash, with nothing but what it is
// given.
type Factory func(h seasons.Host, o caspaxos.Options, s caspaxos.Setting) Part

// Base gives the factory on the registers of a variant.
type Base func(v seasons.Variant) Factory

// Built is the Base of package caspaxos, and Ours its factory over registers with stable storage.
func Built(v seasons.Variant) Factory {
	return func(h seasons.Host, o caspaxos.Options, s caspaxos.Setting) Part {
		return caspaxos.Build(v, h, o, s)
	}
}

// Ours is Built over registers with stable storage.
func Ours(h seasons.Host, o caspaxos.Options, s caspaxos.Setting) Part {
	return Built(seasons.Paxos())(h, o, s)
}

// stage is one run of some processes, random or told by a script, and what was seen in it.
type stage struct {
	checked scope.Names // The properties whose checks have run.

	World  *sim.World
	Random *rand.Rand
	plan   plan
	clock  int64 // Counts calls and answers.

	tree       *tree
	ballots    ballots
	operations []*operation
	changes    []*reconfiguration
	seen       map[uint64]caspaxos.Configuration // By epoch.
	floors     map[area]uint64                   // Keys below which all records were dropped, durably.
	copies     map[process.ID]*Copies            // Of the last incarnations.
	failures   []*conformance.Failure
	puts       int  // How many there were.
	healed     bool // There are no faults any more.
	// decide decides what happens to a message to another process. If it is nil, that is drawn.
	decide func(number int, from, to process.ID, send func()) (taken bool)
	sent   int // Counts messages while decide is set.

	steady *steady // The driver of a script, nil in a random run.
	held   []*hold // What a script keeps back.
}

func newStage(f Factory, p plan, w *sim.World, random *rand.Rand, seed uint64) *stage {
	s := &stage{
		World: w, Random: random, plan: p, tree: newTree(), ballots: ballots{},
		seen: map[uint64]caspaxos.Configuration{}, floors: map[area]uint64{},
		copies: map[process.ID]*Copies{},
	}
	w.Strict = true
	w.Build = func(h *sim.Host) sim.Actor { return s.build(f, h, seed) }
	return s
}

func (s *stage) build(f Factory, h *sim.Host, seed uint64) sim.Actor {
	offer := h.Offer()
	offer.Options = seasons.DefaultOptions()
	self := offer.Net.Self()
	offer.Store = &storage{Store: offer.Store, stage: s, self: self}
	offer.Net = links{offer.Net, s}
	setting := caspaxos.Setting{
		Initial: s.plan.initial, Rand: s.plan.waits(seed, self, h.Incarnation()),
		Configured: func(c caspaxos.Configuration) {
			if _, seen := s.seen[c.Epoch]; !seen {
				s.markConfiguration(c)
			}
			s.seen[c.Epoch] = c
		},
	}
	held := WatchCopies(offer.Store)
	held.Took = func(key string, c register.Copy) {
		s.checked.Add(Ballots)
		if difference := s.ballots.took(key, c); difference != "" {
			s.fail(Ballots, "%s", difference)
		}
	}
	offer.Store, s.copies[self] = held, held
	part := f(offer, s.plan.options, setting)
	if s.World.Marks == nil {
		return part
	}
	return marked{part, s, self, held}
}

// links are those of one incarnation. They delay single messages for long, while others overtake them.
type links struct {
	process.Net[retransmit.Packet]
	stage *stage
}

func (l links) Send(to process.ID, packet retransmit.Packet) {
	s, from := l.stage, l.Self()
	send := func() { l.Net.Send(to, packet) }
	if to == from {
		send()
		return
	}
	if s.decide != nil {
		if s.sent++; s.decide(s.sent, from, to, send) {
			return
		}
	}
	switch {
	case to == s.plan.deaf && s.deafens(packet.Body):
	case s.holds(sent{from, to, packet.Body, send}):
	case s.healed || s.Random.Float64() >= s.plan.held:
		send()
	default:
		s.World.At(time.Duration(s.Random.Int64N(int64(s.plan.hold))), send)
	}
}

// deafens says whether a message to the deaf process is lost now: those that tell it of a configuration are.
func (s *stage) deafens(body process.Message) bool {
	if now := s.World.Now(); s.healed || now < s.plan.deafFrom || now >= s.plan.deafTo {
		return false
	}
	switch body.(type) {
	case caspaxos.Stale, caspaxos.Install:
		return true
	}
	return false
}

func (s *stage) fail(property, format string, args ...any) {
	s.failures = append(s.failures, &conformance.Failure{
		Property: property, Detail: fmt.Sprintf("after %v, ", s.World.Now()) + fmt.Sprintf(format, args...),
	})
}

// part is what runs as p, nil if it is down.
func (s *stage) part(p process.ID) Part {
	if h := s.World.Host(p); h.Up() {
		return h.Actor().(Part)
	}
	return nil
}

// retransmission is fast, so that runs are short.
func retransmission(l caspaxos.Limits) retransmit.Config {
	return retransmit.Config{
		Interval: 10 * time.Millisecond, MaxInterval: 80 * time.Millisecond,
		AckDelay: 3 * time.Millisecond, Burst: 8, Window: l.RetransmitWindow(),
	}
}
