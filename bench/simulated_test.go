package bench

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/bench/internal/model"
	"paxon/internal/tooling/plot"
)

// simulatedConfig has the times of the command.
func simulatedConfig(s ...Setting) Config {
	return Config{Settings: s, WarmUp: time.Second, Duration: 3 * time.Second}
}

func brief(s ...Setting) Config {
	return Config{Settings: s, WarmUp: 10 * time.Millisecond, Duration: 50 * time.Millisecond}
}

func predictOne(t *testing.T, s Simulation, c Config) predicted {
	t.Helper()
	p, err := s.Run(t.Context(), c)
	require.NoError(t, err)
	require.Equal(t, 1, p.Len())
	return p.points[0]
}

func TestAFullUplinkIsDividedAmongTheFollowers(t *testing.T) {
	const bits, size, inFlight = 100e6, 16 << 10, 16
	for _, n := range []int{3, 9} {
		s := Setting{Processes: n, Bandwidth: bits, Size: size, Outstanding: inFlight}
		got := predictOne(t, Simulation{}, brief(s))
		assert.InEpsilon(t, bits/8/float64(n-1), got.MBPerSecond*1e6, 0.02, n)
		assert.Equal(t, "p1 uplink, 100 %", got.verdict(), n)
		assert.InEpsilon(t, inFlight/got.PerSecond, got.P50, 0.05, "Little's law, with %d", n)
		var sent, received float64
		for _, p := range got.Each {
			sent, received = sent+p.BytesSent, received+p.BytesReceived
		}
		assert.InEpsilon(t, got.WireBytes, sent, 1e-9, n)
		assert.InEpsilon(t, got.WireBytes, received, 1e-9, n)
		assert.InEpsilon(t, size*(n-1), got.Each[0].BytesSent, 0.02, n)
	}
}

func TestDistanceSetsTheLatency(t *testing.T) {
	const roundTrip = 40 * time.Millisecond
	for at, trips := range map[At]float64{AtLeader: 1, AtOther: 2} {
		c := brief(Setting{Processes: 3, Size: 128, Outstanding: 1, At: at})
		c.RoundTrip = func(int, int) time.Duration { return roundTrip }
		got := predictOne(t, Simulation{}, c)
		assert.GreaterOrEqual(t, got.P50, trips*roundTrip.Seconds(), at)
		assert.InEpsilon(t, trips*roundTrip.Seconds(), got.P50, 0.02, at)
		assert.Equal(t, "round trips", got.verdict(), at)
	}
}

func TestRowsThatTheCostsDecideSaySo(t *testing.T) {
	costs := filepath.Join(t.TempDir(), "costs.yaml")
	require.NoError(t, os.WriteFile(costs, []byte("fsync: 5ms\n"), 0o600))
	for want, s := range map[string]Setting{
		"p1 processor":     {Processes: 15, Batch: 1, Outstanding: 64},
		"disk":             {Processes: 3, Fsync: true, Outstanding: 1},
		"round trips":      {Processes: 3, Outstanding: 1, Bandwidth: 1e9}, // Only a second run shows it.
		"the offered rate": {Processes: 3, Rate: 1000},
	} {
		s.Size = 128
		got := predictOne(t, Simulation{Costs: costs}, brief(s))
		assert.Contains(t, got.verdict(), want)
		assert.Contains(t, got.verdict(), ": follows from the assumed costs")
		if s.Fsync {
			assert.InEpsilon(t, 5e-3, got.P50, 0.15)
		}
	}
}

func TestAnOpenLoopKeepsItsRateOrFallsBehind(t *testing.T) {
	s := Setting{Processes: 3, Size: 4096, Bandwidth: 100e6, Rate: 1000, At: AtAll}
	kept := predictOne(t, Simulation{}, brief(s))
	assert.InEpsilon(t, 1000, kept.PerSecond, 0.03)
	assert.Equal(t, offeredRate, kept.Bottleneck.Resource)

	s.Rate, s.At = 20000, AtLeader
	p, err := Simulation{}.Run(t.Context(), brief(s))
	require.NoError(t, err)
	var text strings.Builder
	require.NoError(t, p.Text(&text))
	assert.Contains(t, text.String(), "p1 uplink, 100 %")
	assert.Contains(t, text.String(), "rate=20000: the cluster falls behind")
}

func TestASimulationRepeatsItself(t *testing.T) {
	c := brief(Setting{
		Processes: 4, Variant: "byzantine+fall", Size: 128, Rate: 2000, Poisson: true, At: AtAll,
	})
	first := predictOne(t, Simulation{}, c)
	assert.Equal(t, first, predictOne(t, Simulation{}, c))
}

func TestAnInterruptedSimulationKeepsItsPoints(t *testing.T) {
	s := Setting{Processes: 3, Size: 128, Outstanding: 1}
	c, stopped := brief(s, s), errors.New("stopped")
	ctx, stop := context.WithCancelCause(t.Context())
	defer stop(nil)
	c.Progress = func(done, _ int, _ Setting) {
		if done == 1 {
			stop(stopped)
		}
	}
	p, err := Simulation{}.Run(ctx, c)
	require.ErrorIs(t, err, stopped)
	assert.Equal(t, 1, p.Len())
}

func TestASimulationRefusesWhatNeedsRealProcesses(t *testing.T) {
	s := Setting{Processes: 3, Size: 128, Outstanding: 1, Callers: true}
	_, err := Simulation{}.Run(t.Context(), brief(s))
	require.EqualError(t, err, "callers in a simulation: expected none, because it needs real processes")
}

// said returns the tables of a prediction, and the caption of its picture of throughput.
func said(t *testing.T, p Prediction) (tables, caption string) {
	t.Helper()
	var text strings.Builder
	require.NoError(t, p.Text(&text))
	dir := t.TempDir()
	require.NoError(t, p.Draw(dir, plot.Style{}))
	saved, err := os.ReadFile(filepath.Join(dir, "throughput.txt"))
	require.NoError(t, err)
	return text.String(), string(saved)
}

// The first batches keep the leader busy for so long that it is deposed. The load then stays at a follower.
func TestAChangeOfLeaderInTheWarmUpIsTold(t *testing.T) {
	p, err := Simulation{}.Run(t.Context(), brief(Setting{Processes: 3, Size: 2 << 20, Outstanding: 16}))
	require.NoError(t, err)
	each := p.points[0].Each
	byOthers := each[1].BytesSent + each[2].BytesSent
	require.Greater(t, byOthers, float64(2<<20), "another process sends the values")
	assert.True(t, p.points[0].LeaderChanged)
	tables, caption := said(t, p)
	assert.Contains(t, tables, "the leader changed under the load")
	assert.Contains(t, caption, "the leader changed under the load")
}

// The answers of an overloaded leader come in batches of a megabyte, which a fixed time would cut anywhere.
func TestAnOverloadedOpenLoopHasTheRateOfItsLink(t *testing.T) {
	s := Setting{Processes: 5, Bandwidth: 10e6, Size: 4096, Rate: 1000}
	assert.InEpsilon(t, 10e6/8/4/4096, predictOne(t, Simulation{}, simulatedConfig(s)).PerSecond, 0.02)
}

func TestALinkThatIsJustFullIsTheBottleneck(t *testing.T) {
	s := Setting{Processes: 5, Bandwidth: 10e6, Size: 1024, Rate: 312}
	got := predictOne(t, Simulation{FixedDuration: true}, simulatedConfig(s))
	assert.Equal(t, "p1 uplink, 100 %", got.verdict())
	assert.True(t, got.fallsBehind())
}

func TestACostMayBeZero(t *testing.T) {
	path := filepath.Join(t.TempDir(), "costs.yaml")
	require.NoError(t, os.WriteFile(path, []byte("hop: 0s\nfsync: 2 ms\n"), 0o600))
	want := model.Default()
	want.Hop, want.Fsync = 0, 2*time.Millisecond
	got, err := readCosts(path)
	require.NoError(t, err)
	assert.Equal(t, want, got)

	require.NoError(t, os.WriteFile(path, []byte("hop: 0s\nfsync: -1ms\n"), 0o600))
	_, err = readCosts(path)
	require.ErrorContains(t, err, ":2: fsync: -1ms: expected a time with its unit, from 0s to 1s")
}

// A long iteration has writes that leave late. The answer of a shared disk must not overtake them.
func TestSharedDisksAnswerWithinTheEventLoop(t *testing.T) {
	c := brief(Setting{Processes: 3, Variant: "fall+summer", Fsync: true, Size: 128, Outstanding: 8192})
	c.WarmUp, c.Duration = 100*time.Millisecond, 300*time.Millisecond
	assert.Positive(t, predictOne(t, Simulation{FixedWarmUp: true, FixedDuration: true}, c).PerSecond)
}
