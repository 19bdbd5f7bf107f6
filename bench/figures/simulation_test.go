package figures

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/bench"
	"paxon/seasons/catalog"
)

// saturated is a cluster under as much load as it takes.
func saturated(variant string, processes int) Simulation {
	return Simulation{
		Variant: variant, Processes: processes, Window: 10, Messages: 10, Size: 1024, At: bench.AtAll,
		Costs: paperCosts(), Seed: 1, Outstanding: 100,
	}
}

func burst(s Simulation, messages int) Simulation {
	s.Outstanding, s.Burst = 0, messages
	return s
}

func rateOf(t *testing.T, s Simulation) float64 {
	t.Helper()
	v, err := s.perSecond(t.Context())
	require.NoError(t, err)
	return v
}

func TestFastIsAboveRegularAndBothFall(t *testing.T) {
	before := map[string]float64{}
	for _, n := range []int{4, 8, 16} {
		regular, fast := rateOf(t, saturated("paxos", n)), rateOf(t, saturated("fall", n))
		require.Greater(t, fast, 1.2*regular, "%d processes", n)
		if n > 4 {
			require.Less(t, fast, 0.7*before["fall"], "%d processes", n)
			require.Less(t, regular, 0.7*before["paxos"], "%d processes", n)
		}
		before["fall"], before["paxos"] = fast, regular
	}
}

func TestWhoBroadcasts(t *testing.T) {
	s := saturated("fall", 8)
	var got []float64
	for _, at := range []bench.At{bench.AtLeader, bench.AtOther, bench.AtOthers} {
		s.At = at
		got = append(got, rateOf(t, s))
	}
	require.IsIncreasing(t, got)
}

// The leader is known before the load begins, whatever the election takes.
func TestALeaderBroadcasts(t *testing.T) {
	for _, variant := range []string{"paxos", "spring", "fall+spring+winter", "crash-stop"} {
		s := burst(saturated(variant, 5), 20)
		s.At = bench.AtLeader
		require.Positive(t, rateOf(t, s), variant)
	}
}

func TestConcurrentInstancesGainWhereThereAreFewProcesses(t *testing.T) {
	gain := func(n int) float64 {
		s := burst(saturated("fall", n), 200)
		s.Messages = 1
		concurrent := rateOf(t, s)
		s.Window = 1
		return concurrent / rateOf(t, s)
	}
	require.Greater(t, gain(4), 1.5)
	require.InDelta(t, 1, gain(12), 0.1)
}

func TestALaunchThatLooksAtAllSlowsDown(t *testing.T) {
	s := burst(saturated("fall", 4), 1000)
	s.Messages = 1
	plain := rateOf(t, s)
	s.Costs.Launch = 20 * time.Microsecond
	require.Less(t, rateOf(t, s), 0.8*plain)
}

func TestThroughputGoesWithTheRateUpToAPeak(t *testing.T) {
	s := saturated("fall", 6)
	s.Messages, s.Outstanding = 1, 0
	for _, rate := range []float64{2, 8} {
		s.Rate = rate
		require.InDelta(t, 6*rate, rateOf(t, s), 0.5)
	}
	s.Rate = 10
	peak := rateOf(t, s)
	s.Rate = 30
	require.Less(t, rateOf(t, s), peak)
}

func TestForcedLogsCostLittleInBatchesAndMuchOneByOne(t *testing.T) {
	share := func(s Simulation) float64 {
		forced := rateOf(t, s)
		s.Costs = s.Costs.withoutForce()
		return forced / rateOf(t, s)
	}
	s := saturated("fall", 4)
	require.Greater(t, share(s), 0.95)
	s.Window, s.Messages = 1, 1
	require.Less(t, share(s), 0.7)
}

func TestRecoveryGrowsWithTheLogAndCheckpointsBoundIt(t *testing.T) {
	after := func(messages int, checkpoint uint64) float64 {
		s := burst(saturated("fall", 3), messages)
		s.Messages, s.Checkpoint = 1, checkpoint
		r, err := s.readTime(t.Context())
		require.NoError(t, err)
		return r
	}
	few, many := after(50, 0), after(200, 0)
	require.Greater(t, few, 50*paperCosts().Record.Seconds())
	require.Greater(t, many, 2*few)
	require.Less(t, after(200, 60), few)
}

func TestCosts(t *testing.T) {
	c := Costs{
		Byte: time.Microsecond, Record: time.Second,
		DiskBandwidth: 1000, Seek: time.Minute,
	}
	require.Equal(t, time.Minute+3500*time.Millisecond+500*time.Microsecond, c.read(3, 500))
	c.ReadEach = true
	require.Equal(t, 3*time.Minute+3500*time.Millisecond+500*time.Microsecond, c.read(3, 500))
	require.Zero(t, c.withoutForce().transfer(500))
}

func TestEveryVariantIsSimulated(t *testing.T) {
	for _, e := range (*catalog.Catalog)(nil).All() {
		s := burst(saturated(e.Name, e.Usual(3)), 20)
		s.At = bench.AtLeader
		if e.Check(s.Processes) != nil {
			s.Processes = e.Usual(5)
		}
		require.Positive(t, rateOf(t, s), e.Name)
	}
}

func TestASimulationSaysWhatItCannotRun(t *testing.T) {
	_, err := saturated("autumn", 3).perSecond(t.Context())
	require.ErrorContains(t, err, "autumn")
	s := saturated("fall", 1)
	s.At = bench.AtOther
	_, err = s.perSecond(t.Context())
	require.ErrorContains(t, err, "more processes")
	_, err = burst(saturated("fall", 3), 0).perSecond(t.Context())
	require.ErrorContains(t, err, "no load")
}
