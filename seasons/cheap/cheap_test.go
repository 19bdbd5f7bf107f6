package cheap_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/internal/seasontest"
	"paxon/seasons/internal/traffictest"
	"paxon/sim"
	"paxon/sim/costs"
	"paxon/tob"
)

type ids = []process.ID

func TestBriefConformance(t *testing.T) { seasontest.ConformsBriefly(t, "cheap+fall", 3) }

func TestCosts(t *testing.T) {
	v := seasontest.Variant(t, "cheap+fall+spring")
	for f := 1; f <= 3; f++ {
		for forwards, leader := range []bool{true, false} {
			got, err := costs.Count(costs.Config{Variant: v, Processes: 2*f + 1, Window: 1, Leader: leader})
			require.NoError(t, err)
			require.Equal(t, costs.Path{Steps: 2 + 2*forwards, Forced: 1}, got.Delivery)
			require.EqualValues(t, 3*f+forwards, got.Messages)
			require.EqualValues(t, f+1, got.Forced)
		}
	}
}

func TestHalfTheBytesAndIdleAuxiliaries(t *testing.T) {
	for f := 1; f <= 2; f++ {
		usual, err := costs.Loads(seasontest.Variant(t, "fall+spring"), 2*f+1)
		require.NoError(t, err)
		require.EqualValues(t, 2*f, usual[0].Copies)
		require.Greater(t, usual[1].Forced, 1.0, "there are checkpoints")
		for _, name := range []string{"cheap", "cheap+fall+spring", "cheap+multi"} {
			loads, err := costs.Loads(seasontest.Variant(t, name), 2*f+1)
			require.NoError(t, err)
			require.EqualValues(t, f, loads[0].Copies, name)
			for i := 1; i < len(loads); i += 2 {
				l := loads[i]
				l.Sent, l.Received = 0, 0 // An auxiliary follows the checkpoints.
				require.Zero(t, l, "%s: p%d", name, i+1)
			}
		}
	}
}

// cluster has small limits, so that a few broadcasts reach checkpoints and the end of an admission window.
type cluster struct {
	*traffictest.Cluster
	t        *testing.T
	requests map[process.ID]int // The register messages to each process.
}

func start(t *testing.T, name string, processes int) *cluster {
	t.Helper()
	o := seasons.DefaultOptions()
	o.Limits.Window, o.Limits.Ahead, o.Limits.CheckpointBatches, o.Limits.Clients = 2, 4, 8, 16
	c := &cluster{traffictest.Start(t, name, processes, o), t, map[process.ID]int{}}
	c.Lose = func(to process.ID, m process.Message) bool {
		if _, is := m.(register.Message); is {
			c.requests[to]++
		}
		return false
	}
	c.broadcasts(1, 3)
	return c
}

func (c *cluster) broadcasts(p process.ID, n int) {
	for range n {
		c.Broadcast(p)
	}
}

// settles demands that the processes come to have some members.
func (c *cluster) settles(members ids, at ...process.ID) {
	c.t.Helper()
	c.Pass(3 * time.Second)
	for _, p := range at {
		require.Equal(c.t, members, c.Process(p).TOB().Configurations.Current().Members, p)
	}
}

// idle demands that auxiliaries hold no copy and get no work, once the members have taken checkpoints.
func (c *cluster) idle(leader process.ID, auxiliaries ...process.ID) {
	c.t.Helper()
	c.broadcasts(leader, 10)
	c.Pass(time.Second)
	clear(c.requests)
	clear(c.Puts)
	c.broadcasts(leader, 40)
	for _, p := range auxiliaries {
		require.Zero(c.t, c.requests[p]+c.Puts[p], p)
		floor := register.Instance(1)
		durable, _ := c.Host(p).Store.Entries()
		for _, e := range durable {
			if stored, is := e.Record.(tob.Checkpoint); is {
				floor = stored.Next
			}
		}
		require.Less(c.t, c.Process(p).TOB().Consensus.Highest(), floor, "%v keeps copies", p)
	}
}

func TestMainProcessesFailOneByOneAndReturn(t *testing.T) {
	for _, name := range []string{"cheap", "cheap+fall+spring", "cheap+multi+spring"} {
		c := start(t, name, 5)
		c.idle(1, 2, 4)
		c.Crash(1)
		c.Broadcast(3)
		require.Positive(t, c.requests[2], "an auxiliary stands in")
		c.settles(ids{3, 5}, 2, 3, 4, 5)
		c.idle(3, 2, 4)
		c.Crash(3)
		c.settles(ids{5}, 2, 4, 5)
		c.idle(5, 2, 4)

		c.Start(1) // It does not wait for p3.
		c.settles(ids{1, 5}, 1, 2, 4, 5)
		c.Crash(5)
		c.settles(ids{1}, 1)
		c.Start(3)
		c.Start(5)
		c.settles(ids{1, 3, 5}, 1, 2, 3, 4, 5)
		require.Empty(t, c.Process(1).TOB().Configurations.Current().Learners)
		c.idle(1, 2, 4)
	}
}

func TestAllWaitForTheLastMember(t *testing.T) {
	c := start(t, "cheap+fall+spring", 3)
	c.Crash(3)
	c.settles(ids{1}, 1)
	c.Broadcast(1)
	next := c.Process(1).TOB().Next()
	c.Crash(1)
	c.Start(3)
	c.settles(ids{1, 3}, 3) // p3 cannot even learn of its demotion.
	c.Start(1)
	c.settles(ids{1, 3}, 1, 2, 3)
	require.Greater(t, c.Process(3).TOB().Next(), next)
}

// The floor of an auxiliary cannot wait for a member that is down: its admission window would close.
func TestLoadDoesNotOutrunTheDemotion(t *testing.T) {
	c := start(t, "cheap+fall", 3)
	c.Crash(3)
	c.broadcasts(1, 100)
	c.settles(ids{1}, 1, 2)
}

func TestAnAuxiliaryThatSleptStandsIn(t *testing.T) {
	c := start(t, "cheap+fall+spring", 3)
	c.Crash(2)
	c.broadcasts(1, 100)
	c.Crash(1)
	c.Start(2)
	c.Broadcast(3)
	c.settles(ids{3}, 2, 3)
}

// The history is truncated up to a floor that the auxiliary has never stored.
func TestABroadcastAtARestartedAuxiliaryDoesNotExpire(t *testing.T) {
	o := seasons.DefaultOptions()
	o.Limits.Window, o.Limits.Ahead, o.Limits.CheckpointBatches = 1, 2, 4
	o.Limits.Clients, o.Limits.ClientIdle = 2, 6
	c := &cluster{Cluster: traffictest.Start(t, "cheap+fall", 3, o)}
	c.Broadcast(3)
	c.broadcasts(1, 30)
	c.Pass(time.Second)
	for _, p := range (ids{1, 3}) {
		c.Call(p, func() { require.Greater(t, c.Process(p).TOB().Truncate(30), register.Instance(20)) })
	}
	c.Crash(2)
	c.Start(2)
	c.Broadcast(2) // The monitor fails if it expires.
}

func TestRandomRunsDemoteAndPromote(t *testing.T) {
	for name, n := range map[string]int{"cheap+fall+spring": 3, "cheap+multi": 5} {
		traffictest.Runs(t, name, n, func() func(sim.TraceEvent) bool {
			return func(e sim.TraceEvent) bool { return strings.HasPrefix(e.Text, "knows(epoch 2,") }
		})
	}
}

func TestAcceptors(t *testing.T) {
	for members, want := range map[int]ids{3: {1, 2, 3, 4, 5}, 2: {1, 2, 3}, 1: {1}} {
		c := tob.Configuration{Members: ids{1, 3, 5}[:members], Auxiliaries: ids{2, 4}}
		require.Equal(t, want, c.Acceptors())
	}
}
