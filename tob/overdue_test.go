package tob_test

import (
	"math"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/tob"
)

func TestTheBytesOfASenderInThePoolAreBounded(t *testing.T) {
	frame := func(client, sequence uint64) tob.Forward {
		return tob.Forward{Frames: signed(stranger(client), sequence, "a")}
	}
	e := newWary(t, func(l *tob.Limits) { l.PendingBytes = len(frame(0, 1).Frames) })
	require.True(t, e.Receive(2, frame(0, 1)))
	require.True(t, e.Receive(2, frame(1, 1)))
	require.False(t, e.Receive(2, frame(2, 1)))
	e.decided(frame(0, 1).Frames)
	require.True(t, e.Receive(2, frame(2, 1)))
}

// A liar could otherwise replace its message again and again, and so keep it from ever being late.
func TestARunInTurnIsNotDisplaced(t *testing.T) {
	e := newWary(t)
	e.lead(1)
	e.Receive(2, tob.Forward{Frames: signed(stranger(0), 1, "first")})
	e.Receive(2, tob.Forward{Frames: signed(stranger(0), 1, "second")})
	e.Launch()
	require.Equal(t, []string{"L1 in 1.p1.1: [first]"}, e.consensus.take())
}

// BV: a bound below the longest frame of a correct process would reject its message for ever.
func TestTheLongestMessageOfACorrectProcessIsVouchedFor(t *testing.T) {
	const payload = 300 << 10
	c := tob.Client{Process: 2, Incarnation: math.MaxUint64, Number: math.MaxUint64, Born: math.MaxUint64}
	e := newWary(t, func(l *tob.Limits) { l.Payload = payload })
	require.NotEmpty(t, e.Vouch(signed(c, math.MaxUint64-1, string(make([]byte, payload)))))

	full := signed(stranger(0), 1, slices.Repeat([]string{string(make([]byte, payload))}, 2)...)
	e.Limits.Batch = len(full)
	require.NotEmpty(t, e.Vouch(full))
}

func TestAnUnsignedFrameHasNoDigest(t *testing.T) {
	require.Empty(t, tob.DigestOf(batch(stranger(0), 1, "a")))
}

// The messages that wait for a signature share memory with those that are sealed before them.
func TestMessagesThatWaitBehindASealedFrameKeepTheirOrder(t *testing.T) {
	e := newWary(t)
	e.lead(2)
	e.broadcast("a")
	e.broadcast("12345678", "12345678", "12345678", "12345678", "abcdefgh", "z")
	e.decided(signed(e.own(), 1, "a"))
	e.lead(1)
	for len(e.consensus.proposals) > 0 {
		p := e.consensus.proposals[0]
		e.consensus.proposals = e.consensus.proposals[1:]
		e.decide(p)
	}
	require.Equal(t, []string{"3/0 abcdefgh", "3/1 z"}, e.delivered[5:])
}
