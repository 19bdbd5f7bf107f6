package tob_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/tob"
)

const heldWrite = "p3 WRITE(L3,0,⊥)"

// absence is the leader p1, which has delivered two instances since it last heard p3. A WRITE waits for p3.
type absence struct {
	*piped
	heard []process.ID
}

func newAbsence(t *testing.T) *absence {
	t.Helper()
	a := &absence{newPiped(t, 0), []process.ID{1, 2}}
	a.Pacing = &paced{}
	a.Editing.Hears = func() []process.ID { return a.heard }
	a.beats(1, 3, 1)
	a.deliverMore(2)
	a.lead(1)
	a.beats(1, 2, 3)
	a.write(3)
	require.Empty(t, a.out(), "the WRITE is held back")
	return a
}

func (a *absence) end() { a.heard = []process.ID{1, 2, 3} }

func TestTheFeedOfARestartedVoterPrecedesAllWrites(t *testing.T) {
	a := newAbsence(t)
	a.Restarted(3)
	a.end()
	require.Empty(t, a.beats(20, 3, 1))
	a.Receive(3, tob.Pull{Next: 1})
	require.Equal(t, []string{"p3 UPDATE(L1+1,next=L3)", "p3 UPDATE(L2+1,next=L3)", heldWrite}, a.out())
}

func TestAVoterThatHasCaughtUpElsewhereGetsWrites(t *testing.T) {
	a := newAbsence(t)
	a.end()
	require.Equal(t, []string{heldWrite}, a.beats(1, 3, 3))
}

func TestAVoterThatNeedsASnapshotGetsWrites(t *testing.T) {
	a := newAbsence(t)
	a.history.Truncate(2)
	a.end()
	a.Receive(3, tob.Pull{Next: 1})
	require.Contains(t, a.out(), heldWrite)
}

// A new member sends heartbeats only once it has delivered the configuration that has it.
func TestAVoterThatHasSentNoHeartbeatIsFed(t *testing.T) {
	a := newAbsence(t)
	a.Restarted(3)
	a.Receive(3, tob.Pull{Next: 1})
	require.Len(t, a.out(), 3)
}

// A process whose disk hangs sends no heartbeats, but pulls until its backlog is full.
func TestAVoterThatFallsSilentDuringItsComebackIsNotFed(t *testing.T) {
	a := newAbsence(t)
	a.deliverMore(1)
	a.Restarted(3)
	a.end()
	a.beats(1, 3, 1)
	a.beats(1, 3, 2)
	a.heard = []process.ID{1, 2}
	a.Receive(3, tob.Pull{Next: 2})
	require.Empty(t, a.out())
	a.end()
	a.Receive(3, tob.Pull{Next: 2})
	require.Contains(t, a.out(), "p3 UPDATE(L2+1,next=L4)")
}

func TestAFormerLeaderHoldsNothingBack(t *testing.T) {
	a := newAbsence(t)
	a.lead(2)
	require.Contains(t, a.beats(1, 3, 1), heldWrite)
}

func TestAVoterThatIsHeardOrLacksNothingGetsWrites(t *testing.T) {
	for name, c := range map[string]struct {
		heard []process.ID
		next  uint64
	}{
		"it is heard":      {[]process.ID{1, 2, 3}, 1},
		"it lacks nothing": {[]process.ID{1, 2}, 3},
	} {
		p := newPiped(t, 0)
		p.Pacing = &paced{}
		p.Editing.Hears = func() []process.ID { return c.heard }
		p.deliverMore(2)
		p.beats(1, 3, c.next)
		p.lead(1)
		p.beats(1, 2, 3)
		p.write(3)
		require.Len(t, p.out(), 1, name)
	}
}
