package steward

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/report"
	"paxon/process"
	"paxon/tob"
)

func TestST2SilenceBeginsATimeoutAfterTheLastSignOfLife(t *testing.T) {
	for name, sign := range map[string]func(r *rig){
		"its heartbeat":      func(r *rig) { r.beat(3) },
		"its STATUS":         func(r *rig) { r.status(3, report.State{}) },
		"a peer's heartbeat": func(r *rig) { r.beat(2, 3) },
		"a peer's STATUS":    func(r *rig) { r.status(2, report.State{}, 3) },
	} {
		r := begin(t, 3)
		r.pass(5)
		require.False(t, r.Look(3).Met)
		sign(r)
		require.True(t, r.Look(3).Heard, name)
		require.Zero(t, r.Look(3).Silence, name)
		r.pass(timeout + 2)
		require.Equal(t, 2, r.Look(3).Silence, name)
		require.True(t, r.Look(3).Met, name)
	}
}

func TestHeartbeatsDoNotProlongAStatus(t *testing.T) {
	r := begin(t, 3)
	r.status(2, report.State{}, 3)
	r.pass(timeout+2, 2)
	require.Equal(t, 2, r.Look(3).Silence)
}

func TestTheBroadcastKnowsOfProcessesToo(t *testing.T) {
	r := begin(t, 3)
	r.tob.Editing.Hears = func() list { return list{1, 2} }
	r.tob.Editing.Directory = func(p process.ID) string { return map[process.ID]string{3: "d"}[p] }
	require.Equal(t, Condition{Heard: true, Met: true, Ready: true}, r.Look(1))
	require.Equal(t, Condition{Heard: true, Slow: true}, r.Look(2))
	require.Equal(t, Condition{Met: true, Slow: true}, r.Look(3))
}

func TestST2SilenceCountsOnlyWithALeaderAndAQuorum(t *testing.T) {
	for name, c := range map[string]struct {
		leader  process.ID
		up      list
		alone   bool
		silence int
	}{
		"the leader":           {1, nil, false, 2},
		"in a majority":        {2, list{2, 3}, false, 2},
		"in a minority":        {2, list{2}, false, 0},
		"one member is enough": {2, list{2}, true, 2},
		"no leader":            {0, list{2, 3}, false, 0},
	} {
		r := begin(t, 5)
		r.elected, r.tob.Editing.Alone = c.leader, c.alone
		r.pass(2, c.up...)
		require.Equal(t, c.silence, r.Look(5).Silence, name)
	}
}

func TestST3ALearnerIsReadyWithWhatTheLeaderHadWhenItCameUp(t *testing.T) {
	r := begin(t, 3, joins(4, "m4", tob.WishSpare))
	ready := func(s report.State) bool {
		r.status(4, s)
		r.pass(1)
		return r.tob.Editing.Works(4)
	}
	require.False(t, ready(report.State{Applied: 1}))
	r.decide(named(2, "a"))
	require.True(t, ready(report.State{Applied: 2}), "the leader has gone on since")
	r.Restarted(4)
	require.False(t, ready(report.State{Applied: 2}), "a restart sets a new goal")
	require.True(t, ready(report.State{Applied: 3}))
	require.False(t, ready(report.State{Applied: 3, Stalled: true}))
	r.elected = 2
	require.False(t, ready(report.State{Applied: 3}), "only the leader knows")
}

func TestHeartbeatsStandInForStatusOnlyFromAnEarlierBuild(t *testing.T) {
	r := begin(t, 3, joins(4, "m4", tob.WishSpare))
	r.status(4, report.State{Applied: 2})
	r.pass(timeout, 4)
	require.False(t, r.Look(4).Ready)
	r.Restarted(4)
	r.pass(1, 4)
	require.True(t, r.Look(4).Ready)
	r.pass(timeout)
	require.False(t, r.Look(4).Ready)
}

// The leader has version 3. Of the other members, p2 sends STATUS and p3 runs an earlier build.
func TestST3ALearnerNeedsTheLowestVersionOfTheMembers(t *testing.T) {
	for _, c := range []struct{ p2, p3, inForce, learner, lacks uint32 }{
		{p2: 3, p3: 3, learner: 3},
		{p2: 4, p3: 4, learner: 2, lacks: 3},
		{p2: 2, p3: 3, learner: 1, lacks: 2},
		{p2: 3, p3: 2, learner: 1, lacks: 2},
		{p2: 3, learner: 1, lacks: 3},
		{p2: 1, p3: 1, inForce: 2, learner: 1, lacks: 2},
	} {
		r := begin(t, 3, joins(4, "m4", tob.WishSpare))
		r.source.Machine = machine{replicas{3: {Version: c.p3}}, report.State{Version: 3, InForce: c.inForce}}
		r.status(4, report.State{Version: c.learner, Applied: 2})
		r.status(2, report.State{Version: c.p2})
		r.pass(1)
		require.Equal(t, c.lacks, r.Look(4).Lacks, "%+v", c)
		require.Equal(t, c.lacks == 0, r.Look(4).Ready, "%+v", c)
	}
}

func TestAnAwaitedLearnerIsIdleUnlessItWorksOrAdvances(t *testing.T) {
	const ticks = timeout + 2
	for name, c := range map[string]struct {
		state report.State
		idle  int
	}{
		"it works":            {report.State{Version: 1, Applied: 1}, 0},
		"it has no state":     {report.State{Version: 1}, ticks},
		"it has fetched once": {report.State{Version: 1, Fetched: 1}, ticks - timeout},
		"it has applied once": {report.State{Version: 1, Applied: 1, Stalled: true}, ticks - timeout},
		"it lacks a version":  {report.State{Applied: 1}, ticks},
	} {
		r := begin(t, 3, joins(4, "m4", tob.NoWish))
		r.source.Machine = machine{own: report.State{Version: 1}}
		r.pass(1) // Neither time before the target counts, nor time without a leader.
		r.decide(tob.Edit{Add: list{4}})
		r.elected = 0
		r.pass(1)
		r.elected = 2
		for range ticks {
			r.status(4, c.state)
			r.pass(1)
		}
		require.Equal(t, ticks, r.Look(4).Awaited, name)
		require.Equal(t, c.idle, r.Look(4).Idle, name)
	}
}

func TestStatusGoesToAllWhileALearnerWaitsOrIsMute(t *testing.T) {
	learner, all := tob.Edit{Learn: list{4}}, list{2, 3, 4}
	for name, c := range map[string]struct {
		edits  []tob.Edit
		up, to list
	}{
		"a plain learner":      {[]tob.Edit{learner}, nil, nil},
		"one with a name":      {[]tob.Edit{learner, named(4, "m4")}, all, nil},
		"a mute one":           {[]tob.Edit{learner, named(4, "m4")}, nil, all},
		"one in the target":    {[]tob.Edit{learner, {Add: list{4}}}, all, all},
		"one that has to come": {[]tob.Edit{joins(4, "m4", tob.NoWish)}, all, all},
	} {
		to, _ := begin(t, 3, c.edits...).sent(c.up...)
		require.Equal(t, c.to, to, name)
	}
}

func TestAProcessThatLagsAnswersAStatus(t *testing.T) {
	r := begin(t, 3)
	r.status(2, report.State{})
	r.status(7, report.State{})
	to, m := r.sent(3)
	require.Equal(t, list{7}, to, "only p7 is of a later configuration")
	require.Equal(t, "STATUS(works=true,applied=L1,hears=[p2 p7])", m.String())

	r.healthy = func() bool { return false }
	to, _ = r.sent()
	require.Empty(t, to, "its storage hangs")
}
