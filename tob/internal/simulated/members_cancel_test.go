package simulated_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/tob"
)

func TestAReplacementIsCalledOffWhole(t *testing.T) {
	for name, test := range map[string]struct {
		then              tob.Edit
		members, learners ids
	}{
		"cancel":                  {tob.Edit{Cancel: true}, ids{1, 2, 3}, nil},
		"the newcomer is removed": {tob.Edit{Remove: ids{4}}, ids{1, 2, 3}, ids{5}},
		"it stays a learner":      {tob.Edit{Learn: ids{4}}, ids{1, 2, 3}, ids{4, 5}},
		"one old member is named": {tob.Edit{Remove: ids{3, 4}}, ids{1, 2}, ids{5}},
		"all are named":           {tob.Edit{Remove: ids{2, 3, 4}}, ids{1, 5}, nil},
		"another newcomer":        {tob.Edit{Add: ids{6}, Remove: ids{4}}, ids{1, 5, 6}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			c := newChanging(t, "fall+spring")
			c.crash(4)
			replacement := c.beginEdit(1, tob.Edit{Add: ids{4, 5}, Remove: ids{2, 3}})
			c.pass(time.Second)
			c.edit(1, test.then)
			c.pass(time.Second)
			require.True(t, replacement.over)
			last := c.at(1).Configurations.Latest()
			require.Equal(t, [4]ids{test.members, test.learners},
				[4]ids{last.Members, last.Learners, last.Target, last.Leaving})
		})
	}
}

func TestAnEditDoesNotCompleteARemovalThatItDoesNotName(t *testing.T) {
	for _, e := range []tob.Edit{{Remove: ids{3}}, {Add: ids{4}}, {Add: ids{4}, Remove: ids{3}}} {
		c := newChanging(t, "fall+spring")
		c.crash(3)
		slip := c.beginEdit(1, tob.Edit{Remove: ids{2}})
		c.pass(20 * time.Millisecond) // Ω still hears p3.
		_, err := c.tryEdit(2, e)
		require.ErrorContains(t, err, "the removal of [p2] waits for a quorum of [p1 p3]")
		c.edit(2, tob.Edit{Leader: 1})
		require.Nil(t, c.edit(2, tob.Edit{Cancel: true}).Target)
		require.Subset(t, c.edit(1, e).Members, ids{2})
		require.True(t, slip.over)
	}
}

func TestRemovalsAtTheSameTimeAreBothMade(t *testing.T) {
	c := newChanging(t, "fall+spring")
	c.edit(1, tob.Edit{Add: ids{4, 5}})
	first := c.beginEdit(1, tob.Edit{Remove: ids{4}})
	c.edit(2, tob.Edit{Remove: ids{5}})
	c.await("the first edit ends", func() bool { return first.over })
	require.NoError(t, first.err)
	require.Equal(t, ids{1, 2, 3}, c.at(1).Configurations.Latest().Processes())
}

// p4 is a learner that the cluster has met, and p5 is new. With an auxiliary, p4 may be a demoted member.
func TestCancelKeepsEarlierRoles(t *testing.T) {
	before := tob.Configuration{
		Members: ids{1, 2, 3}, Learners: ids{4}, Homes: []tob.Home{{Process: 4, Directory: "d"}},
	}
	waiting, err := tob.Edit{Add: ids{4, 5}, Learn: ids{3}, Remove: ids{2}}.Apply(before)
	require.NoError(t, err)
	c, err := tob.Edit{Cancel: true}.Apply(waiting)
	require.NoError(t, err)
	require.Equal(t, [4]ids{{1, 2, 3}, {4}, nil, {5}}, [4]ids{c.Members, c.Learners, c.Target, c.Leaving})

	waiting.Auxiliaries = ids{6}
	c, err = tob.Edit{Cancel: true}.Apply(waiting)
	require.NoError(t, err)
	require.Equal(t, ids{1, 2, 3, 4}, c.Target)
}

// With Summer p1 leads alone, and no heartbeat comes.
func TestALeaderThatHearsNoneRejectsAtOnce(t *testing.T) {
	c := newChanging(t, "summer")
	c.crash(2, 3)
	c.beginEdit(1, tob.Edit{Remove: ids{1}})
	c.pass(time.Second)
	_, err := c.tryEdit(1, tob.Edit{Add: ids{4}, Remove: ids{2}})
	require.ErrorContains(t, err, "the removal of [p1] waits")
}

func TestCancelOvertakesARequestThatWaits(t *testing.T) {
	c := newChanging(t, "cheap")
	c.edit(1, tob.Edit{Add: ids{5}, Remove: ids{2}})
	c.crash(4, 5)
	addition := c.beginEdit(1, tob.Edit{Add: ids{4}})
	c.pass(time.Second)
	c.edit(1, tob.Edit{Cancel: true})
	require.False(t, addition.over)
}
