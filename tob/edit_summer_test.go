package tob_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/tob"
)

// owners counts the blocks of each process on a disk.
func (c *changing) owners(disk int) map[process.ID]int {
	owners := map[process.ID]int{}
	for _, b := range c.Disks.Blocks(disk) {
		owners[b.Owner]++
	}
	return owners
}

func (c *changing) broadcasts(p process.ID, n int) {
	for range n {
		c.broadcast(p)
	}
	c.pass(200 * time.Millisecond)
}

func TestOneProcessOfSummerReplacesAllOthers(t *testing.T) {
	c := newChanging(t, "fall+summer")
	c.crash(1, 2)
	require.Equal(t, ids{2, 3}, c.edit(3, tob.Edit{Remove: ids{1}}).Members)
	require.Equal(t, ids{3, 4}, c.edit(3, tob.Edit{Add: ids{4}, Remove: ids{2}}).Members)
	c.crash(3)
	c.broadcast(4)
}

func TestARemovedProcessHoldsNoBlocksBack(t *testing.T) {
	c := newChanging(t, "summer")
	c.crash(1)
	c.broadcasts(2, 40)
	require.Equal(t, 40, c.owners(0)[2])
	require.NotZero(t, c.owners(0)[1])
	c.edit(2, tob.Edit{Remove: ids{1}})
	c.broadcasts(2, 40)
	require.Zero(t, c.owners(0)[1])
	require.LessOrEqual(t, c.owners(0)[2], 8)

	c.crash(2, 3)
	c.Start(1) // It leads alone, and finds no block where the others have decided.
	c.begin(1, func() { t.Error("it has decided an instance again") })
	c.pass(time.Second)
	require.EqualValues(t, 1, c.leader(1))
}

// The last old process is free to stop, although p5 has never heard that it is a member.
func TestAMemberOfSummerGoesOnAsALearner(t *testing.T) {
	c := newChanging(t, "summer")
	c.broadcasts(1, 20)
	r := c.beginEdit(1, tob.Edit{Add: ids{4, 5}, Remove: ids{1, 2, 3}})
	c.await("p5 is promoted", func() bool { return slices.Contains(c.at(1).Configurations.Latest().Members, 5) })
	c.crash(5)
	c.await("the edit ends", func() bool { return r.over })
	require.NoError(t, r.err)
	c.crash(1, 2, 3)
	c.broadcasts(4, 20)
	c.crash(4)
	c.Start(5)
	require.Equal(t, ids{4, 5}, c.at(5).Configurations.Latest().Learners)
	c.broadcast(5)
	require.Equal(t, ids{4, 5}, c.at(5).Configurations.Current().Members)
}

func TestALearnerOfSummerLeavesTheLeadToMembers(t *testing.T) {
	c := newChanging(t, "summer")
	c.restart(1, 2, 3) // Newcomers have restarted less often.
	c.crash(5)
	c.beginEdit(1, tob.Edit{Add: ids{4, 5}})
	c.pass(time.Second)
	require.Equal(t, ids{4, 5}, c.at(4).Configurations.Current().Learners)
	require.Equal(t, ids{1, 1}, ids{c.leader(1), c.leader(4)})
}
