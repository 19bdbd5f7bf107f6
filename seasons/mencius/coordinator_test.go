package mencius_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/internal/traffictest"
	"paxon/seasons/mencius"
	"paxon/sim"
	"paxon/tob"
)

// hand gives a process a message that no process has sent.
func hand(c *traffictest.Cluster, from, to process.ID, m process.Message) {
	c.Call(to, func() { c.Process(to).Receive(from, retransmit.Packet{From: 1, To: 1, Body: m}) })
	c.Pass(traffictest.Step)
}

// suggest gives a process a suggestion of the owner of an instance.
func suggest(c *traffictest.Cluster, to process.ID, l register.Instance) {
	k := register.Round{Process: mencius.Owner(l, c.All()), Incarnation: 1}
	hand(c, k.Process, to, register.Write{Instance: l, Round: k, Value: tob.Noop()})
}

// isolate loses all messages from now on, and collects those of the season that are meant for p1.
func isolate(c *traffictest.Cluster) *[]mencius.Message {
	var told []mencius.Message
	c.Lose = func(to process.ID, m process.Message) bool {
		if m, is := m.(mencius.Message); is && to == 1 {
			told = append(told, m)
		}
		return true
	}
	return &told
}

// The owner may still suggest in the instance that ends its SKIP.
func TestASkipDecidesOnlyItsSendersInstancesBelowItsEnd(t *testing.T) {
	c := traffictest.Start(t, "mencius", 3, windowOf(4))
	isolate(c)
	hand(c, 2, 3, mencius.Skip{From: 2, Below: 5})
	for i, want := range []tob.State{tob.Vacant, tob.Decided, tob.Vacant, tob.Vacant, tob.Vacant} {
		require.Equal(t, want, c.Process(3).TOB().Log().State(register.Instance(i+1)), "L%d", i+1)
	}
}

func TestAnInstanceIsClaimedOnceAndThoseBelowItBegin(t *testing.T) {
	c := traffictest.Start(t, "mencius", 5, windowOf(1))
	told := isolate(c)
	for range 2 {
		c.Send(5)
		c.Pass(traffictest.Step)
	}
	require.Equal(t, []mencius.Message{mencius.Claim{Instance: 5}}, *told)
	require.EqualValues(t, 4, c.Process(5).TOB().Log().Highest())
}

func TestAnOwnerWithMessagesSkipsOnceASuggestionIsAheadOfIt(t *testing.T) {
	c := traffictest.Start(t, "mencius", 5, windowOf(1))
	told := isolate(c)
	c.Send(2)
	suggest(c, 2, 3) // L3 is Limits.Ahead beyond L1.
	require.Contains(t, *told, mencius.Skip{From: 2, Below: 3})
}

// The first reservation ends below L9. The suggestion in L5 moves that end to L13.
func TestTheReservationStaysMoreThanAWindowAhead(t *testing.T) {
	c := traffictest.Start(t, "mencius", 3, windowOf(4))
	told := isolate(c)
	suggest(c, 3, 5)
	c.Crash(3)
	c.Start(3)
	c.Send(3)
	c.Pass(traffictest.Step)
	require.Contains(t, *told, mencius.Claim{Instance: 15})
}

// Only the leader tries again, so the two do not outbid each other.
func TestAnOwnerTriesADoubtfulInstanceOnce(t *testing.T) {
	c := traffictest.Start(t, "mencius", 3, windowOf(2))
	c.Crash(2)
	c.Start(2)
	var rounds []register.Round
	c.Lose = func(_ process.ID, m process.Message) bool {
		if read, is := m.(register.Read); is && read.Round.Process == 2 {
			rounds = append(rounds, read.Round)
		}
		_, isWrite := m.(register.Write)
		return isWrite
	}
	higher := register.Round{Number: 9, Process: 1, Incarnation: 1}
	c.Call(1, func() { c.Process(1).TOB().Log().Propose(2, higher, tob.Noop()) })
	c.Pass(roundTrip)
	hand(c, 3, 2, mencius.Claim{Instance: 3})
	c.Pass(4 * roundTrip)
	require.Len(t, slices.Compact(rounds), 1)
}

// The suggestion in L2 may be what is arriving, so the leader does not revoke L2 meanwhile.
func TestNothingIsLateWhileALongPacketArrives(t *testing.T) {
	c := traffictest.Start(t, "mencius", 3, windowOf(4))
	c.Broadcast(1)
	revoked := false
	c.Lose = func(_ process.ID, m process.Message) bool {
		_, isRead := m.(register.Read)
		_, isOwn := m.(mencius.Message)
		_, isUpdate := m.(tob.Update)
		revoked = revoked || isRead
		return isOwn || isUpdate
	}
	c.Send(3)
	patience := seasons.DefaultOptions().Omega.Timeout
	for range 8 {
		c.Call(1, func() { c.Process(1).Arriving(2) })
		c.Pass(patience / 2)
	}
	require.False(t, revoked)
	c.Pass(3 * patience)
	require.True(t, revoked)
}

func TestME1ASuggestionCountsAsAUse(t *testing.T) {
	c := traffictest.Start(t, "mencius", 3, windowOf(4))
	var facts []string
	c.Trace = sim.TraceTo(func(e sim.TraceEvent) {
		if strings.HasPrefix(e.Text, "uses(") {
			facts = append(facts, e.Text)
		}
	})
	c.Broadcast(1)
	require.Equal(t, []string{"uses(L1,below=L2)"}, facts)
}
