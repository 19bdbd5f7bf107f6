package simulated_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/tob"
)

// owners counts the blocks of each process on the first disk.
func (c *changing) owners() map[process.ID]int {
	owners := map[process.ID]int{}
	for _, b := range c.Disks.Blocks(0) {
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
	require.Equal(t, 40, c.owners()[2])
	require.NotZero(t, c.owners()[1])
	c.edit(2, tob.Edit{Remove: ids{1}})
	c.broadcasts(2, 40)
	require.Zero(t, c.owners()[1])
	require.LessOrEqual(t, c.owners()[2], 8)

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
	c.await("p5 is promoted", func() bool {
		return slices.Contains(c.at(1).Configurations.Latest().Members, 5)
	})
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

func newDisks(names ...string) (disks []process.SharedDisk) {
	for _, name := range names {
		disks = append(disks, process.SharedDisk{Name: name, Path: "/mnt/" + name})
	}
	return disks
}

func TestALostDiskIsReplaced(t *testing.T) {
	for _, variant := range []string{"summer", "fall+spring+summer"} {
		c := newChanging(t, variant)
		c.load(3)
		c.Disks.Lose(1)
		e := tob.Edit{AddDisks: newDisks("d"), RemoveDisks: []int{2}}
		result := c.edit(2, e)
		require.Equal(t, "epoch 2: members=[p1 p2 p3] disks=1:used,2:retired,3:used,4:used", result.String())
		require.Equal(t, result.Disks, c.edit(1, e).Disks, "it is repeated")
		c.Disks.Lose(0)
		c.restart(1, 2)
		c.broadcast(1)
		require.Equal(t, ids{1, 2, 3, 4}, c.edit(2, tob.Edit{Add: ids{4}}).Members)
		c.broadcast(4)
	}
}

// p3 needs the old disks for as long as it may be the last process, and lacks their instances.
func TestADiskIsFreeOnceAllMembersHaveItsInstances(t *testing.T) {
	c := newChanging(t, "fall+summer")
	c.crash(3)
	c.broadcasts(1, 10)
	r := c.beginEdit(2, tob.Edit{AddDisks: newDisks("d", "e", "f"), RemoveDisks: []int{1, 2, 3}})
	c.broadcasts(1, 30)
	require.False(t, r.over)
	from := c.at(1).Configurations.Current().From
	for key := range c.Disks.Blocks(0) {
		require.Less(t, key, uint64(from))
	}
	c.crash(1, 2)
	c.Start(3)
	c.broadcast(3)
	c.Start(1)
	c.Start(2)
	c.edit(1, tob.Edit{RemoveDisks: []int{1, 2, 3}})
	for disk := range 4 {
		c.Disks.Lose(disk)
	}
	c.crash(1, 3)
	c.restart(2)
	c.broadcast(2)
}

func TestEditsOfDisksThatAreRejected(t *testing.T) {
	_, err := newChanging(t, "paxos").tryEdit(1, tob.Edit{AddDisks: newDisks("d")})
	require.EqualError(t, err, "a change of shared disks: expected a cluster of a variant with summer")
	c := newChanging(t, "summer")
	c.edit(1, tob.Edit{AddDisks: newDisks("d")})
	c.edit(1, tob.Edit{RemoveDisks: []int{4}})
	for text, e := range map[string]tob.Edit{
		"disk 5 is to be removed, and is unknown: expected 1 to 4": {RemoveDisks: []int{5}},
		"disk 0 is to be removed":                                  {RemoveDisks: []int{0}},
		"no disk would be left":                                    {RemoveDisks: []int{1, 2, 3}},
		"disk 4 is to be added, and is removed":                    {AddDisks: newDisks("d")},
		"a new disk without a name":                                {AddDisks: newDisks("")},
	} {
		_, err := c.tryEdit(2, e)
		require.ErrorContains(t, err, text)
	}
}
