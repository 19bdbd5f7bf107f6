package vertical_test

import (
	"cmp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/internal/seasontest"
	"paxon/seasons/internal/traffictest"
	"paxon/seasons/vertical"
	"paxon/sim"
	"paxon/sim/costs"
	"paxon/tob"
)

const (
	master = "GET ackGET SET ackSET"
	steady = "WRITE ackWRITE DECISION"
)

func TestBriefConformance(t *testing.T) { seasontest.ConformsBriefly(t, "vertical", 3) }

func TestRandomRunsCompleteEpochs(t *testing.T) {
	for n := 2; n <= 5; n++ {
		traffictest.Runs(t, "spring+vertical", n, func() func(sim.TraceEvent) bool {
			return func(e sim.TraceEvent) bool { return strings.HasPrefix(e.Text, "completes(") }
		})
	}
}

func TestASpareTakesOver(t *testing.T) {
	b := seasontest.Broadcast(1)
	steps := []sim.Intervention{b, b, {Act: sim.ActCrash, Process: 2}, b, b}
	assert.Equal(t, []string{master + " " + steady, steady},
		seasontest.Play(t, "vertical", 3, 1, 2, steps...)[:2])
	assert.Equal(t, []string{
		"GET ackGET SET ackSET DECISION", "DECISION", "",
		master + " SYNC WRITE ackWRITE DECISION ackSYNC SET ackSET", steady,
	}, seasontest.Play(t, "vertical", 3, 1, 3, steps...))
}

// lineage follows the values that a leader of the cluster writes to the master.
func lineage(c *traffictest.Cluster) *string {
	var last string
	c.Lose = func(_ process.ID, m process.Message) bool {
		if set, is := m.(vertical.Master); is && set.Kind == vertical.Set {
			last = string(set.Value)
		}
		return false
	}
	return &last
}

func TestMembersAreReplacedAfterThePatience(t *testing.T) {
	o := seasons.DefaultOptions()
	c := traffictest.Start(t, "vertical", 5, o)
	set := lineage(c)
	c.Broadcast(1)
	require.Equal(t, "p1+p2+p3", *set)
	c.Crash(5)
	require.Equal(t, 2*traffictest.Step, c.Broadcast(1), "a spare is not needed")
	c.Crash(2)
	took := c.Broadcast(1)
	require.GreaterOrEqual(t, took, o.Omega.Timeout)
	require.LessOrEqual(t, took, 2*o.Omega.Timeout+20*traffictest.Step)
	c.Pass(time.Second)
	require.Equal(t, "p1+p3+p4", *set)
	require.Equal(t, 2*traffictest.Step, c.Broadcast(1))
}

// A write takes four times the patience. With a fixed patience, every epoch would end before its write.
func TestThePatienceGrows(t *testing.T) {
	o := seasons.DefaultOptions()
	c := traffictest.Start(t, "vertical", 3, o)
	since := map[register.Round]time.Duration{}
	c.Lose = func(to process.ID, m process.Message) bool {
		w, is := m.(register.Write)
		if !is || to == 1 {
			return false
		}
		since[w.Round] = cmp.Or(since[w.Round], c.Now())
		return c.Now()-since[w.Round] < 4*o.Omega.Timeout
	}
	c.Broadcast(1)
	require.Greater(t, len(since), 2)
}

// The decisions of the first epoch are erased at all copies. The new member p3 never gets them.
func TestVP2AnEpochWaitsForAMemberThatLags(t *testing.T) {
	o := seasons.DefaultOptions()
	o.Limits.CheckpointBatches = 1
	c := traffictest.Start(t, "vertical", 3, o)
	set := lineage(c)
	follow, deaf := c.Lose, true
	c.Lose = func(to process.ID, m process.Message) bool {
		_, ofBroadcast := m.(tob.Message)
		return follow(to, m) || deaf && to == 3 && ofBroadcast
	}
	c.Broadcast(1)
	c.Crash(2)
	c.Broadcast(1)
	c.Pass(time.Second)
	require.Equal(t, "p1+p2 p1+p3", *set)
	deaf = false
	c.Pass(time.Second)
	require.Equal(t, "p1+p3", *set)
}

func TestAProcessFarBehindIsNoMember(t *testing.T) {
	o := seasons.DefaultOptions()
	c := traffictest.Start(t, "vertical", 5, o)
	set := lineage(c)
	follow := c.Lose
	c.Lose = func(to process.ID, m process.Message) bool {
		_, ofBroadcast := m.(tob.Message)
		return follow(to, m) || to == 4 && ofBroadcast
	}
	for range o.Limits.Ahead {
		c.Broadcast(1)
	}
	c.Crash(2)
	c.Broadcast(1)
	c.Pass(time.Second)
	require.Equal(t, "p1+p3+p5", *set)
}

func TestCosts(t *testing.T) {
	for n, members := range map[int]int{3: 2, 4: 2, 5: 3} {
		v := seasontest.Variant(t, "vertical")
		got, err := costs.Count(costs.Config{Variant: v, Processes: n, Window: 1})
		require.NoError(t, err)
		assert.Equal(t, costs.Path{Steps: 2, Forced: 1}, got.Decision, n)
		assert.Equal(t, costs.Path{Steps: 4, Forced: 1}, got.Delivery, n)
		assert.Equal(t, []float64{float64(2*(members-1) + n), float64(members)},
			[]float64{got.Messages, got.Forced}, n)
	}
}

// The table of docs/family.md: bytes and fsyncs for a broadcast of 1,000 bytes at the leader.
func TestBytes(t *testing.T) {
	for n, want := range map[int][2][2]int{
		3: {{2116, 3}, {2084, 2}}, 4: {{3174, 4}, {3110, 2}}, 5: {{4232, 5}, {4168, 3}},
	} {
		var got [2][2]int
		for i, name := range []string{"fall+spring", "vertical"} {
			o := seasons.DefaultOptions()
			o.Limits.Window = 1
			c := traffictest.Start(t, name, n, o)
			c.Broadcast(1)
			c.Bytes = 0
			clear(c.Puts)
			c.Broadcast(1)
			got[i] = [2]int{c.Bytes, len(c.Puts)}
		}
		assert.Equal(t, want, got, n)
	}
}

func TestAnUnknownKindIsDropped(t *testing.T) {
	c := traffictest.Start(t, "vertical", 3, seasons.DefaultOptions())
	odd := vertical.Master{Kind: 9}
	require.Equal(t, "MASTER(9)", odd.String())
	c.Call(1, func() { c.Process(1).Receive(2, retransmit.Packet{From: 1, To: 1, Body: odd}) })
	c.Pass(time.Second)
	require.Zero(t, c.Puts[1])
	require.Zero(t, c.Process(1).Refused())
}
