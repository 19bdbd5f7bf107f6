package changes

import (
	"fmt"
	"slices"
	"time"

	"paxon/caspaxos"
	"paxon/caspaxos/caspaxostest"
	"paxon/history/keys"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
)

// The facts of a trace, in words.
func init() {
	seasons.Show([]process.Wording{
		{Names: "asked", Label: "{in}: {commands}", Says: "is asked to {in} {commands}"},
		{Names: "asked", Label: "{in}", Says: "is asked to {in}"},
		{Names: "answers", Label: "answers: {commands}", Says: "answers {commands}"},
		{Names: "answers", Label: "answers nothing", Says: "answers nothing"},
		{Names: "abandons", Label: "gives up", Says: "gives up its call to {in}"},
		{Names: "uncollected", Label: "no collection", Says: "begins no new collection"},
		{Names: "buried", Label: "at all copies", Says: "knows that all copies have accepted"},
		{Names: "fetches", Label: "fetches: {commands}", Says: "fetches {commands}"},
		{Names: "grown", Label: "grown", Says: "has added all processes"},
	})
}

// actor is one incarnation of a process.
type actor struct {
	caspaxostest.Part                    // It may be broken.
	core              *caspaxos.CASPaxos // The sound code inside.
	rig               *rig
	self              process.ID
	clock             *clock
	inboxes           map[sender]*inbox
	sent              int               // Counts its messages.
	standing          caspaxos.Standing // As it was put last.
	invoked           *sim.Observation  // A read or write before its first message, which tells its key.
	prepared          register.Round    // Of its last prepare of the key.
	open              *call             // Its call without an answer, or nil.
	fetching          bool              // It is taking a page with the states of another process.
	burying           bool              // Its collection has sent no ADVANCE yet.
}

func options() caspaxos.Options {
	limits := caspaxos.DefaultLimits()
	limits.Collect = 2 * periodic // A tick comes after half of that at least.
	limits.Fill = 0               // An acceptor keeps its holes, so that a student sees them.
	return caspaxos.Options{Limits: limits, Retransmit: retransmit.Config{
		Interval: 10 * time.Millisecond, MaxInterval: 80 * time.Millisecond, AckDelay: 3 * time.Millisecond,
		Burst: 8, Window: limits.RetransmitWindow(),
	}}
}

func (r *rig) build(host *sim.Host) sim.Actor {
	h := host.Offer()
	a := &actor{rig: r, self: h.Net.Self(), clock: newClock(h.Clock), inboxes: map[sender]*inbox{}}
	a.standing = storedBy(host).standing
	h.Net, h.Store, h.Clock = net{h.Net, a.show}, store{h.Store, a.put}, a.clock
	h.Ordered, h.Options = nil, seasons.DefaultOptions()
	setting := caspaxos.Setting{Initial: caspaxos.Initial(r.founders), Rand: h.Rand}
	a.Part = r.over(a.base)(h, options(), setting)
	return a
}

// base builds the sound code on registers whose reads and writes the trace shows.
func (a *actor) base(v seasons.Variant) caspaxostest.Factory {
	registers := v.Registers
	v.Registers = func(h seasons.Host, n retransmit.Net[register.Message], c register.Config) register.Array {
		return sim.WatchRegisters(registers(h, n, c), a.self, a.observe)
	}
	return func(h seasons.Host, o caspaxos.Options, s caspaxos.Setting) caspaxostest.Part {
		built := caspaxos.Build(v, h, o, s)
		a.core = built.CASPaxos
		return built
	}
}

// change carries out a call of the key.
func (a *actor) change(kind keys.Kind, payload string) {
	c := a.rig.calls.begin(a.self, kind, payload)
	a.open = c
	a.see(caspaxostest.Sight{Kind: caspaxostest.Called, Call: c.Call})
	if hasPayload(kind) {
		a.note("asked(%v,%q)", kind, payload)
	} else {
		a.note("asked(%v)", kind)
	}
	deletes := func(s caspaxostest.Sight) {
		c.deleted = append(c.deleted, wayOf(s.Value))
		a.see(s)
	}
	done := func(o caspaxos.Outcome) { a.answer(c, o) }
	a.rig.world.Call(a.self, func() {
		status := a.Change(key, c.Change(deletes), done)
		if status != caspaxos.Pending {
			done(caspaxos.Outcome{Status: status})
		}
	})
}

// answer takes the outcome of a call. A broken part may give a second one, which does not count.
func (a *actor) answer(c *call, o caspaxos.Outcome) {
	if a.open != c {
		return
	}
	a.open = nil
	sight := caspaxostest.AnsweredBy(c.Call, o)
	if o.Status != caspaxos.Done {
		a.note("abandons(%v)", c.Kind)
		a.see(sight)
		return
	}
	a.rig.calls.end(c, sight)
	a.rig.rule = c.ruleOfAnswer(a.rig.rule)
	if c.exists {
		a.note("answers(%v,%q)", c.Kind, a.rig.calls.letters(c.way))
	} else {
		a.note("answers(%v)", c.Kind)
	}
	a.see(sight)
}

// mostTicks are enough for a collector to take a tombstone that another process has written. One tick is
// enough for its own.
const mostTicks = 6

// collect lets the collector tick until it sends something.
func (a *actor) collect() {
	a.note("asked(%s)", collect)
	a.rig.rule, a.burying = "", true
	before := a.sent
	for range mostTicks {
		a.rig.world.Call(a.self, a.clock.tick)
		if a.sent > before {
			return
		}
	}
	a.note("uncollected()")
}

// noteBurial takes an ADVANCE. At the first of a collection, it notes whether all copies have the tombstone.
// A broken collector may go on without that.
func (a *actor) noteBurial() {
	if !a.burying {
		return
	}
	a.burying = false
	configuration := a.Configuration()
	for _, p := range configuration.Acceptors() {
		held := storedBy(a.rig.world.Host(p)).copy.Value
		if !slices.Equal(a.rig.calls.tokens(held), []string{tombstone}) {
			return
		}
	}
	a.note("buried()")
}

// grow makes all processes members.
func (a *actor) grow() {
	a.note("asked(%s)", grow)
	a.rig.rule = ""
	done := func(status caspaxos.Status) {
		if status == caspaxos.Done {
			a.note("grown()")
		} else {
			a.note("abandons(%s)", grow)
		}
	}
	a.rig.world.Call(a.self, func() {
		status := a.Reconfigure(a.rig.world.All(), done)
		if status != caspaxos.Pending {
			done(status)
		}
	})
}

func (a *actor) see(s caspaxostest.Sight) { a.rig.verdicts.see(a.self, s) }

// note writes a fact into the trace.
func (a *actor) note(format string, args ...any) {
	a.trace(sim.TraceEvent{Event: "fact", Text: fmt.Sprintf(format, args...)})
}

func (a *actor) trace(e sim.TraceEvent) {
	e.Process = a.self
	a.rig.world.Trace.Event(a.rig.world.Now(), e)
}
