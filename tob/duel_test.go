package tob_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/register"
	"paxon/tob"
)

// backoff notes the pauses of a leader.
type backoff struct {
	pauses []int
	resume func()
}

func newDuelling(t *testing.T) (*end, *backoff) {
	t.Helper()
	b := &backoff{}
	e := newEnd(t).rebuild(func(p *tob.Parts) {
		p.Backoff = func(pauses int, resume func()) { b.pauses, b.resume = append(b.pauses, pauses), resume }
	})
	e.lead(1)
	e.broadcast("a")
	return e, b
}

func TestALeaderPausesAfterSixteenFailuresInARow(t *testing.T) {
	for name, fail := range map[string]func(e *end){
		"aborts": func(e *end) { e.consensus.last().done(nil, false, register.Round{}) },
		"losses": func(e *end) { e.decided(register.Value{0xc0}) },
	} {
		e, b := newDuelling(t)
		for range 16 {
			fail(e)
		}
		require.Empty(t, b.pauses, name)
		for range 2 {
			before := len(e.consensus.proposals)
			fail(e)
			require.Len(t, e.consensus.proposals, before, name)
			b.resume()
			e.Launch()
			require.Len(t, e.consensus.proposals, before+1, name)
		}
		require.Equal(t, []int{0, 1}, b.pauses, name)
	}
}

func TestADeliveryEndsADuel(t *testing.T) {
	e, b := newDuelling(t)
	for range 2 {
		for range 16 {
			e.decided(register.Value{0xc0})
		}
		e.decide(e.consensus.last())
		e.broadcast("b")
	}
	require.Empty(t, b.pauses)
}

// A process must never propose twice in one round of an instance, and gains nothing below a round that won.
func TestABallotServesOneAttempt(t *testing.T) {
	ballot := register.Round{Number: 5, Process: 1, Incarnation: 1}
	e := newEnd(t).rebuild(func(p *tob.Parts) { p.Ballot = func() register.Round { return ballot } })
	e.lead(1)
	e.broadcast("a")
	e.consensus.last().done(nil, false, register.Round{Number: 2, Process: 2})
	ballot.Number = 8
	e.consensus.last().done(nil, false, register.Round{Number: 9, Process: 2})
	require.Equal(t, []string{"L1 in 5.p1.1: [a]", "L1 in 6.p1.1: [a]", "L1 in 10.p1.1: [a]"},
		e.consensus.take())
}

func TestANoOpDuringAPauseDoesNotEndADuel(t *testing.T) {
	e, b := newDuelling(t)
	for range 18 {
		e.decided(register.Value{0xc0})
	}
	b.resume()
	e.Launch()
	e.decided(register.Value{0xc0})
	require.Equal(t, []int{0, 1}, b.pauses)
}

func TestLostNoOpsAreNoDuel(t *testing.T) {
	e, b := newDuelling(t)
	e.decide(e.consensus.last())
	e.consensus.highest = 100
	for range 60 {
		e.decided(batch(stranger(0), 2, "skipped"))
	}
	require.Empty(t, b.pauses)
}
