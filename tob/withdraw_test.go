package tob_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/tob"
)

// as broadcasts messages of a client, and notes their statuses by sequence.
func (e *end) as(c tob.Client, statuses map[uint64]tob.Status, sequences ...uint64) {
	for _, s := range sequences {
		m := tob.Broadcast{Client: c, Sequence: s, Payload: fmt.Append(nil, s)}
		statuses[s] = e.BroadcastAs(m, func(o tob.Outcome) { statuses[s] = o.Status }).Status
	}
}

func (e *end) withdraw(giveUp bool) (gaps []uint64) {
	e.Withdraw(func(_ tob.Client, missing uint64) bool {
		gaps = append(gaps, missing)
		return giveUp
	})
	return gaps
}

func TestWithdrawEndsOnlyMessagesBehindAGap(t *testing.T) {
	e, got := newEnd(t), map[uint64]tob.Status{}
	e.as(stranger(0), got, 1, 3, 5)
	require.Equal(t, []uint64{2}, e.withdraw(false))
	require.Equal(t, 3, e.Waiting())
	require.Equal(t, []uint64{2}, e.withdraw(true))
	require.Equal(t, map[uint64]tob.Status{1: tob.Pending, 3: tob.Full, 5: tob.Full}, got)
	require.Equal(t, 1, e.Waiting())
	e.as(stranger(0), got, 3, 2)
	require.Empty(t, e.withdraw(true))
	e.lead(3)
	require.Equal(t, []string{"p3 FORWARD[1 2 3]"}, e.sent())
	require.Empty(t, e.withdraw(true))
}

func TestAMessageThatWasOnlyForwardedIsAGap(t *testing.T) {
	e, got := newEnd(t), map[uint64]tob.Status{}
	e.lead(3)
	require.True(t, e.Receive(2, tob.Forward{Frames: batch(stranger(0), 1, "1")}))
	require.Empty(t, e.withdraw(true), "no caller waits here")
	e.as(stranger(0), got, 2)
	require.Equal(t, []uint64{1}, e.withdraw(true))
	require.Zero(t, e.Waiting())
	e.lead(1)
	require.Equal(t, []string{"L1 in 1.p1.1: [1]"}, e.consensus.take(), "the forwarded message stays")
}

func TestARemoteProcessForgetsAWithdrawnClient(t *testing.T) {
	c, got := newRemote(t), map[uint64]tob.Status{}
	c.as(stranger(0), got, 2)
	require.Equal(t, []uint64{1}, c.withdraw(true))
	c.receipt(stranger(0), 1, 2, 5)
	require.Equal(t, tob.Full, got[2])
}
