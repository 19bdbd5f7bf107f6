package tob_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/omega"
	"paxon/process"
	"paxon/tob"
)

const heldWrite = "p3 WRITE(L5,0,⊥)"

// absence is the leader p1, which has delivered four instances since it last heard p3.
type absence struct {
	*piped
	hearsAll bool
}

func newAbsence(t *testing.T) *absence {
	t.Helper()
	a := &absence{piped: newPiped(t, 0)}
	a.Pacing = &paced{}
	a.Editing.Hears = func() []process.ID {
		if a.hearsAll {
			return []process.ID{1, 2, 3}
		}
		return []process.ID{1, 2}
	}
	a.beats(1, 3, 1)
	a.deliverMore(4)
	a.lead(1)
	return a
}

// holds sends p3 a WRITE after a heartbeat of p2, and reports whether that WRITE is held back.
func (a *absence) holds() bool {
	a.beats(1, 2, 5)
	a.write(5)
	return len(a.out()) == 0
}

// newRestart is an absence that p3 has ended by a restart. A WRITE waits for it.
func newRestart(t *testing.T) *absence {
	t.Helper()
	a := newAbsence(t)
	a.Restarted(3)
	require.True(t, a.holds())
	return a
}

func TestTheFeedOfARestartedVoterPrecedesAllWrites(t *testing.T) {
	a := newRestart(t)
	a.hearsAll = true
	require.Empty(t, a.beats(20, 3, 3))
	a.Receive(3, tob.Pull{Next: 3})
	require.Equal(t, []string{"p3 UPDATE(L3+1,next=L5)", "p3 UPDATE(L4+1,next=L5)", heldWrite}, a.out())
}

func TestAVoterThatHasCaughtUpElsewhereGetsWrites(t *testing.T) {
	require.Equal(t, []string{heldWrite}, newRestart(t).beats(1, 3, 5))
}

func TestAVoterThatNeedsASnapshotGetsWrites(t *testing.T) {
	a := newRestart(t)
	a.history.Truncate(2)
	a.Receive(3, tob.Pull{Next: 1})
	require.Contains(t, a.out(), heldWrite)
}

func TestAFormerLeaderHoldsNothingBack(t *testing.T) {
	a := newRestart(t)
	a.lead(2)
	require.Contains(t, a.beats(1, 3, 1), heldWrite)
}

// A new member sends heartbeats only once it has delivered the configuration that has it.
func TestAVoterThatHasSentNoHeartbeatIsFed(t *testing.T) {
	a := newRestart(t)
	a.Receive(3, tob.Pull{Next: 1})
	require.Contains(t, a.out(), "p3 UPDATE(L1+1,next=L5)")
}

// Its connection may still be there, and it then needs no feed.
func TestAVoterThatIsOnlySilentGetsWrites(t *testing.T) { require.False(t, newAbsence(t).holds()) }

func TestARestartedVoterThatLacksNothingGetsWrites(t *testing.T) {
	a := newAbsence(t)
	a.beats(1, 3, 5)
	a.Restarted(3)
	require.False(t, a.holds())
}

// With liars, a PULL begins no feed, so nothing would end the hold.
func TestAWaryLeaderHoldsNothingBack(t *testing.T) {
	a := newAbsence(t)
	a.Wary = &tob.Wary{Liars: 1}
	a.beats(1, 2, 5)
	a.Restarted(3)
	require.False(t, a.holds())
}

// A process whose disk hangs sends no heartbeats, but pulls until its backlog is full.
func TestAVoterThatFallsSilentDuringItsCatchUpGetsNothing(t *testing.T) {
	a := newAbsence(t)
	a.Met(3, omega.Progress{})
	a.beats(1, 3, 1)
	a.beats(1, 3, 2)
	require.True(t, a.holds())
	a.Receive(3, tob.Pull{Next: 2})
	require.Empty(t, a.out())
	a.hearsAll = true
	a.Receive(3, tob.Pull{Next: 2})
	require.Contains(t, a.out(), "p3 UPDATE(L2+1,next=L5)")
}
