package tob_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// fastRound is a tob.Offers that is open until its first pause.
type fastRound struct{ closed bool }

func (*fastRound) Elected(process.ID)            {}
func (*fastRound) Awaits(register.Instance) bool { return true }
func (f *fastRound) Pause()                      { f.closed = true }
func (f *fastRound) Round() (register.Round, bool) {
	return register.Round{Number: 7, Process: 2}, !f.closed
}

func newOffering(t *testing.T) (*end, *fastRound) {
	t.Helper()
	f := &fastRound{}
	e := newEnd(t).rebuild(func(p *tob.Parts) { p.Offers = f })
	e.lead(2)
	return e, f
}

// TO5: a later batch could win while an earlier one loses (trap Q20).
func TestAnOfferIsTheOnlyBatchInFlight(t *testing.T) {
	e, _ := newOffering(t)
	e.broadcast("a")
	p := e.consensus.last()
	e.broadcast("b")
	require.Equal(t, []string{"L1 in 7.p2.0: [a]"}, e.consensus.take())
	require.Empty(t, e.sent())
	e.decide(p)
	require.Equal(t, []string{"L2 in 7.p2.0: [b]"}, e.consensus.take())
}

func TestNoOfferOvertakesAForward(t *testing.T) {
	e, f := newOffering(t)
	f.closed = true
	e.broadcast("a")
	f.closed = false
	e.broadcast("b")
	require.Empty(t, e.consensus.take())
	require.Equal(t, []string{"p2 FORWARD[a]", "p2 FORWARD[b]"}, e.sent())
}

func TestALeaderProposesWhatWasForwardedInAClassicRound(t *testing.T) {
	e, _ := newOffering(t)
	e.lead(1)
	e.broadcast("a")
	e.decide(e.consensus.last())
	e.Receive(2, tob.Forward{Frames: batch(stranger(0), 1, "b")})
	e.broadcast("c")
	require.Equal(t, []string{"L1 in 7.p2.0: [a]", "L2 in 1.p1.1: [b c]"}, e.consensus.take())
}

func TestAnOfferTakesAFreeInstanceOfTheWindow(t *testing.T) {
	for _, begun := range []func(e *end, l register.Instance){
		func(e *end, l register.Instance) { e.consensus.highest = l },
		func(e *end, l register.Instance) { e.Heard(2, omega.Progress{Highest: uint64(l)}) },
	} {
		for l, want := range map[register.Instance][]string{1: {"L2 in 7.p2.0: [a]"}, 2: nil} {
			e, _ := newOffering(t)
			begun(e, l)
			e.broadcast("a")
			require.Equal(t, want, e.consensus.take())
		}
	}
}

func TestTwoLostOffersInARowPauseTheFastRound(t *testing.T) {
	e, f := newOffering(t)
	lose := func() { e.decided(register.Value{0xc0}) }
	e.broadcast("a")
	lose()
	e.decide(e.consensus.last())
	e.broadcast("b")
	lose()
	require.False(t, f.closed)
	lose()
	require.True(t, f.closed)
	require.Equal(t, []string{"p2 FORWARD[b]"}, e.sent())
}

func TestAWonOfferClearsTheLossesAlthoughTheNextFollowsAtOnce(t *testing.T) {
	e, f := newOffering(t)
	e.broadcast("a")
	e.decided(register.Value{0xc0})
	e.broadcast("b")
	e.decide(e.consensus.last())
	e.decided(register.Value{0xc0})
	require.False(t, f.closed)
}

func TestABatchWhoseMessagesAreDeliveredIsNoLoss(t *testing.T) {
	e, f := newOffering(t)
	e.lead(1)
	for i := range uint64(2) {
		forwarded := batch(stranger(0), i+1, "a")
		e.Receive(2, tob.Forward{Frames: forwarded})
		e.Launch()
		e.decided(join(forwarded, batch(stranger(1), i+1, "b")))
	}
	require.Len(t, e.consensus.take(), 2)
	require.False(t, f.closed)
}
