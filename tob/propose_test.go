package tob_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/omega"
	"paxon/register"
	"paxon/tob"
)

// A leader opens as many instances as the window allows. Messages that wait meanwhile go into one batch.
func TestWindowAndBatching(t *testing.T) {
	e := newEnd(t)
	e.lead(1)
	var outcomes []*tob.Outcome
	for _, p := range []string{"a", "b", "c", "d"} {
		outcomes = append(outcomes, e.broadcast(p)...)
	}
	first, second := e.consensus.proposals[0], e.consensus.proposals[1]
	require.Equal(t, []string{"L1 in 1.p1.1: [a]", "L2 in 1.p1.1: [b]"}, e.consensus.take())

	e.decide(second)
	require.Empty(t, e.delivered, "instance 1 is open")
	require.Empty(t, e.consensus.take())
	e.decide(first)
	require.Equal(t, []string{"1/0 a", "2/0 b"}, e.delivered)
	require.EqualValues(t, 3, e.consensus.settled)
	require.Equal(t, []string{"L3 in 1.p1.1: [c d]"}, e.consensus.take())
	require.Equal(t, delivered(2, 0), *outcomes[1])
	require.Equal(t, tob.Outcome{}, *outcomes[2])
}

func TestBatchesAreLimited(t *testing.T) {
	e := newEnd(t, func(l *tob.Limits) { l.Batch = len(batch(tob.Client{}, 1, "a")) * 2 })
	e.lead(1)
	e.broadcast("a", "b", "c")
	require.Equal(t, []string{"L1 in 1.p1.1: [a b]", "L2 in 1.p1.1: [c]"}, e.consensus.take())
}

// While few instances are open, batches are short.
func TestFirstBatchesAreShort(t *testing.T) {
	const large = 1 << 17
	e := newEnd(t, func(l *tob.Limits) {
		l.Payload, l.Pending, l.PendingBytes, l.Batch, l.Window = large, 100, 100*large, 1<<20, 8
	})
	e.lead(1)
	e.broadcast(slices.Repeat([]string{strings.Repeat("a", large-100)}, 40)...)
	var messages []int
	for _, p := range e.consensus.proposals {
		messages = append(messages, len(slices.Collect(tob.Unpack(p.value))))
	}
	few := tob.ShortBatch / large
	require.Equal(t, []int{few, few, 8, 8, 8, 8, 4}, messages)
}

// Trap 4: a new leader fills every instance that is known to have begun, as far as its window goes.
func TestHolesAreFilled(t *testing.T) {
	e := newEnd(t)
	e.consensus.highest = 3
	e.Launch()
	require.Empty(t, e.consensus.take(), "it does not lead")
	e.lead(1)
	first, second := e.consensus.proposals[0], e.consensus.proposals[1]
	require.Equal(t, register.Value{0xc0}, first.value, "⊥ cannot be written")
	require.Equal(t, []string{"L1 in 1.p1.1: []", "L2 in 1.p1.1: []"}, e.consensus.take())
	e.broadcast("a")
	require.Empty(t, e.consensus.take(), "the window is full")

	second.done(batch(stranger(0), 1, "locked"), true, register.Round{})
	e.decide(first)
	require.Equal(t, []string{"2/0 locked"}, e.delivered)
	require.Equal(t, []string{"L3 in 1.p1.1: []", "L4 in 1.p1.1: [a]"}, e.consensus.take())
}

func TestHolesThatOthersKnowOfAreFilled(t *testing.T) {
	e := newEnd(t)
	e.lead(1)
	e.Heard(3, omega.Progress{Next: 1, Highest: 1})
	e.Launch()
	require.Equal(t, []string{"L1 in 1.p1.1: []"}, e.consensus.take())
}

func TestNoHoleIsFilledThatIsDecided(t *testing.T) {
	e := newEnd(t)
	e.learnLater(2, batch(stranger(0), 1, "b"))
	e.lead(1)
	require.Equal(t, []string{"L1 in 2.p1.1: []"}, e.consensus.take())
}

// learnLater makes this process decide an instance that it cannot deliver yet, as a leader.
func (e *end) learnLater(l register.Instance, value register.Value) {
	e.lead(1)
	e.consensus.highest = l
	e.Launch()
	for _, p := range e.consensus.proposals {
		if p.instance == l {
			p.done(value, true, register.Round{})
		}
	}
	e.lead(3)
	e.consensus.take()
	e.sent()
}

// A decision by reference may never find its value: the leader does not rely on it.
func TestHolesWhoseValueIsUnknownAreFilled(t *testing.T) {
	e := newEnd(t)
	e.Receive(2, tob.Decision{Instance: 1, Round: register.Round{Number: 3, Process: 2}})
	e.lead(1)
	require.Equal(t, []string{"L1 in 1.p1.1: []"}, e.consensus.take())
}

// An abort tells which round won: the next attempt goes past it.
func TestAbortJumpsPastTheRoundThatWon(t *testing.T) {
	e := newEnd(t)
	e.lead(1)
	e.broadcast("a")
	p := e.consensus.last()
	e.consensus.take()
	p.done(nil, false, register.Round{Number: 7, Process: 3})
	p = e.consensus.last()
	require.Equal(t, []string{"L1 in 8.p1.1: [a]"}, e.consensus.take())
	p.done(nil, false, register.Round{Number: 8, Process: 3})
	p = e.consensus.last()
	require.Equal(t, []string{"L1 in 9.p1.1: [a]"}, e.consensus.take())
	p.done(nil, false, register.Round{Number: 2, Process: 3})
	require.Equal(t, []string{"L1 in 10.p1.1: [a]"}, e.consensus.take(), "a round is for one propose")
}

func TestAbortOfWhoLeadsNoMore(t *testing.T) {
	e := newEnd(t)
	e.lead(1)
	e.broadcast("a")
	p := e.consensus.last()
	e.consensus.take()
	e.leader = 3
	p.done(nil, false, register.Round{Number: 7, Process: 3})
	require.Empty(t, e.consensus.take())
	e.Launch()
	require.Equal(t, []string{"p3 FORWARD[a]"}, e.sent())
}

// An abort may come when the leader has changed and changed back within one iteration of the event loop.
func TestAbandonedProposalsAreSentAgain(t *testing.T) {
	e := newEnd(t)
	e.lead(1)
	e.broadcast("a")
	p := e.consensus.last()
	e.consensus.take()
	e.leader = 3
	p.done(nil, false, register.Round{Number: 7, Process: 3})
	e.leader = 1
	e.Launch()
	require.Equal(t, []string{"L1 in 2.p1.1: []", "L2 in 1.p1.1: [a]"}, e.consensus.take())
}

// A process that no longer leads ends its proposals. When it leads again, it uses new rounds.
func TestLosingTheLeadStopsProposals(t *testing.T) {
	e := newEnd(t)
	e.lead(1)
	e.broadcast("a")
	e.broadcast("b")
	first, second := e.consensus.proposals[0], e.consensus.proposals[1]
	e.lead(3)
	require.True(t, first.cancelled)
	require.True(t, second.cancelled)
	require.Equal(t, []string{"p3 FORWARD[a b]"}, e.sent())
	e.consensus.take()

	first.done(first.value, true, register.Round{})
	second.done(nil, false, register.Round{Number: 9})
	e.Launch()
	require.Empty(t, e.delivered, "an outcome of a cancelled propose counted")
	require.Empty(t, e.consensus.take())
	e.lead(1)
	require.Equal(t, []string{"L1 in 2.p1.1: []", "L2 in 2.p1.1: []"}, e.consensus.take())
}

func TestStayingTheLeaderStopsNothing(t *testing.T) {
	e := newEnd(t)
	e.lead(1)
	e.broadcast("a")
	e.Launch()
	require.False(t, e.consensus.last().cancelled)
	require.Len(t, e.consensus.take(), 1)
}

// A leader whose value did not win proposes it again, in another instance.
func TestTO1WhatDidNotWinIsProposedAgain(t *testing.T) {
	e := newEnd(t)
	e.lead(1)
	o := e.broadcast("a")
	p := e.consensus.last()
	e.consensus.take()
	p.done(batch(stranger(0), 1, "locked"), true, register.Round{})
	e.Launch()
	require.Equal(t, []string{"1/0 locked"}, e.delivered)
	p = e.consensus.last()
	require.Equal(t, []string{"L2 in 1.p1.1: [a]"}, e.consensus.take())
	e.decide(p)
	require.Equal(t, delivered(2, 0), *o[0])
}

// Deciding in an instance that was delivered meanwhile changes nothing.
func TestLateOutcomesAreIgnored(t *testing.T) {
	e := newEnd(t)
	e.lead(1)
	e.broadcast("a")
	p := e.consensus.last()
	e.consensus.take()
	e.learn(1, batch(e.own(), 1, "a"))
	e.sent()
	p.done(p.value, true, register.Round{})
	p.done(nil, false, register.Round{})
	e.Launch()
	require.Empty(t, e.sent())
	require.Empty(t, e.consensus.take())
	require.Equal(t, []string{"1/0 a"}, e.delivered)
}

// p2 has delivered the instance, or has not been heard. p3 has told that it lacks the instance.
func TestAValueGoesThroughAPipeOnlyToThoseThatMayLackIt(t *testing.T) {
	const long = 64 << 10
	for name, row := range map[string]struct {
		p2Next    uint64 // 0 for no heartbeat.
		found     int    // The bytes of a message of another proposer. With 0 the own value is decided.
		receivers []string
	}{
		"long, and p2 is unheard":  {0, long, []string{"p3"}},
		"short, and p2 is unheard": {0, 1, []string{"p2", "p3"}},
		"short, and p2 has it":     {2, 1, []string{"p3"}},
		"long, and p2 lacks it":    {1, long, []string{"p2", "p3"}},
		"own, and p2 is unheard":   {0, 0, []string{"p2", "p3"}},
	} {
		t.Run(name, func(t *testing.T) {
			e := newPiped(t, 0)
			e.SendValues = true
			e.lead(1)
			e.heard(3, 1)
			if row.p2Next > 0 {
				e.heard(2, row.p2Next)
			}
			e.broadcast("a")
			proposed := e.consensus.last()
			if row.found > 0 {
				proposed.value = batch(stranger(0), 1, strings.Repeat("b", row.found))
			}
			e.decide(proposed)
			var receivers []string
			for _, sent := range e.out() {
				if to, _, decision := strings.Cut(sent, " DECISION"); decision {
					receivers = append(receivers, to)
				}
			}
			require.Equal(t, row.receivers, receivers)
		})
	}
}
