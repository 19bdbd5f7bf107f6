package stage

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"paxon/conformance"
	"paxon/explore"
	"paxon/internal/logtail"
	"paxon/internal/tooling/scope"
	"paxon/internal/tooling/suite"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
)

// The properties that the suites check besides those of package sim.
const (
	NonTriviality = "Non-triviality"                       // With nothing in its way it commits.
	Progress      = "Progress"                             // After the faults, the highest round commits.
	AbortLegality = "Abort legality"                       // An abort names a higher round that was invoked.
	DoneOnce      = "Hygiene: done at most once"           // No operation ends twice.
	DoneLater     = "Hygiene: never synchronously"         // An operation ends after its call has returned.
	DoneUp        = "Hygiene: nothing after a crash"       // No operation of an earlier incarnation ends.
	DoneWanted    = "Hygiene: nothing after Cancel"        // No cancelled operation ends.
	Constructor   = "Hygiene: a constructor sends nothing" // The process cannot take an answer yet.
	Deterministic = suite.Deterministic                    // The same choices give the same events.
	Duplicates    = "Hygiene: duplicates harmless"         // All holds if each message arrives twice.
	NoPanic       = sim.NoPanic                            // For any messages in any order.
)

// Part is the array under test, as other processes reach it.
type Part interface {
	Receive(from process.ID, m register.Message) (accepted bool)
	Restarted(p process.ID)
}

// Subject is a kind of part under test.
type Subject struct {
	// Build makes the array of one incarnation of a process, watched by the monitor. Its host is shared
	// with the parts of Assumptions.Within.
	Build func(m *sim.Monitor, h seasons.Host, net retransmit.Net[register.Message],
		c register.Config) Part
	// Attempt begins the operations of round k in an instance that decide v, or the value found there.
	Attempt func(s *Stage, p process.ID, l register.Instance, k register.Round,
		v register.Value) *Attempt
	// Other, if not nil, begins another operation of a round.
	Other func(s *Stage, p process.ID, l register.Instance, k register.Round, v register.Value)
	// Cancel ends the operation in flight in an instance.
	Cancel func(part Part, l register.Instance)
	// Inspect, if not nil, is called after every event, and may Fail.
	Inspect func(s *Stage)
	// Model, if not nil, is the model of the part whose states are all visited, within bounds.
	Model func(v seasons.Variant, b explore.Bounds) explore.Model
	// Scripts are scenarios of this kind of part.
	Scripts []Script
	// Instances is the number of instances that are used, from 1 on.
	Instances int
	// Branches is the number of runs of the layer Branches, unless the assumptions have a number of seeds.
	// It is 20,000 if zero.
	Branches int
}

// Stage is one run.
type Stage struct {
	checked, sent scope.Names // The stage's own checks that have run, and the types of message.

	World   *sim.World
	Monitor *sim.Monitor

	subject     Subject
	assumptions conformance.Assumptions

	parts     []*member // By ID − 1.
	messages  []*message
	calls     map[place]*Call
	numbers   []uint64 // By ID − 1: of the last round of the incarnation.
	highest   uint64   // Of all numbers.
	invoked   map[register.Instance]map[register.Round]bool
	values    int
	decisions []Decision
	tried     map[occasion]bool
	crashed   map[process.ID]bool
	cut       map[[2]process.ID]bool
	audience  []process.ID  // Of the present episode; nil outside one.
	horizon   time.Duration // No event of the storage happens after it; 0 for none.
	received  uint64        // Messages.
	found     []int         // Of arrivable.
	busy      []bool        // In arrivable, by the numbers of links.
	doubling  bool          // Run delivers every message twice.
	holding   bool          // See holdTurns.
	repeating bool          // See proposal.
	logging   bool
	log       strings.Builder
	steps     []string // The story of a branch that has failed.

	property, detail string
	stack            string // Of a panic.
}

// member is one incarnation of a process. It is the sim.Actor.
type member struct {
	net  *net
	part Part
	own  *seasons.Owned
	// known are the incarnations heard of, by ID − 1.
	known []process.Incarnation
	// The instances below floor are forgotten, and those below next are settled.
	floor, next register.Instance
	// turnHeld says that the process has had an input since its last Turn.
	turnHeld bool
}

func (*member) Start()                                {}
func (*member) Receive(process.ID, retransmit.Packet) {}

func (m *member) receive(from process.ID, body process.Message) (accepted bool) {
	if of, is := body.(register.Message); is {
		return m.part.Receive(from, of)
	}
	return m.own.Receive(from, body)
}

func (m *member) restarted(p process.ID) {
	m.part.Restarted(p)
	m.own.Restarted(p)
}

// chooser makes the choices of the storage. It is most of a sim.Driver.
type chooser interface {
	Disk(p process.ID) time.Duration
	Survives(p process.ID, underWay int) int
}

// driver completes a chooser. No packet is ever sent through it, because the stage has its own links.
type driver struct{ chooser }

func (driver) Message(process.ID, process.ID, retransmit.Packet) []time.Duration { return nil }

// place is a process and an instance, where at most one operation is in flight.
type place struct {
	process  process.ID
	instance register.Instance
}

// occasion is a place in one incarnation.
type occasion struct {
	place
	incarnation process.Incarnation
}

// newStage makes a stage with all processes started, with a log or without. The seed is that of Host.Rand.
func newStage(
	subject Subject, a conformance.Assumptions, choose chooser, seed uint64, logging bool,
) *Stage {
	s := &Stage{
		subject: subject, assumptions: a, logging: logging,
		World: sim.NewWorld(a.Processes, driver{choose}),
		parts: make([]*member, a.Processes), numbers: make([]uint64, a.Processes),
		busy:  make([]bool, a.Processes*a.Processes),
		calls: map[place]*Call{}, crashed: map[process.ID]bool{}, cut: map[[2]process.ID]bool{},
		tried:   map[occasion]bool{},
		invoked: map[register.Instance]map[register.Round]bool{},
	}
	s.Monitor = sim.NewMonitor(s.World)
	s.Monitor.Assume(variant(a))
	s.World.Strict = true
	s.World.Volatile = a.Storage != conformance.Stable
	if a.Disks > 0 {
		s.World.Disks = sim.NewDisks(s.World, a.Disks, func(int) time.Duration {
			return choose.Disk(0)
		})
	}
	s.World.Build, s.World.Seed = s.build, seed
	s.protect(func() {
		for _, p := range s.World.All() {
			s.start(p)
		}
	})
	return s
}

// build is World.Build.
func (s *Stage) build(h *sim.Host) sim.Actor {
	p := h.Net().Self()
	all := s.World.All()
	m := &member{net: newNet(s, h), known: make([]process.Incarnation, len(all))}
	earlier := s.parts[p-1]
	s.parts[p-1] = m
	m.net.constructing = true
	v, offer := variant(s.assumptions), h.Offer()
	offer.Options, offer.Witness = seasons.DefaultOptions(), s.Monitor.WatchFacts(p)
	offer.Options.Limits.Window = uint64(s.window())
	offer.Suspects = func(q process.ID) bool { return s.suspects(p, q) }
	if s.logging {
		offer.Log = s.amongEvents(p, offer.Log)
	}
	if s.assumptions.Within != nil {
		offer = v.Needs(offer)
	}
	m.own = v.BuildOwn(offer, ownNet{m.net})
	m.part = s.subject.Build(s.Monitor, offer, m.net, v.RegisterConfig(all, offer.Options.Limits))
	m.net.constructing = false
	m.retrieve(earlier)
	return m
}

// start starts a process. It announces the restart to the others, and earlier restarts of the others to it.
func (s *Stage) start(p process.ID) {
	s.logf("start %v", p)
	s.numbers[p-1] = 0
	s.World.Start(p)
	for _, q := range s.World.All() {
		if q != p && s.World.Host(p).Incarnation() > 1 {
			s.announce(p, q)
		}
		if q != p && s.IsUp(q) && s.World.Host(q).Incarnation() > 1 {
			s.announce(q, p)
		}
	}
}

func (s *Stage) announce(p, to process.ID) {
	s.messages = append(s.messages, &message{
		from: p, to: to, incarnation: s.World.Host(p).Incarnation(), owed: true,
	})
}

// IsUp reports whether a process is up.
func (s *Stage) IsUp(p process.ID) bool { return s.World.Host(p).Up() }

// Part is the part of a process that is up.
func (s *Stage) Part(p process.ID) Part { return s.parts[p-1].part }

// up lists the processes that are up.
func (s *Stage) up() []process.ID {
	return slices.DeleteFunc(slices.Clone(s.World.All()), func(p process.ID) bool { return !s.IsUp(p) })
}

// mayCrash reports whether the assumptions allow a process to crash now.
func (s *Stage) mayCrash(p process.ID) bool {
	a := s.assumptions
	return s.IsUp(p) && (a.Crashes < 0 || s.crashed[p] || len(s.crashed) < a.Crashes) &&
		(a.Recovers || a.Enough == nil || a.Suffice(without(s.up(), p)))
}

// without is a list of processes without one of them.
func without(some []process.ID, p process.ID) []process.ID {
	return slices.DeleteFunc(slices.Clone(some), func(q process.ID) bool { return q == p })
}

// mayRecover reports whether the assumptions allow a process to start again.
func (s *Stage) mayRecover(p process.ID) bool { return !s.IsUp(p) && s.assumptions.Recovers }

// crash ends a process, whose messages to itself are lost and whose others are not sent again.
func (s *Stage) crash(p process.ID) {
	s.logf("crash %v", p)
	s.crashed[p] = true
	s.World.Crash(p)
	kept := s.messages[:0]
	for _, m := range s.messages {
		switch {
		case m.from == p && (m.to == p || m.body == nil):
			continue
		case m.from == p:
			m.owed = false
		}
		kept = append(kept, m)
	}
	s.messages = kept
	for at := range s.calls {
		if at.process == p {
			s.calls[at].why = DoneUp
			delete(s.calls, at)
		}
	}
}

// NextRound is a new round of a process. Its number is the last one of the process plus by.
func (s *Stage) NextRound(p process.ID, by uint64) register.Round {
	s.numbers[p-1] += by
	s.highest = max(s.highest, s.numbers[p-1])
	return register.Round{
		Number: s.numbers[p-1], Process: p, Incarnation: s.World.Host(p).Incarnation(),
	}
}

// highestRound is a new round of a process above all others.
func (s *Stage) highestRound(p process.ID) register.Round {
	return s.NextRound(p, max(s.highest, s.Monitor.HighestReadAll().Number)+1-s.numbers[p-1])
}

// value is a value that no operation had before.
func (s *Stage) value() register.Value {
	s.values++
	return fmt.Appendf(nil, "v%d", s.values)
}

// Fail notes that a property does not hold. The first failure counts.
func (s *Stage) Fail(property, format string, args ...any) {
	if !s.violated() {
		s.property, s.detail = property, fmt.Sprintf(format, args...)
	}
}

// violated reports whether a property was violated, one of the monitor's or another.
func (s *Stage) violated() bool {
	if v := s.Monitor.Violation(); v != nil && s.property == "" {
		s.property, s.detail = v.Property, v.Detail
	}
	return s.property != ""
}

// failed inspects the part, and reports whether a property was violated.
func (s *Stage) failed() bool {
	if !s.violated() && s.subject.Inspect != nil {
		s.subject.Inspect(s)
	}
	return s.violated()
}

// amongEvents returns a Host.Log that also writes each line among the events of the stage.
func (s *Stage) amongEvents(p process.ID, log func(string, ...any)) func(string, ...any) {
	return func(format string, args ...any) {
		log(format, args...)
		s.logf("log %v at %v: %s", p, s.World.Now(), logtail.Line(format, args...))
	}
}

// unlogged lists the events without the lines of amongEvents. Those change no run, and may have a pointer.
func (s *Stage) unlogged() []string {
	events := strings.Split(s.log.String(), "\n")
	return slices.DeleteFunc(events, func(event string) bool { return strings.HasPrefix(event, "log ") })
}

func (s *Stage) logf(format string, args ...any) {
	if s.logging {
		fmt.Fprintf(&s.log, format+"\n", args...)
	}
}

// suspects is Host.Suspects at p. A part that changes its round on a suspicion would seldom do so in an
// episode, if only crashes and cuts counted.
func (s *Stage) suspects(p, q process.ID) bool {
	unreached := s.audience != nil && q != p && !slices.Contains(s.audience, q)
	return !s.IsUp(q) || s.isCut(q, p) || unreached
}
