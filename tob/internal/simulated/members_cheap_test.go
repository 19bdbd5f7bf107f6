package simulated_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/tob"
)

func TestAnAuxiliaryIsReplaced(t *testing.T) {
	c := newChanging(t, "cheap+fall+spring")
	c.truncate(1, 3)
	after := c.edit(2, tob.Edit{Add: ids{4}, Remove: ids{2}})
	require.Equal(t, [3]ids{{1, 3}, {4}, {2}}, [3]ids{after.Members, after.Auxiliaries, after.Retired})
	c.crash(1, 2)
	c.broadcast(3)
	c.broadcast(4)
}

func TestAnAuxiliaryOutlivesAllFounders(t *testing.T) {
	c := newChanging(t, "cheap+fall+spring")
	c.crash(2)
	c.edit(1, tob.Edit{Add: ids{5, 7}, Remove: ids{1, 3}})
	c.crash(1, 3)
	c.Start(2) // It knows neither p5 nor p7.
	c.pass(time.Second)
	c.crash(5)
	c.restart(2)
	require.Equal(t, ids{5, 7}, c.at(2).Configurations.Current().Members)
	c.broadcast(7)
}

func TestADemotedMemberIsReplaced(t *testing.T) {
	c := newChanging(t, "cheap")
	c.crash(3)
	c.await("p3 is demoted", func() bool { return c.at(1).Configurations.Current().Epoch == 1 })
	after := c.edit(1, tob.Edit{Add: ids{5}, Remove: ids{3}})
	require.Equal(t, [3]ids{{1, 5}, nil, {3}}, [3]ids{after.Members, after.Learners, after.Retired})
}

func TestAnAuxiliaryThatStandsInStaysUntilTheDemotion(t *testing.T) {
	c := newChanging(t, "cheap")
	c.crash(3)
	c.pass(c.options.Omega.Timeout + c.options.Omega.Interval)
	require.Equal(t, ids{1}, c.edit(1, tob.Edit{Remove: ids{2, 3}}).Processes())
	c.broadcast(1)
}

// Ω still hears the dead p3 when the edit comes.
func TestAnAuxiliaryDoesNotGoRightAfterADeath(t *testing.T) {
	for after := time.Duration(0); after < 400*time.Millisecond; after += 45 * time.Millisecond {
		c := newChanging(t, "cheap+fall+spring")
		c.pass(time.Second)
		c.crash(3)
		c.pass(after)
		require.Equal(t, ids{1}, c.edit(1, tob.Edit{Remove: ids{2}}).Acceptors())
		c.broadcast(1)
	}
}

// p1 and p3 are a majority without auxiliaries, but these retire only once all members hold the instances.
func TestAuxiliariesStayUntilADeadMemberIsDemoted(t *testing.T) {
	c := newChanging(t, "cheap")
	c.edit(1, tob.Edit{Add: ids{4, 5}})
	c.crash(5)
	require.Equal(t, ids{1, 3}, c.edit(1, tob.Edit{Remove: ids{2, 4}}).Acceptors())
}

// Beside the auxiliary p4, which is down, p1 and p3 would be no quorum. That edit waits, and lets another
// one pass.
func TestAnAuxiliaryThatWouldTakeTheQuorumWaits(t *testing.T) {
	c := newChanging(t, "cheap")
	c.edit(1, tob.Edit{Add: ids{5}, Remove: ids{2}})
	c.crash(4, 5)
	addition := c.beginEdit(1, tob.Edit{Add: ids{4}})
	c.pass(2 * time.Second)
	require.False(t, addition.over)
	c.broadcast(1)
	c.edit(3, tob.Edit{Add: ids{7}, Remove: ids{5}})
	c.await("the addition ends", func() bool { return addition.over })
	c.broadcast(7)
}

func TestALearnerByChoiceDoesNotReturn(t *testing.T) {
	c := newChanging(t, "cheap")
	c.edit(1, tob.Edit{Add: ids{4, 5}, Learn: ids{7}})
	c.crash(3)
	c.pass(2 * time.Second)
	require.Equal(t, ids{3, 7}, c.at(1).Configurations.Current().Learners)
	c.Start(3)
	c.pass(2 * time.Second)
	require.Equal(t, ids{1, 2, 3, 4, 5}, c.at(1).Configurations.Current().Acceptors())
}

func TestEditsThatDoNotFitAuxiliaries(t *testing.T) {
	c := newChanging(t, "cheap")
	for reason, e := range map[string]tob.Edit{
		"fewer auxiliaries than members":  {Add: ids{4}, Remove: ids{3}},
		"have the numbers of auxiliaries": {Learn: ids{4}},
		"are to be auxiliaries":           {Assist: ids{5}},
		"p3 keeps a history":              {Assist: ids{3}},
		"p2 is an auxiliary":              {Learn: ids{2}},
		"p2 is to lead":                   {Leader: 2},
		"checkpoints too rare":            {Limits: tob.Agreed{Clients: 1 << 20}},
	} {
		_, err := c.tryEdit(1, e)
		require.ErrorContains(t, err, reason)
	}
	_, err := newChanging(t, "paxos").tryEdit(1, tob.Edit{Assist: ids{4}})
	require.ErrorContains(t, err, "the season cheap")
}

// newCheapWithoutP5 has the members p1 and p3, the auxiliaries p2 and p4, and the demoted p5. p5 has an
// address and a directory, as under package node.
func newCheapWithoutP5(t *testing.T) *changing {
	t.Helper()
	c := newChanging(t, "cheap+fall+spring")
	for _, p := range c.All() {
		c.at(p).Editing.Directory = process.ID.String
	}
	c.edit(1, tob.Edit{Add: ids{4, 5}, Addresses: map[process.ID]string{5: "five:1"}})
	c.crash(5)
	c.pass(2 * time.Second)
	require.Equal(t, ids{1, 3}, c.at(1).Configurations.Current().Members)
	return c
}

// The removal of p3 waits for p5, which is no successor. After p3 is demoted, p1 needs no auxiliary.
func TestADemotedMemberDoesNotKeepADeadOne(t *testing.T) {
	c := newCheapWithoutP5(t)
	removal := c.beginEdit(1, tob.Edit{Remove: ids{3}})
	c.pass(time.Second)
	require.False(t, removal.over)
	c.crash(3)
	c.pass(2 * time.Second)
	c.crash(2)
	c.broadcast(1)
	require.Equal(t, ids{3}, removal.result.Retired)
}

func TestADeadMemberIsReplacedBesideADemotedOne(t *testing.T) {
	c := newCheapWithoutP5(t)
	c.crash(7)
	addresses := map[process.ID]string{7: "seven:1"}
	replacement := c.beginEdit(1, tob.Edit{Add: ids{7}, Remove: ids{3}, Addresses: addresses})
	c.pass(time.Second)
	c.crash(3)
	c.pass(2 * time.Second)
	require.Equal(t, ids{1, 3}, c.at(1).Configurations.Latest().Members, "p7 has not come")
	c.Start(7)
	c.await("the replacement ends", func() bool { return replacement.over })
	require.Equal(t, ids{1, 7}, replacement.result.Members)
	require.Equal(t, ids{3}, replacement.result.Retired)
}
