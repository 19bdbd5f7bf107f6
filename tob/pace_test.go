package tob_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/omega"
	"paxon/register"
	"paxon/tob"
)

// update delivers one instance from the history of p2, which has those below next.
func (p *piped) update(next register.Instance) {
	batches := []register.Value{batch(stranger(0), uint64(p.Next()), "a")}
	p.Receive(2, tob.Update{First: p.Next(), Batches: batches, Next: next})
}

// trail delivers one instance at each heartbeat of p3, which stays ahead by a lag. It returns the own paces.
func (p *piped) trail(beats int, lag uint64) (paces []tob.Pace) {
	for range beats {
		p.deliverMore(1)
		p.heard(3, uint64(p.Next())+lag)
		paces = append(paces, p.Pace(1))
	}
	return paces
}

func TestAColdStartIsAbreast(t *testing.T) {
	require.Equal(t, tob.Abreast, newPiped(t, 0).Pace(1), "alone")
	require.Equal(t, tob.Abreast, following(t).Pace(1))
}

func TestAProcessThatWasAwayIsBehindByASingleInstance(t *testing.T) {
	restarted, returned := newPiped(t, 0), following(t)
	restarted.heard(2, 2)
	returned.Met(2, omega.Progress{Next: 2})
	for _, p := range []*piped{restarted, returned} {
		require.Equal(t, tob.Behind, p.Pace(1))
		require.True(t, p.Trails(2))
		require.False(t, p.Trails(3))
		p.update(2)
		p.heard(3, 1)
		require.Equal(t, tob.Abreast, p.Pace(1), "p2 need not send another heartbeat")
	}
}

// The heartbeats of the source are as old as the UPDATEs that they follow.
func TestAProcessIsBehindUntilItsFeedEnds(t *testing.T) {
	p := newPiped(t, 0)
	p.heard(2, 2)
	for range 5 {
		p.update(7)
		p.heard(2, uint64(p.Next()))
		require.Equal(t, tob.Behind, p.Pace(1))
	}
	p.update(7)
	p.heard(2, 8)
	require.Equal(t, tob.Trailing, p.Pace(1))
	p.deliverMore(1)
	p.heard(2, 9)
	require.Equal(t, tob.Abreast, p.Pace(1))
}

func TestThePaceOfALateFollower(t *testing.T) {
	for lag, want := range map[uint64]tob.Pace{
		4: tob.Abreast, 5: tob.Trailing, 41: tob.Trailing, 42: tob.Behind,
	} {
		p := following(t)
		for _, pace := range p.trail(150, lag)[50:] {
			require.Equal(t, want, pace, "%d heartbeats late", lag)
		}
		require.Equal(t, tob.Abreast, p.trail(60, 1)[59], "it has caught up")
	}
}

// On a full link even a follower of the quorum never gets as far as the quickest one.
func TestAWrongSuspicionOnAFullLinkLeavesNoVoterBehind(t *testing.T) {
	for open, want := range map[uint64]tob.Pace{2: tob.Behind, 3: tob.Trailing} {
		p, told := following(t), omega.Progress{Next: 9, Highest: 8 + open}
		p.deliverMore(1)
		p.Met(3, told)
		p.Heard(3, told)
		require.Equal(t, tob.Behind, p.Pace(1), "it may have missed a WRITE")
		p.deliverMore(1)
		p.Heard(3, told)
		require.Equal(t, want, p.Pace(1), "%d open instances", open)
	}
}

func TestALateFollowerOnAFullLinkStaysReadyWhileTheLoadVaries(t *testing.T) {
	p := following(t)
	for i := range uint64(200) {
		p.Heard(3, omega.Progress{Next: 13, Highest: 12 + i%4})
		require.NotEqual(t, tob.Behind, p.Pace(1))
	}
	p.beats(40, 3, 13)
	require.Equal(t, tob.Behind, p.Pace(1), "the load has ended")
}

func TestAShortCatchUpKeepsThePace(t *testing.T) {
	p := following(t)
	p.heard(2, 4)
	p.update(4)
	p.beats(3, 2, 4)
	require.Equal(t, tob.Abreast, p.Pace(1))
	p.HeardEarly(2, omega.Progress{Next: 4})
	require.Equal(t, tob.Abreast, p.Pace(1), "an early heartbeat is no clock")
	p.heard(2, 4)
	require.Equal(t, tob.Behind, p.Pace(1))
	p.Editing.Hears = func() ids { return ids{1, 3} }
	require.Equal(t, tob.Abreast, p.Pace(1), "it is the furthest of those that run")
}

func TestALeaderNeedsOnlyWhatPrecedesIt(t *testing.T) {
	settled, fresh := following(t), following(t)
	settled.lead(1)
	settled.heard(3, 1)
	require.NotContains(t, settled.trail(20, 6), tob.Trailing)
	fresh.lead(1)
	fresh.beats(5, 3, 3)
	require.True(t, fresh.Trails(3))
}

func TestALeaderHasTimeForItsOwnInstancesAfterAWrongSuspicion(t *testing.T) {
	for next, trails := range map[uint64]bool{2: false, 3: true} {
		p := following(t)
		p.lead(1)
		p.broadcast("b")
		p.Met(3, omega.Progress{Next: next})
		require.Equal(t, trails, p.Trails(3))
		p.beats(4, 3, next)
		require.True(t, p.Trails(3))
	}
}

func TestALostSourceLeavesNoProcessBehind(t *testing.T) {
	p := newPiped(t, 0)
	p.heard(3, 2)
	p.update(9)
	p.Editing.Hears = func() ids { return ids{1, 3} }
	p.heard(3, 2)
	require.Equal(t, tob.Abreast, p.Pace(1))
}

func TestALeaderAllowsForDecisionsBehindItsWrites(t *testing.T) {
	p := newPiped(t, 20)
	p.lead(1)
	p.beats(9, 2, 13)
	require.Equal(t, tob.Behind, p.Pace(2), "no WRITE is in flight")
	p.broadcast("b")
	p.broadcast("c")
	p.beats(9, 2, 13)
	p.beats(9, 3, 12)
	require.Equal(t, []tob.Pace{tob.Abreast, tob.Behind}, []tob.Pace{p.Pace(2), p.Pace(3)})
	p.Receive(3, tob.Pull{Next: 13})
	p.beats(9, 3, 13)
	require.Equal(t, tob.Behind, p.Pace(3), "it is fed")
	p.Met(2, omega.Progress{Next: 13})
	require.Equal(t, tob.Behind, p.Pace(2), "it was away")
}

func TestALiarMakesNoProcessBehind(t *testing.T) {
	e := newEnd(t)
	e.wary = &tob.Wary{Liars: 1}
	e.start(2, e.disk)
	for range 50 {
		e.heard(2, 99)
	}
	require.Equal(t, tob.Abreast, e.Pace(1))
	e.heard(3, 99)
	require.Equal(t, tob.Behind, e.Pace(1))
}
