package simulated_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/tob"
	"paxon/tob/members"
)

var editable = []string{
	"crash-stop", "paxos", "fall+spring", "winter", "multi", "fall+spring+two-votes", "first-round+multi",
	"fall+thrifty", "fall+hash", "told", "fall+lease+spring", "multi+quorums=n-1:2",
	"summer", "fall+spring+summer", "chain+fall+spring",
}

// Without traffic (MC4), and the old processes may stop as soon as the edit has returned (MC3).
func TestAllProcessesAreReplacedInOneEdit(t *testing.T) {
	for _, variant := range editable {
		t.Run(variant, func(t *testing.T) {
			c := newChanging(t, variant)
			result := c.edit(2, tob.Edit{Add: ids{4, 5, 6}, Remove: ids{1, 2, 3}})
			require.Equal(t, ids{4, 5, 6}, result.Processes())
			require.Equal(t, ids{1, 2, 3}, result.Retired)
			require.True(t, c.at(2).Removed())
			c.crash(1, 2, 3)
			c.broadcast(5)
			c.crash(4)
			c.broadcast(6)
		})
	}
}

func TestDeadProcessIsReplaced(t *testing.T) {
	for _, variant := range editable {
		t.Run(variant, func(t *testing.T) {
			c := newChanging(t, variant)
			c.load(3)
			c.crash(1)
			require.Equal(t, ids{2, 3, 4}, c.edit(3, tob.Edit{Add: ids{4}, Remove: ids{1}}).Members)
			c.crash(2)
			c.broadcast(4)
		})
	}
}

// The times are virtual. A message of a follower takes 5 ms, and an interval of heartbeats 50.
func TestEditsDoNotStallBroadcasts(t *testing.T) {
	c := newChanging(t, "fall+spring")
	c.restart(1, 2, 3) // Newcomers have restarted less often, so Ω would prefer them.
	c.broadcast(3)
	c.load(3)
	for _, step := range []struct {
		edit    tob.Edit
		leader  process.ID
		longest time.Duration
	}{
		{tob.Edit{Add: ids{4, 5}}, 1, 5 * time.Millisecond},
		{tob.Edit{Add: ids{6}, Remove: ids{2}}, 1, 5 * time.Millisecond},
		{tob.Edit{Leader: 6}, 6, 15 * time.Millisecond},
		{tob.Edit{Remove: ids{6}}, 4, 15 * time.Millisecond},
	} {
		c.acks = nil
		c.edit(3, step.edit)
		c.pass(300 * time.Millisecond)
		require.Equal(t, step.leader, c.leader(3), "%+v", step.edit)
		for i, at := range c.acks[1:] {
			require.LessOrEqual(t, at-c.acks[i], step.longest, "%+v", step.edit)
		}
	}
}

func TestPreferenceEndsWithARestart(t *testing.T) {
	c := newChanging(t, "paxos")
	c.edit(1, tob.Edit{Leader: 3})
	c.await("p3 leads", func() bool { return c.leader(1) == 3 })
	c.restart(3)
	c.pass(time.Second)
	require.EqualValues(t, 1, c.leader(3))
}

func TestConcurrentEditsAreAllMade(t *testing.T) {
	c := newChanging(t, "fall+spring")
	edits := []*editing{
		c.beginEdit(1, tob.Edit{Add: ids{4}}), c.beginEdit(2, tob.Edit{Add: ids{5}}),
		c.beginEdit(2, tob.Edit{Learn: ids{6}}), c.beginEdit(3, tob.Edit{Limits: tob.Agreed{Window: 2}}),
	}
	for _, e := range edits {
		c.await("the edit ends", func() bool { return e.over })
		require.NoError(t, e.err)
	}
	c.broadcast(6)
	last := c.at(6).Configurations.Latest()
	require.Equal(t, ids{1, 2, 3, 4, 5}, last.Members)
	require.Equal(t, ids{6}, last.Learners)
	require.EqualValues(t, 2, last.Limits.Window)
}

func TestLearnerCountsForNothing(t *testing.T) {
	c := newChanging(t, "fall+spring")
	result := c.edit(1, tob.Edit{Learn: ids{3, 4, 5}})
	require.Equal(t, ids{1, 2}, result.Members)
	require.Equal(t, ids{3, 4, 5}, result.Learners)
	c.broadcast(3)
	c.crash(2)
	delivered := false
	c.begin(1, func() { delivered = true })
	require.False(t, c.within(2*time.Second, func() bool { return delivered }))
	c.Start(2)
	require.Equal(t, ids{1, 2, 3}, c.edit(4, tob.Edit{Add: ids{3}}).Members)
	require.True(t, delivered)
}

// Either step would stop the cluster.
func TestTargetWaitsUntilItCanDecide(t *testing.T) {
	for _, e := range []tob.Edit{{Add: ids{4}}, {Remove: ids{2}}} {
		c := newChanging(t, "fall+spring")
		c.crash(3, 4)
		c.pass(time.Second)
		r := c.beginEdit(1, e)
		c.pass(2 * time.Second)
		c.broadcast(2)
		require.False(t, r.over)
		require.Equal(t, ids{1, 2, 3}, c.at(1).Configurations.Latest().Members)
		c.Start(3)
		c.Start(4)
		c.await("the edit ends", func() bool { return r.over })
		require.NoError(t, r.err)
	}
}

// Each heartbeat of the others is more than an interval out of date.
func TestEditsEndUnderLoadOnSlowLinks(t *testing.T) {
	c := newChanging(t, "fall+spring")
	for _, p := range (ids{2, 3, 4}) {
		c.calm.slower[[2]process.ID{1, p}] = 40 * time.Millisecond
		c.calm.slower[[2]process.ID{p, 1}] = 40 * time.Millisecond
	}
	c.load(1)
	require.Equal(t, ids{1, 2}, c.edit(1, tob.Edit{Remove: ids{3}}).Members)
	require.Equal(t, ids{1, 2, 4}, c.edit(1, tob.Edit{Add: ids{4}}).Members)
}

// p1 is heard, and can never catch up.
func TestTargetDoesNotCountAMemberThatIsLeftBehind(t *testing.T) {
	c := newChanging(t, "fall+spring")
	c.crash(1)
	for range 40 {
		c.broadcast(2)
	}
	for _, p := range (ids{2, 3}) {
		c.Call(p, func() { c.at(p).Drop(30) })
	}
	c.Start(1)
	removal := c.beginEdit(3, tob.Edit{Remove: ids{2}})
	c.pass(2 * time.Second)
	_, left := c.at(1).LeftBehind()
	require.True(t, left)
	require.False(t, removal.over)
	c.broadcast(3)
	require.Equal(t, ids{3, 4}, c.edit(3, tob.Edit{Add: ids{4}, Remove: ids{1, 2}}).Members)
	c.broadcast(4)
}

func TestRemovingADeadLearnerUndoesItsAddition(t *testing.T) {
	c := newChanging(t, "fall+spring")
	c.crash(4)
	addition := c.beginEdit(1, tob.Edit{Add: ids{4}})
	c.pass(time.Second)
	result := c.edit(2, tob.Edit{Remove: ids{4}})
	require.Equal(t, ids{1, 2, 3}, result.Processes())
	require.Nil(t, result.Target)
	c.await("the addition ends", func() bool { return addition.over })
	require.NotContains(t, addition.result.Members, process.ID(4))
}

func TestProcessThatWasAwayCatchesUpFromStrangers(t *testing.T) {
	c := newChanging(t, "fall+spring")
	c.crash(3)
	c.edit(1, tob.Edit{Add: ids{4, 5}, Remove: ids{1, 2}})
	c.crash(1, 2, 4)
	c.Start(3)
	c.broadcast(3)
}

func TestProcessThatWasAwayLearnsOfItsRemoval(t *testing.T) {
	c := newChanging(t, "fall+spring")
	c.crash(1)
	c.edit(2, tob.Edit{Remove: ids{1}})
	c.Start(1)
	c.await("p1 knows", c.at(1).Removed)
	require.EqualValues(t, 2, c.leader(3))
	_, err := c.tryEdit(1, tob.Edit{Add: ids{4}})
	require.ErrorIs(t, err, tob.ErrRemoved)
}

// Trap B6: the checkpoint of each instance in turn is the last one before all processes crash.
func TestEditSurvivesACrashOfAllAtAnyTime(t *testing.T) {
	for after := time.Duration(0); after < 300*time.Millisecond; after += 3 * time.Millisecond {
		c := newChanging(t, "fall+spring")
		c.options.Limits.CheckpointBatches = 1
		c.restart(c.All()...)
		c.broadcast(1)
		c.beginEdit(1, tob.Edit{Add: ids{4, 5}, Remove: ids{1, 2}})
		c.pass(after)
		c.restart(c.All()...)
		require.Equal(t, ids{3, 4, 5}, c.edit(3, tob.Edit{Add: ids{4, 5}, Remove: ids{1, 2}}).Processes())
		c.crash(1, 2, 3)
		c.broadcast(4)
	}
}

func TestNewcomerCopiesWhatIsLeftOfTheHistory(t *testing.T) {
	for crashAt := register.Instance(12); crashAt < 45; crashAt++ {
		c := newChanging(t, "fall+spring")
		named := tob.Broadcast{Client: c.at(2).Client(), Sequence: 1, Payload: []byte("once")}
		c.Call(2, func() { c.at(2).BroadcastAs(named, func(tob.Outcome) {}) })
		first := c.truncate(1, 2, 3)

		r := c.beginEdit(1, tob.Edit{Add: ids{4}})
		c.within(time.Second, func() bool { return c.at(4).Next() >= crashAt })
		if crashAt%2 == 0 {
			c.Host(4).History.Force(func() {})
			c.pass(time.Millisecond)
		}
		c.restart(4)
		c.await("the edit ends", func() bool { return r.over })
		c.broadcast(4)

		begins, _ := c.Host(4).History.Bounds()
		require.Equal(t, first, begins)
		again := c.at(4).BroadcastAs(named, func(tob.Outcome) {})
		require.Equal(t, tob.Delivered, again.Status)
		require.Less(t, again.Position.Instance, first, "the table knows a message that the history lacks")
	}
}

func TestNewcomerBroadcastsBeforeItIsAdded(t *testing.T) {
	c := newChanging(t, "fall+spring")
	delivered := false
	c.begin(4, func() { delivered = true })
	c.edit(1, tob.Edit{Limits: tob.Agreed{ClientIdle: 20}})
	c.truncate(1, 2, 3)
	c.edit(1, tob.Edit{Add: ids{4}})
	c.await("its message is delivered", func() bool { return delivered })
}

// A window above Limits.Ahead and Retransmit.Window raises both. Trap B4 is the way back.
func TestWindowChangesUnderLoad(t *testing.T) {
	c := newChanging(t, "fall+spring")
	c.options.Limits.Batch = 1
	c.restart(1, 2, 3)
	c.broadcast(1)
	for _, window := range []uint64{64, 1, 5, 2} {
		require.Equal(t, window, c.edit(2, tob.Edit{Limits: tob.Agreed{Window: window}}).Limits.Window)
		c.pass(10 * time.Millisecond)
		before, delivered := c.at(1).Next(), 0
		for range 100 {
			c.begin(1, func() { delivered++ })
		}
		require.Equal(t, uint64(before)+window-1, c.at(1).Progress().Highest)
		c.crash(3)
		c.await("all are delivered", func() bool { return delivered == 100 })
		c.Start(3)
		c.broadcast(3)
	}
}

func TestLimitsOfClientsChangeAtOneInstance(t *testing.T) {
	c := newChanging(t, "fall+spring")
	old := tob.Broadcast{Client: c.at(2).Client(), Sequence: 1}
	c.Call(2, func() { c.at(2).BroadcastAs(old, func(tob.Outcome) {}) })
	c.edit(1, tob.Edit{Limits: tob.Agreed{Clients: 1}})
	c.broadcast(3)
	c.restart(2)
	c.broadcast(2)
	old.Sequence++
	for _, p := range (ids{1, 2, 3}) {
		require.Equal(t, tob.Expired, c.at(p).BroadcastAs(old, func(tob.Outcome) {}).Status)
	}
}

func TestEditsThatAreRejected(t *testing.T) {
	c := newChanging(t, "fall+spring")
	c.edit(1, tob.Edit{Remove: ids{3}})
	for want, e := range map[string]tob.Edit{
		"p3 was removed, and its promises may be lost: expected a number that was never used, such as 4": {
			Add: ids{3},
		},
		"no member would be left":                {Remove: ids{1, 2}},
		"p7 is to be removed, and is unknown":    {Remove: ids{7}},
		"p4 has two roles at once":               {Add: ids{4}, Remove: ids{4}},
		"process 1000: expected numbers from 1":  {Add: ids{1000}},
		"p4 is to lead: expected one of the mem": {Learn: ids{4}, Leader: 4},
		"a window of 1025: expected 1 to 1024":   {Limits: tob.Agreed{Window: 1025}},
		"forgotten after 16 instances":           {Limits: tob.Agreed{ClientIdle: 16}},
	} {
		_, err := c.tryEdit(2, e)
		require.ErrorContains(t, err, want)
	}
	_, err := c.tryEdit(4, tob.Edit{Add: ids{4}})
	require.ErrorContains(t, err, "this process knows no members yet")
	require.EqualValues(t, 3, c.at(1).Configurations.Latest().Epoch)

	for variant, want := range map[string]string{
		"fast":        "the season fast keeps the processes that the cluster began with",
		"generalized": "the season generalized keeps",
		"quorums=2:2": "the members [p1 p2 p3 p4]",
	} {
		_, err := newChanging(t, variant).tryEdit(1, tob.Edit{Add: ids{4}})
		require.ErrorContains(t, err, want)
	}
}

func FuzzParseConfiguration(f *testing.F) {
	f.Add([]byte(tob.Configuration{
		Epoch: 1, Members: ids{1, 2}, Learners: ids{300}, Target: ids{2, 300}, Retired: ids{3},
		Homes:  []tob.Home{{Process: 1, Address: "a:1", Default: true, Directory: "d"}},
		Leader: tob.Run{Process: 2, Incarnation: 7},
		Limits: tob.Agreed{Window: 16, ClientIdle: 99, Clients: 4},
	}.Batch()))
	label := map[process.ID]tob.Label{2: {Name: "n", Meta: "\xff", Claim: "c", Wish: tob.WishSpare}}
	founded := tob.Configuration{Members: ids{1}, Limits: tob.Agreed{Window: 16, ClientIdle: 99, Clients: 4}}
	labelled, err := tob.Edit{Learn: ids{2}, Labels: label}.Apply(founded)
	require.NoError(f, err)
	f.Add([]byte(labelled.Batch()))
	f.Fuzz(func(t *testing.T, batch []byte) {
		c, ok := members.ParseConfiguration(batch)
		if !ok {
			return
		}
		again, ok := members.ParseConfiguration(c.Batch())
		require.True(t, ok)
		require.Equal(t, c, again)
		if next, err := (tob.Edit{Add: ids{9}, Remove: c.Members[:1]}).Apply(c); err == nil {
			require.Contains(t, next.Goal(), process.ID(9))
		}
	})
}
