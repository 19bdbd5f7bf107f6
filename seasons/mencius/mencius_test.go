package mencius_test

import (
	"fmt"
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
	"paxon/seasons/mencius"
	"paxon/sim"
	"paxon/sim/costs"
	"paxon/tob"
)

const roundTrip = 2 * traffictest.Step

// windowOf is the default options with another window, and the least Ahead for it.
func windowOf(window uint64) seasons.Options {
	o := seasons.DefaultOptions()
	o.Limits.Window, o.Limits.Ahead = window, 2*window
	return o
}

func next(c *traffictest.Cluster, p process.ID) register.Instance { return c.Process(p).TOB().Next() }

func TestBriefConformance(t *testing.T) { seasontest.ConformsBriefly(t, "mencius", 3) }

func TestAnOwnerSuggestsAndTheOthersSkip(t *testing.T) {
	b := seasontest.Broadcast(2)
	const steady = "WRITE SKIP ackWRITE DECISION"
	assert.Equal(t, []string{steady, steady}, seasontest.Play(t, "mencius", 3, 2, 1, b, b))
}

func TestEveryOwnerDeliversInOneRoundTrip(t *testing.T) {
	for _, name := range []string{"mencius", "mencius+votes"} {
		c := traffictest.Start(t, name, 5, seasons.DefaultOptions())
		for _, p := range []process.ID{3, 3, 1, 5, 2, 4, 4, 1} {
			require.Equal(t, roundTrip, c.Broadcast(p), "%s at %v", name, p)
		}
	}
}

// Trap M7. The first message waits for the suspicion. The others find the instances of p3 revoked.
func TestRevocationStaysAhead(t *testing.T) {
	o := seasons.DefaultOptions()
	c := traffictest.Start(t, "mencius", 3, o)
	c.Broadcast(2)
	c.Crash(3)
	require.Greater(t, c.Broadcast(2), o.Omega.Timeout/2)
	c.Pass(4 * roundTrip)
	for range 3 * o.Limits.Window {
		require.Equal(t, roundTrip, c.Broadcast(2))
	}
}

// Trap M4. Nobody suspects p3.
func TestALateInstanceIsRevoked(t *testing.T) {
	o := seasons.DefaultOptions()
	c := traffictest.Start(t, "mencius", 3, o)
	c.Broadcast(2)
	c.Lose = func(to process.ID, m process.Message) bool {
		switch m.(type) {
		case register.Message, tob.Message, mencius.Message:
			return to == 3
		}
		return false
	}
	require.InDelta(t, 3*o.Omega.Timeout/2, c.Broadcast(2), float64(o.Omega.Timeout))
}

// Trap M6. The leader revokes L2 while the suggestion of p2 is lost. The message gets a later instance.
func TestARevokedSuggestionComesAgain(t *testing.T) {
	c := traffictest.Start(t, "mencius", 5, seasons.DefaultOptions())
	c.Lose = func(to process.ID, m process.Message) bool {
		switch m := m.(type) {
		case register.Write:
			return m.Instance == 2 && m.Round.Number == 0 && to != 2
		case register.Read:
			return to == 2
		}
		return false
	}
	c.Broadcast(2)
	require.Equal(t, register.Instance(8), next(c, 2))
}

// Trap M8. No message waits for a timer, whether one process has messages or all have.
func TestAWindowBelowTheNumberOfOwners(t *testing.T) {
	const n = 7
	for window := uint64(1); window <= 4; window++ {
		c := traffictest.Start(t, "mencius", n, windowOf(window))
		for _, p := range []process.ID{7, 7, 6, 1} {
			require.LessOrEqual(t, c.Broadcast(p), n*roundTrip, "window %d", window)
		}
		before := next(c, 1)
		for _, p := range c.All() {
			c.Send(p)
		}
		c.Pass(2 * n * roundTrip)
		require.Equal(t, before+n, next(c, 1), "window %d: each owner has used its next instance", window)
		for _, p := range c.All() {
			require.Zero(t, c.Process(p).TOB().Waiting(), "window %d", window)
		}
	}
}

func TestALostClaimCostsOneTimeOut(t *testing.T) {
	o := windowOf(1)
	c := traffictest.Start(t, "mencius", 7, o)
	c.Lose = func(_ process.ID, m process.Message) bool {
		if read, is := m.(register.Read); is {
			assert.Equal(t, register.Instance(1), read.Instance, "no other instance was in the window")
		}
		_, is := m.(mencius.Claim)
		return is
	}
	require.InDelta(t, 3*o.Omega.Timeout/2, c.Broadcast(7), float64(o.Omega.Timeout)/2)
}

// Process p3 learns no decision, so its next instance is beyond its window. It could starve if it skipped.
func TestAnOwnerWithMessagesKeepsItsInstance(t *testing.T) {
	o := seasons.DefaultOptions()
	o.Limits.Window = 4
	c := traffictest.Start(t, "mencius", 3, o)
	var skips []mencius.Skip
	c.Lose = func(to process.ID, m process.Message) bool {
		if skip, is := m.(mencius.Skip); is && to == 1 && mencius.Owner(skip.From, c.All()) == 3 {
			skips = append(skips, skip)
		}
		_, ofBroadcast := m.(tob.Message)
		return ofBroadcast && to == 3
	}
	c.Broadcast(1)
	c.Broadcast(1)
	c.Send(3)
	c.Send(1)
	c.Pass(10 * roundTrip)
	require.Equal(t, []mencius.Skip{{From: 3, Below: 4}}, skips)
	c.Lose = nil
	c.Pass(o.Omega.Timeout * 2 / 3)
	require.Equal(t, register.Instance(8), next(c, 3), "p3 has suggested in L6, and p1 in L7")
	require.Zero(t, c.Process(3).TOB().Waiting())
}

// Trap M9. The owner cannot keep a decision that far ahead. Its heartbeats tell of the instance.
func TestASkippedInstanceHasBegun(t *testing.T) {
	c := traffictest.Start(t, "mencius", 3, windowOf(1))
	far := register.Write{Instance: 10, Round: register.Round{Process: 1, Incarnation: 1}, Value: tob.Noop()}
	c.Call(3, func() { c.Process(3).Receive(1, retransmit.Packet{From: 1, To: 1, Body: far}) })
	c.Pass(4 * time.Second) // L3, L6 and L9 become late, one after the other.
	require.Equal(t, register.Instance(10), next(c, 2))
}

// Process p3 learns no decision, and has a message that it cannot suggest.
func TestAnOwnerFarBehindSkips(t *testing.T) {
	o := seasons.DefaultOptions()
	c := traffictest.Start(t, "mencius", 3, o)
	c.Lose = func(to process.ID, m process.Message) bool {
		_, ofBroadcast := m.(tob.Message)
		return ofBroadcast && to == 3
	}
	for next(c, 1) < next(c, 3)+register.Instance(o.Limits.Ahead) {
		c.Broadcast(1)
	}
	c.Send(3)
	for range o.Limits.Ahead {
		require.Equal(t, roundTrip, c.Broadcast(1))
	}
	c.Lose = nil
	c.Pass(time.Second)
	require.Zero(t, c.Process(3).TOB().Waiting())
}

// Trap M5. The owner revokes the rest of its reservation, and needs no time-out for that.
func TestME1ARestartBeginsBehindTheReservation(t *testing.T) {
	o := seasons.DefaultOptions()
	c := traffictest.Start(t, "mencius", 3, o)
	c.Broadcast(2)
	c.Crash(2)
	c.Start(2)
	c.Pass(time.Second)
	require.Less(t, c.Broadcast(2), 10*roundTrip)
	require.Greater(t, next(c, 2), register.Instance(2*o.Limits.Window))
	require.Equal(t, roundTrip, c.Broadcast(2))
}

// Trap M9. Only p1 has heard the CLAIM of p2, and no process has heard its SKIP.
func TestASkipOutlivesAllWhoKnowOfIt(t *testing.T) {
	c := traffictest.Start(t, "mencius", 3, windowOf(1))
	c.Lose = func(to process.ID, m process.Message) bool {
		_, is := m.(mencius.Claim)
		return !is || to != 1
	}
	c.Send(2)
	c.Pass(roundTrip)
	require.Equal(t, []register.Instance{2, 1, 1}, []register.Instance{next(c, 1), next(c, 2), next(c, 3)})
	c.Crash(1)
	c.Crash(2)
	c.Start(2)
	c.Lose = nil
	c.Pass(2 * time.Second)
	require.Greater(t, next(c, 3), register.Instance(1))
}

func TestME3ASuspectAloneBeginsNoInstance(t *testing.T) {
	c := traffictest.Start(t, "mencius", 3, seasons.DefaultOptions())
	c.Crash(3)
	c.Pass(2 * time.Second)
	require.Equal(t, register.Instance(1), next(c, 1))
	require.Zero(t, c.Bytes)
}

func TestME3AnIdleClusterIsQuiet(t *testing.T) {
	for _, window := range []uint64{1, 4, 16} {
		c := traffictest.Start(t, "mencius", 5, windowOf(window))
		require.Equal(t, register.Instance(1), next(c, 2))
		for i, fault := range []func(){
			func() {},
			func() { c.Crash(5) },
			func() { c.Crash(1) },
			func() { c.Start(1) },
			func() {
				c.Crash(2)
				c.Crash(3)
				c.Crash(4)
				c.Start(2)
				c.Start(3)
				c.Start(4)
			},
		} {
			fault()
			c.Broadcast(2)
			last := next(c, 2)
			c.Pass(2 * time.Second)
			require.LessOrEqual(t, next(c, 2), last+register.Instance(2*window)+5, "%d, fault %d", window, i)
			before := fmt.Sprint(c.Bytes, c.Puts)
			c.Pass(2 * time.Second)
			require.Equal(t, before, fmt.Sprint(c.Bytes, c.Puts), "window %d, fault %d", window, i)
		}
	}
}

func TestRandomRunsSkipClaimAndRevoke(t *testing.T) {
	for i, prefix := range []string{"SKIP(", "CLAIM(", "READ("} {
		traffictest.Runs(t, "mencius", 2+2*i, func() func(sim.TraceEvent) bool {
			return func(e sim.TraceEvent) bool { return strings.HasPrefix(e.Text, prefix) }
		})
	}
}

// The table of docs/family.md. One process broadcasts, so each of the others skips once for each message.
func TestCosts(t *testing.T) {
	for _, n := range []int{3, 5} {
		counts := map[string]int{"mencius": (n + 2) * (n - 1), "mencius+votes": 2 * n * (n - 1)}
		for name, messages := range counts {
			v := seasontest.Variant(t, name)
			got, err := costs.Count(costs.Config{Variant: v, Processes: n, Window: 16, InFlight: 1})
			require.NoError(t, err)
			assert.Equal(t, costs.Path{Steps: 2, Forced: 1}, got.Delivery, "%s of %d", name, n)
			assert.InDelta(t, messages, got.Messages, 0, "%s of %d", name, n)
			assert.InDelta(t, float64(n)+float64(n*n)/16, got.Forced, 0.35, "%s of %d", name, n)
		}
	}
}
