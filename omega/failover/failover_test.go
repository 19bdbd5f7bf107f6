package failover_test

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/omega"
	"paxon/omega/failover"
	"paxon/process"
)

// The traps are those of docs/traps.md.

// Trap F18. The first heartbeats of p1 are the last to arrive.
func TestTheStartOfAClusterHasNoNews(t *testing.T) {
	c := started(t, 3, func(c *cluster) {
		c.delay = func(from, _ process.ID) time.Duration { return time.Duration(4-from) * ms }
	})
	require.Greater(t, c.firstEarly, 3*interval, "before that, each process trusts itself or none")
}

// Trap F3.
func TestALeaderResignsAndWaitsForItsSuccessor(t *testing.T) {
	c := started(t, 3)
	c.pause(true, 2)
	c.at(1).Resign()
	c.run(ms)
	require.Equal(t, ids{2, 2}, c.trusted(1, 3))
	require.False(t, c.at(1).Relieved(), "p2 does not trust itself yet")
	c.pause(false, 2)
	c.run(ms)
	require.True(t, c.at(1).Relieved())
	for p := range process.ID(3) {
		require.Equal(t, omega.Resigned, c.at(p+1).WhyLeft(1))
	}
}

// An election by a majority names p1 until then, so its lease would stay.
func TestALeaderThatResignsWaitsWhileAQuorumTrustsIt(t *testing.T) {
	c := started(t, 5)
	c.pause(true, 3, 4, 5)
	c.at(1).Resign()
	c.run(ms)
	require.Equal(t, ids{2, 2}, c.trusted(1, 2))
	require.False(t, c.at(1).Relieved())
	c.pause(false, 3)
	c.run(ms)
	require.True(t, c.at(1).Relieved())
}

func TestOnlyALeaderWithASuccessorWaits(t *testing.T) {
	c := started(t, 3)
	c.at(2).Resign()
	require.True(t, c.at(2).Relieved())
	c.at(3).Resign()
	c.run(ms)
	c.at(1).Resign()
	require.True(t, c.at(1).Relieved())
}

func TestAHintMovesTheLeaderWithinRoundTrips(t *testing.T) {
	c := started(t, 3)
	c.pause(true, 1)
	c.at(2).Hint(1)
	c.at(3).Hint(1)
	c.run(ms)
	require.Equal(t, ids{2, 2}, c.at(3).Outputs(), "p3 knows whom p2 trusts")
	require.Equal(t, omega.Disconnected, c.at(3).WhyLeft(1))
}

func TestTheCauseComesFromThoseThatNoticedFirst(t *testing.T) {
	c := started(t, 3)
	c.pause(true, 1)
	c.at(2).Hint(1)
	c.run(ms)
	require.Equal(t, omega.Disconnected, c.at(3).WhyLeft(1))
	c.run(timeout)
	require.Equal(t, omega.TimedOut, c.at(3).WhyLeft(1))
}

func TestOM1FalseHintsAreObeyedOnlyForAWhile(t *testing.T) {
	c := started(t, 3)
	hint := func() {
		for range 100 {
			c.at(2).Hint(1)
			c.run(7 * ms)
		}
	}
	hint()
	require.Equal(t, ids{2, 1}, c.ends[1].changes)
	c.start(1, 2)
	c.run(3*interval + ms)
	c.at(2).Hint(1)
	c.run(step)
	require.True(t, c.at(2).Suspects(1), "a new incarnation has no grace")
}

func TestAFalseHintLeavesTheTimeout(t *testing.T) {
	c := started(t, 3)
	c.at(2).Hint(1)
	c.run(2 * interval)
	c.pause(true, 1)
	c.run(timeout + ms)
	require.Equal(t, ids{2, 2}, c.trusted(2, 3))
}

// Trap F14.
func TestAloneBeginsWithAGraceAndDeposesNobody(t *testing.T) {
	c := started(t, 3, func(c *cluster) {
		c.adjust = func(_ process.ID, config *omega.Config, _ *omega.Hooks) { config.Alone = true }
	})
	c.pause(true, 1)
	c.waiting = true
	c.at(2).Hint(1)
	c.run(90 * ms)
	require.Equal(t, ids{1, 1}, c.trusted(2, 3))
	c.run(20 * ms)
	require.Equal(t, ids{2, 1}, c.trusted(2, 3))
}

// Trap F16.
func TestAFrozenLeaderIsDeposedAndStaysSo(t *testing.T) {
	for _, n := range []int{3, 5} {
		c := started(t, n)
		c.pause(true, 1)
		c.waiting = true
		c.run(16 * ms)
		require.Equal(t, ids{2, 2}, c.trusted(2, 3))
		require.True(t, c.at(2).Suspects(1), "the next leader must not rely on p1")
		require.Equal(t, omega.Silent, c.at(3).WhyLeft(1))
		for range 10 { // It limps.
			c.pause(false, 1)
			c.run(10 * ms)
			c.pause(true, 1)
			c.run(90 * ms)
		}
		require.Equal(t, ids{2}, c.ends[2].changes)
		require.Equal(t, ids{2}, c.trusted(1))
		require.Equal(t, omega.Silent, c.at(1).WhyLeft(1))
	}
}

func TestADeposedProcessLeadsIfNoOtherCan(t *testing.T) {
	c := started(t, 3)
	c.freeze(1, 30*ms)
	c.at(2).Resign()
	c.at(3).Resign()
	c.run(ms)
	require.Equal(t, ids{1, 1, 1}, c.trusted(1, 2, 3))
}

func TestAnIdleClusterHasNoTicksAndDeposesNobody(t *testing.T) {
	c := started(t, 3)
	c.early = 0
	c.pause(true, 1)
	c.run(200 * ms)
	require.Equal(t, ids{1, 1}, c.trusted(2, 3))
	require.Zero(t, c.early)
	require.Equal(t, 3, c.ends[1].clock.Timers(), "a beat, and a time-out for each other")
}

// Trap F4. The heartbeats of the leader wait behind long messages.
func TestAnyPacketCountsAsLife(t *testing.T) {
	c := started(t, 3)
	c.pause(true, 1)
	c.waiting = true
	for range 20 {
		c.run(10 * ms)
		c.at(3).Alive(1)
	}
	require.Equal(t, ids{1, 1}, c.trusted(2, 3))
}

// Trap F4. The followers are close to each other, and far from the leader.
func TestLatencyAloneNeverDeposes(t *testing.T) {
	c := started(t, 3, func(c *cluster) {
		c.delay = func(from, to process.ID) time.Duration {
			if from == 1 || to == 1 {
				return 12 * ms
			}
			return step
		}
	})
	c.waiting = true
	c.run(2 * time.Second)
	require.Empty(t, c.ends[1].changes)
	c.pause(true, 1)
	c.run(150 * ms)
	require.Equal(t, ids{2, 2}, c.trusted(2, 3))
}

// Each follower restarts, and its first heartbeats are lost. A heartbeat of the distant leader then arrives
// right after the first probe, with the answer to the former incarnation.
func TestAnAnswerToAFormerIncarnationMeasuresNoDistance(t *testing.T) {
	c := started(t, 3, func(c *cluster) {
		c.delay = func(from, to process.ID) time.Duration {
			if from == 1 || to == 1 {
				return 12 * ms
			}
			return step
		}
	})
	c.run(6 * ms)
	for _, p := range []process.ID{2, 3} {
		c.start(p, 2)
		c.ends[p-1].net.Take()
		c.run(10*interval + 5*step)
	}
	c.waiting = true
	c.run(time.Second)
	require.Equal(t, ids{1, 1, 1}, c.trusted(1, 2, 3))
}

func TestPatienceFollowsTheNoiseOfTheOtherFollowers(t *testing.T) {
	c := started(t, 3)
	c.waiting = true
	c.delay = func(from, to process.ID) time.Duration {
		if from != 1 && to != 1 {
			return 10 * ms
		}
		return step
	}
	c.run(200 * ms)
	c.delay = func(_, _ process.ID) time.Duration { return step }
	c.freeze(1, 35*ms)
	require.Empty(t, c.ends[1].changes)
}

// Trap F6.
func TestAPauseOfAllOrOfAFollowerDeposesNobody(t *testing.T) {
	for _, paused := range []ids{{1, 2, 3}, {1, 2}, {3}} {
		c := started(t, 3)
		c.waiting = true
		for range 10 {
			c.pause(true, paused...)
			c.run(50 * ms)
			c.pause(false, paused...)
			c.run(50 * ms)
		}
		require.Empty(t, c.ends[2].changes, paused)
	}
}

func TestOneFollowerCannotDepose(t *testing.T) {
	c := started(t, 3)
	c.waiting = true
	c.delay = func(from, to process.ID) time.Duration {
		if from == 1 && to == 3 {
			return time.Hour
		}
		return step
	}
	c.run(200 * ms)
	require.Equal(t, ids{1, 1, 1}, c.trusted(1, 2, 3))
}

// Traps F7 and F8. Each leader in turn pauses for 40 ms.
func TestOM1PatienceDoublesAndOnlyDeliveriesHalveIt(t *testing.T) {
	c := started(t, 3)
	deposes := func() bool {
		leader := c.trusted(1)[0]
		c.freeze(leader, 40*ms)
		return c.trusted(1)[0] != leader
	}
	require.Equal(t, []bool{true, true, false}, []bool{deposes(), deposes(), deposes()})
	c.run(11 * time.Second)
	require.False(t, deposes())
	for range 220 {
		for _, e := range c.ends {
			e.next++
		}
		c.run(interval)
	}
	require.True(t, deposes())
}

// Trap F1. Requests wait, and the leader sends nothing but heartbeats.
func TestEarlyHeartbeatsAreBounded(t *testing.T) {
	c := started(t, 5, func(c *cluster) {
		c.adjust = func(_ process.ID, config *omega.Config, _ *omega.Hooks) { config.Tick = 3 * step }
	})
	const intervals, links = 4, 5 * 4
	c.waiting, c.early = true, 0
	for range intervals * interval / ms {
		c.prefer(1)
		c.run(ms)
	}
	require.Greater(t, c.early, intervals*links*16)
	require.LessOrEqual(t, c.early, (intervals+1)*links*failover.MostEarly)
}

// Trap F9.
func TestOM1WithAnEarlierBuild(t *testing.T) {
	c := started(t, 5, level(5, omega.ByTimeout))
	c.freeze(1, 30*ms)
	require.Equal(t, ids{2, 2, 2, 2, 2}, c.trusted(1, 2, 3, 4, 5))
	c.freeze(2, 60*ms)
	require.Equal(t, ids{3, 3, 3, 3, 3}, c.trusted(1, 2, 3, 4, 5))

	c.adjust = func(_ process.ID, config *omega.Config, _ *omega.Hooks) { config.Failover = omega.ByTimeout }
	c.start(1, 2) // A downgrade: its demerits do not count any more.
	c.at(3).Resign()
	c.at(4).Resign()
	c.start(5, 3)
	c.run(4 * interval)
	require.Equal(t, ids{1, 1, 1, 1, 1}, c.trusted(1, 2, 3, 4, 5))
}

func TestAQuorumOfDoubtersIsNeeded(t *testing.T) {
	for _, other := range []func(c *cluster){
		level(1, omega.ByTimeout), level(3, omega.ByTimeout), level(3, omega.ByHints),
	} {
		c := started(t, 3, other)
		c.freeze(1, 200*ms)
		require.Empty(t, c.ends[1].changes)
	}
}

// Trap F10.
func TestAPreferredLeaderIsDeposedAndPreferredAgain(t *testing.T) {
	c := started(t, 3)
	c.prefer(3)
	c.run(interval)
	c.freeze(3, 30*ms)
	require.Equal(t, ids{1, 1, 1}, c.trusted(1, 2, 3))
	c.prefer(3)
	c.run(ms)
	require.Equal(t, ids{3, 3, 3}, c.trusted(1, 2, 3))
}

// Trap F11.
func TestTheCheapestLeaderReturnsAfterAProbationThatDoubles(t *testing.T) {
	c := started(t, 3, func(c *cluster) {
		c.adjust = func(_ process.ID, _ *omega.Config, h *omega.Hooks) {
			h.Cost = func(p process.ID) uint64 { return uint64(p) }
		}
	})
	for _, probation := range []time.Duration{10 * time.Second, 20 * time.Second} {
		c.freeze(1, 60*ms)
		c.run(probation - 4*interval)
		require.Equal(t, ids{2, 2, 2}, c.trusted(1, 2, 3))
		c.run(4 * interval)
		require.Equal(t, ids{1, 1, 1}, c.trusted(1, 2, 3))
	}
}

func TestWithoutCostsNobodyIsPardoned(t *testing.T) {
	c := started(t, 3)
	c.freeze(1, 30*ms)
	c.run(11 * time.Second)
	require.Equal(t, ids{2}, c.ends[2].changes)
}

// Trap F12. p1 lags, and then has caught up for a moment, while its peers send early heartbeats.
func TestOM2EarlyHeartbeatsAreNoClock(t *testing.T) {
	c := started(t, 3)
	c.prefer(2)
	c.ends[1].next, c.ends[2].next = 100, 100
	c.run(2*interval + 5*ms)
	require.False(t, c.at(1).Fit())
	c.ends[0].next = 100
	for range 4 {
		c.prefer(2)
		c.run(ms)
	}
	require.False(t, c.at(1).Fit())
	c.run(2 * interval)
	require.True(t, c.at(1).Fit())
}

func TestTheLongestStandingFitsIntoAHeartbeat(t *testing.T) {
	s := failover.Standing{
		Early: true, Resigned: true, Rallies: true, Silent: true, Doubts: math.MaxUint32,
		Probe: math.MaxUint64, Answer: math.MaxUint64,
		Left: failover.Departure{Process: 7, Cause: omega.Unfit},
	}
	var longest []byte
	for {
		parsed, ok := failover.ParseStanding(s.Bytes())
		if !ok {
			break
		}
		require.Equal(t, s, parsed)
		longest = s.Bytes()
		s.Records = append(s.Records, failover.Record{
			Process: math.MaxUint32, Times: math.MaxUint32, Demerits: math.MaxUint32, Pardoned: true,
		})
	}
	require.Greater(t, len(s.Records), 50)
	require.LessOrEqual(t, len(longest), omega.MaxExtra)
}

func FuzzStanding(f *testing.F) {
	f.Add(failover.Standing{Doubts: 1, Rallies: true, Probe: 99}.Bytes())
	f.Add(failover.Standing{Records: []failover.Record{{Process: 2, Times: 1, Demerits: 3}}}.Bytes())
	f.Add(failover.Standing{Records: []failover.Record{{Process: 1, Demerits: 3}, {Process: 9}}}.Bytes())
	f.Fuzz(func(t *testing.T, told []byte) {
		c := started(t, 3)
		c.at(2).Receive(3, omega.Heartbeat{Extras: []omega.Extra{{Of: failover.Extra, Bytes: told}}})
		c.run(2 * interval)
		all := c.trusted(1, 2, 3)
		require.Equal(t, ids{all[0], all[0], all[0]}, all)
	})
}

// After a pause, a process finds the probes of many intervals.
func TestAnswersAreBounded(t *testing.T) {
	const probes = 1000
	c := started(t, 3)
	h, _ := c.at(3).Heartbeat()
	for probe := range uint64(probes) {
		s := failover.Standing{Early: true, Probe: probes + probe}
		h.Extras = []omega.Extra{{Of: failover.Extra, Bytes: s.Bytes()}}
		c.at(2).Receive(3, h)
	}
	c.early = 0
	c.run(step)
	require.Positive(t, c.early)
	require.LessOrEqual(t, c.early, failover.MostEarly)
}

// The leader sends nothing but heartbeats, and its round trip varies between 20 and 22 ms.
func TestAPingAllowsForJitter(t *testing.T) {
	c := started(t, 3, func(c *cluster) {
		c.delay = func(_, _ process.ID) time.Duration { return 10 * ms }
	})
	c.delay = func(_, _ process.ID) time.Duration { return 10*ms + c.now%(11*step) }
	c.waiting = true
	for end := c.now + time.Second; c.now < end; c.run(ms) {
		for _, f := range c.flights {
			s, _ := failover.ParseStanding(f.beat.Extra(failover.Extra))
			require.Zero(t, s.Doubts)
		}
	}
}
