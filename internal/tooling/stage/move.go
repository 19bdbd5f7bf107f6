package stage

import (
	"fmt"

	"paxon/process"
	"paxon/register"
)

// Bounds of a move.
const (
	mostMoveEvents = 256
	drawnValues    = 3 // So few that values repeat. A probe has one more.
	mostPatience   = 2
)

// move is a stretch of a run in which only the processes of a group hear each other. All other messages stay
// behind. A move may end after any event, so it assumes no number of phases or hops.
type move struct {
	// The move begins with these.
	restart  set
	pause    int        // So many timers fire, or slow Puts end.
	resume   bool       // The group's messages that stayed behind go on.
	proposer process.ID // 0 for none.
	value    int
	overtake bool // The proposer's round is above all others.

	// These hold throughout.
	group    set
	trusted  bool       // All but the proposer are suspected. Otherwise all but the group are.
	slow     process.ID // Its Puts end only when time passes; 0 for none.
	patience int        // If the proposer is stuck, time passes until it sends again: so often.
	order    uint64     // The seed of the order of messages. With 0 they keep their order.
	events   int        // The move ends after so many, at the latest.

	// A process asks anew when it sends several messages at once. A process of lateTo then gets the messages
	// again that lateFrom sent it in earlier moves. It may take them for answers.
	lateFrom, lateTo set
	lateUnheard      bool // It also gets those that stayed behind.
}

func (m move) proposal() register.Value { return fmt.Appendf(nil, "v%d", m.value) }

func (m move) carries(x *message) bool { return m.group.has(x.from) && m.group.has(x.to) }

// anyMove draws the next move of a branch.
func (t *tree) anyMove(b *branch) move {
	const resumeOneIn = 3
	everyone := setOf(t.processes...)
	m := move{
		group: t.anyGroup(b), value: 1 + t.random.IntN(drawnValues), overtake: t.happens(mostly),
		resume: t.random.IntN(resumeOneIn) == 0, events: mostMoveEvents, order: t.random.Uint64(),
	}
	if !m.resume || t.happens(evenly) {
		m.proposer, m.trusted = t.anyProposer(b, m.group), t.happens(evenly)
	}
	if t.assumptions.Recovers && t.happens(sometimes) {
		m.restart = oneOf(t.random, everyone, setOf(t.anyOf(m.group)))
	}
	if t.happens(sometimes) {
		m.slow = t.anyOf(m.group)
	}
	if t.happens(rarely) {
		m.pause = 1 + t.random.IntN(pauseEvents)
	}
	if t.happens(mostly) {
		m.patience = 1 + t.random.IntN(mostPatience)
	}
	if t.assumptions.Duplicates && t.happens(mostly) {
		m.lateFrom = oneOf(t.random, everyone, everyone, setOf(t.anyone()))
		m.lateTo = oneOf(t.random, everyone, everyone, setOf(t.anyOf(m.group)))
		m.lateUnheard = t.happens(evenly)
	}
	return m
}

// anyGroup is mostly a minimal quorum without a few of the last writers, so that values compete.
func (t *tree) anyGroup(b *branch) set {
	if t.happens(rarely) {
		return setOf(t.processes...)
	}
	few := t.random.IntN(1 + len(t.processes)/2)
	group := t.avoiding(b.writers[:min(few, len(b.writers))])
	// A part's quorum may be larger than the suite knows, or smaller by mistake.
	if other := group ^ setOf(t.anyone()); other != 0 && t.happens(sometimes) {
		return other
	}
	return group
}

// anyProposer prefers a process that has proposed before, because only that can get a late answer.
func (t *tree) anyProposer(b *branch, group set) process.ID {
	if len(b.moves) > 0 && t.happens(evenly) {
		if p := oneOf(t.random, b.moves...).proposer; group.has(p) {
			return p
		}
	}
	return t.anyOf(group)
}

// fewEvents is the length of a move that is cut short. Designs differ in how many events a phase takes.
func (t *tree) fewEvents() int { return 1 + t.random.IntN(oneOf(t.random, 4, 8, 16, 32, 64)) }

// probe draws the move after a decision. A quorum proposes a new value, and hears nothing of the others. It
// is mostly the quorum that stored least recently, which is the likeliest to lack the decision.
func (t *tree) probe(b *branch) move {
	m := move{
		group: t.avoiding(b.writers), value: drawnValues + 1, overtake: true, trusted: t.happens(evenly),
		patience: mostPatience, events: mostMoveEvents, order: t.random.Uint64(),
	}
	if t.happens(sometimes) {
		m.group = setOf(t.anyAudience()...)
	}
	m.proposer = t.anyOf(m.group)
	if t.assumptions.Recovers && t.happens(evenly) {
		m.restart = m.group
	}
	return m
}

// simpler lists the moves that have one fault or one process less.
func (m move) simpler() (all []move) {
	try := func(change func(*move)) {
		other := m
		change(&other)
		if other != m {
			all = append(all, other)
		}
	}
	try(func(m *move) { m.events = mostMoveEvents })
	try(func(m *move) { m.lateFrom, m.lateTo, m.events = 0, 0, mostMoveEvents })
	try(func(m *move) { m.lateFrom, m.lateTo = 0, 0 })
	try(func(m *move) { m.order = 0 })
	try(func(m *move) { m.restart = 0 })
	try(func(m *move) { m.slow = 0 })
	try(func(m *move) { m.pause = 0 })
	try(func(m *move) { m.patience = 0 })
	try(func(m *move) { m.resume = false })
	try(func(m *move) { m.trusted = false })
	try(func(m *move) { m.lateUnheard = false })
	for _, p := range (m.group | m.restart | m.lateFrom | m.lateTo).list() {
		try(func(m *move) { m.group &^= setOf(p) })
		try(func(m *move) { m.restart &^= setOf(p) })
		try(func(m *move) { m.lateFrom &^= setOf(p) })
		try(func(m *move) { m.lateTo &^= setOf(p) })
	}
	return all
}
