package sim

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"paxon/consensus"
	"paxon/leader"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// Level is how much of a composition runs in a Session.
type Level string

// The levels. The first two have no heartbeats and no elections.
const (
	LevelRegister  Level = "register"  // The caller reads and writes.
	LevelConsensus Level = "consensus" // The caller proposes.
	LevelLeader    Level = "leader"    // Processes elect a leader, and broadcast nothing.
	LevelAll       Level = "all"       // The caller broadcasts.
)

// Levels lists the levels, the lowest first.
func Levels() []Level { return []Level{LevelRegister, LevelConsensus, LevelLeader, LevelAll} }

// Rig is the actors of a Session as their caller sees them. Each level is one. A conformance suite can be
// another, with its own checks. Only the function that Prepare returns may change the run.
type Rig interface {
	// Calls lists the operations that can be called.
	Calls() []Call
	// Prepare checks an ActCall, ActBroadcast or ActHand at a process that is up. The function carries it
	// out.
	Prepare(i Intervention) (do func(), err error)
	// Properties names those that must always hold, and those that must hold in the end.
	Properties() (always, eventually []string)
	// Violations lists the violations so far that the session's own monitor cannot see.
	Violations() []Violation
	// Owed lists, in a new slice, the violations that there would be if the run ended now.
	Owed() []Violation
}

// Call is an operation of a Rig, and the fields of an Intervention that it takes.
type Call struct {
	Name               string // A verb, such as "propose".
	Payload, Round, To bool
}

// At is the intervention that calls the operation at a process, without its arguments.
func (c Call) At(p process.ID) Intervention {
	if c.Name == string(ActBroadcast) {
		return Intervention{Act: ActBroadcast, Process: p}
	}
	return Intervention{Act: ActCall, Process: p, Message: c.Name}
}

// Calls lists the operations of the session's level.
func (s *Session) Calls() []Call { return s.rig.Calls() }

// Elects says whether the session's level has leader elections.
func (s *Session) Elects() bool {
	_, is := s.rig.(whole)
	return is
}

// NextRound is the number above those of all rounds so far.
func (s *Session) NextRound() uint64 {
	var highest uint64
	for n := range s.verdict.seen {
		highest = max(highest, s.verdict.seen[n].Round.Number)
	}
	return highest + 1
}

func (s *Session) rigOf(u Subject) Rig {
	if u.Rig != nil {
		return u.Rig(s.world)
	}
	v, o := s.steered(u.Variant), options(s.schedule.Limits)
	if level := s.schedule.Level; level == LevelRegister || level == LevelConsensus {
		s.player.monitor.Assume(v)
		watched := watchVariant(s.world.traceCounts(v), s.player.monitor.observe)
		r := lower{s.world, s.player.monitor, watched, o, level}
		s.world.Build = r.build
		return r
	}
	s.world.Build = s.player.monitor.Build(v, o)
	return whole{s.player, s.schedule.Level != LevelLeader}
}

// steered gives each part of a variant a clock that names its timers, and lets ActElect overrule elections.
func (s *Session) steered(v seasons.Variant) seasons.Variant {
	named := func(h seasons.Host, part string) seasons.Host {
		clock := h.Clock
		h.Clock = partClock{clock, s.agenda, part}
		if recorded := s.schedule.Level == ""; recorded { // Its parts could read the time in the run.
			h.Clock = process.KeepTime(h.Clock, clock)
		}
		return h
	}
	w := v
	w.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		return v.Registers(named(h, "register"), net, c)
	}
	w.Consensus = func(h seasons.Host, r register.Array, c register.Config) consensus.Array {
		return v.Consensus(named(h, "consensus"), r, c)
	}
	w.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
	) omega.Part {
		h.Clock = process.KeepTime(named(h, "omega").Clock, h.Clock)
		return v.Omega(h, net, c, hooks)
	}
	w.Leader = func(h seasons.Host, o omega.Part) leader.Leader {
		s.world.electsByHand = s.schedule.Level != ""
		return &election{part: v.Leader(named(h, "leader"), o), session: s, self: h.Net.Self()}
	}
	w.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		return v.Broadcast(named(h, "broadcast"), parts)
	}
	return w
}

type partClock struct {
	clock  process.Clock
	agenda *agenda
	part   string
}

func (c partClock) After(d time.Duration, fire func()) (cancel func()) {
	c.agenda.part = c.part
	cancel = c.clock.After(d, fire)
	c.agenda.part = ""
	return cancel
}

// election is a leader election that ActElect overrules.
type election struct {
	part       leader.Leader
	session    *Session
	self, last process.ID
}

func (e *election) Leader() (process.ID, bool) {
	s := e.session
	p := cmp.Or(s.elected[e.self], orZero(e.part.Leader()))
	if p != e.last && s.schedule.Level != "" {
		s.world.Trace.Event(s.world.now, TraceEvent{Event: "leader", Process: e.self, To: p})
	}
	e.last = p
	return p, p != 0
}

// whole is the rig of the levels leader and all.
type whole struct {
	player     *player
	broadcasts bool
}

func (r whole) Calls() []Call {
	if !r.broadcasts {
		return nil
	}
	return []Call{{Name: string(ActBroadcast), Payload: true}}
}

func (r whole) Prepare(i Intervention) (func(), error) {
	switch c := r.player.outsiders[i.Client]; {
	case i.Act == ActCall || !r.broadcasts:
		return nil, noSuchCall(r, i)
	case i.Act == ActHand && (c == nil || c.sequence == 0 || c.sequence != i.Sequence):
		return nil, fmt.Errorf("message %d of client %d: expected the last one that it has broadcast",
			i.Sequence, i.Client)
	}
	return func() { r.player.happen(i) }, nil
}

func noSuchCall(r Rig, i Intervention) error {
	var names []string
	for _, c := range r.Calls() {
		names = append(names, c.Name)
	}
	return fmt.Errorf("%s at this level: expected one of %v, or another level",
		cmp.Or(i.Message, string(i.Act)), names)
}

func (r whole) Properties() (always, eventually []string) {
	if !r.player.plan.relaxed.leader {
		eventually = []string{EventualLeadership}
	}
	if !r.broadcasts {
		return nil, eventually
	}
	below, _ := lower{level: LevelConsensus}.Properties()
	always = slices.Insert(below, 1, TotalOrder, Validity, ClientOrder)
	eventually = slices.Insert(eventually, 0, Termination, Agreement)
	always, eventually = r.player.plan.trust.properties(always, eventually)
	if r.player.plan.preordered {
		always = append(always, StableOrder)
	}
	if r.player.world.failsOver {
		always, eventually = append(always, FewHeartbeats), append(eventually, Quiet)
	}
	if r.player.edits != nil {
		return append(always, OneSet, Steps, Free), append(eventually, InTheEnd)
	}
	return always, eventually
}

func (whole) Violations() []Violation { return nil }

func (r whole) Owed() (owed []Violation) {
	note := func(property, format string, args ...any) {
		owed = append(owed, Violation{Property: property, Detail: fmt.Sprintf(format, args...)})
	}
	r.player.monitor.demand(note)
	r.player.monitor.demandLeader(note)
	r.player.monitor.demandCalm(note)
	return owed
}
