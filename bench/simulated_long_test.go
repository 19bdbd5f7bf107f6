//go:build long

package bench

import (
	"encoding/json"
	"math"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/bench/rtt"
	"paxon/seasons/catalog"
)

// recordedRun is a line of the file that testdata/recorded/record.sh writes.
type recordedRun struct {
	Setting
	PerSecond  float64     `json:"rate"`
	P50        float64     `json:"p50"`
	WarmUp     float64     `json:"warmUp"`
	Duration   float64     `json:"duration"`
	RoundTrips [][]float64 `json:"roundTrips"`
}

// These runs keep within less than the bounds of docs/simulated-benchmarks.md. The costs are the defaults.
// The times are those of the real run, because a run within the first window of instances is slower.
func TestPredictionsMatchRecordedRuns(t *testing.T) {
	file, err := os.Open("testdata/recorded/runs.ndjson")
	require.NoError(t, err)
	defer file.Close()
	type pair struct {
		recorded recordedRun
		got      predicted
	}
	var all []pair
	var rates, medians []float64
	for lines := json.NewDecoder(file); lines.More(); {
		var r recordedRun
		require.NoError(t, lines.Decode(&r))
		config := simulatedConfig(r.Setting)
		config.WarmUp, config.Duration = duration(r.WarmUp), duration(r.Duration)
		if r.RoundTrips != nil {
			config.RoundTrip = func(a, b int) time.Duration { return duration(r.RoundTrips[a][b] / 1e3) }
		}
		got := predictOne(t, Simulation{FixedWarmUp: true, FixedDuration: true}, config)
		rate, median := got.PerSecond/r.PerSecond-1, got.P50/r.P50-1
		t.Logf("rate %+5.1f %%, p50 %+5.1f %%: %v: %s", 100*rate, 100*median, got.Setting, got.verdict())
		all = append(all, pair{r, got})
		rates, medians = append(rates, math.Abs(rate)), append(medians, math.Abs(median))
	}
	require.GreaterOrEqual(t, len(all), 24)
	assertBounds(t, "rate", rates, 0.05, 0.15)
	assertBounds(t, "median latency", medians, 0.05, 0.15)
	apart := 0
	for _, a := range all {
		for _, b := range all {
			rival := b.recorded.Setting
			rival.Variant = a.recorded.Variant
			if rival == a.recorded.Setting && a.got.PerSecond >= 1.25*b.got.PerSecond {
				apart++
				assert.Greater(t, a.recorded.PerSecond, b.recorded.PerSecond, "%v over %s",
					a.got.Setting, b.got.Variant)
			}
		}
	}
	t.Logf("%d pairs are predicted 25 %% apart", apart)
	assert.Positive(t, apart)
}

// recordedPlaces is a line of the file that testdata/recorded/record-places.sh writes.
type recordedPlaces struct {
	recordedRun
	ByPlace []PlaceLatency `json:"byPlace"`
	Gaps    []float64      `json:"gaps"` // Of a client in Paris, after the leader was killed.
}

// The bounds are those that docs/simulated-benchmarks.md states.
func TestPredictionsMatchRecordedPlaces(t *testing.T) {
	places, err := rtt.ReadFile("testdata/recorded/continents.csv")
	require.NoError(t, err)
	file, err := os.Open("testdata/recorded/places.ndjson")
	require.NoError(t, err)
	defer file.Close()
	var errs []float64
	compare := func(what string, got, recorded float64) {
		t.Logf("%s: %.1f ms, and %.1f ms in the real run", what, 1e3*got, 1e3*recorded)
		if recorded > 0.02 { // Otherwise no distance sets it.
			errs = append(errs, math.Abs(got/recorded-1))
		}
	}
	for lines := json.NewDecoder(file); lines.More(); {
		var r recordedPlaces
		require.NoError(t, lines.Decode(&r))
		c := inPlaces(places, duration(r.Duration), r.Setting)
		if c.WarmUp = duration(r.WarmUp); len(r.Gaps) > 0 {
			c.Kill, c.Client, c.LoadPlace = &Kill{AtLeader, 0.3}, true, slices.Index(places.Names, "Paris")
		}
		got := predictOne(t, Simulation{FixedWarmUp: true, FixedDuration: true}, c)
		if len(r.Gaps) > 0 {
			compare(r.Variant+", gap", got.Gap.Seconds, SpreadOf(r.Gaps).Median)
		}
		for _, l := range r.ByPlace {
			median := medianAt(got.ByPlace, l.Place, l.Kind) / 1e3
			compare(r.Variant+", "+string(l.Kind)+" in "+l.Place, median, l.P50)
		}
	}
	require.GreaterOrEqual(t, len(errs), 50)
	assertBounds(t, "median latency", errs, 0.07, 0.2)
}

// assertBounds bounds the median of some errors, nine in ten of them, and the worst.
func assertBounds(t *testing.T, name string, errs []float64, half, most float64) {
	t.Helper()
	slices.Sort(errs)
	median, nineInTen, worst := errs[len(errs)/2], errs[(9*len(errs)-1)/10], errs[len(errs)-1]
	t.Logf("%s: median %.1f %%, nine in ten %.1f %%, worst %.1f %%",
		name, 100*median, 100*nineInTen, 100*worst)
	assert.LessOrEqual(t, median, half, name)
	assert.LessOrEqual(t, nineInTen, most, name)
	assert.LessOrEqual(t, worst, 0.35, name)
}

func TestEveryVariantIsSimulated(t *testing.T) {
	for _, e := range (*catalog.Catalog)(nil).All() {
		n := e.Usual(5)
		if e.Check(n) != nil {
			n = e.Usual(3)
		}
		settings := Dimensions{
			Processes: []int{n}, Variants: []string{e.Name}, Fsync: []bool{true}, Sizes: []int{128},
			Outstandings: []int{1, 64, 1024, 8192}, // The default loads of the command.
		}.Settings()
		config := simulatedConfig(settings...)
		config.WarmUp, config.Duration = 5*time.Millisecond, 20*time.Millisecond
		p, err := Simulation{}.Run(t.Context(), config)
		require.NoError(t, err, e.Name)
		require.Equal(t, len(settings), p.Len(), e.Name)
		assert.Greater(t, p.points[1].PerSecond, 500., e.Name)
		assert.False(t, p.points[1].LeaderChanged, e.Name)
	}
}

func TestTheLargestClusterIsSimulated(t *testing.T) {
	s := Setting{Processes: MaxSimulated, Bandwidth: 1e9, Size: 4096, Outstanding: 16}
	var passed time.Duration
	got := predictOne(t, Simulation{Passed: func(d time.Duration) { passed = d }}, simulatedConfig(s))
	assert.InEpsilon(t, 1e9/8/(MaxSimulated-1), got.MBPerSecond*1e6, 0.05)
	assert.Positive(t, passed, "there is progress within a point")
}

func TestALargeClusterSaysThatItLacksFastFailover(t *testing.T) {
	for _, c := range []struct {
		processes int
		suspicion time.Duration
		lacks     bool
	}{{25, 0, false}, {26, 0, true}, {26, time.Second, false}} {
		config := brief(Setting{Processes: c.processes, Size: 128, Outstanding: 1})
		config.Suspicion = c.suspicion
		p, err := Simulation{}.Run(t.Context(), config)
		require.NoError(t, err)
		tables, caption := said(t, p)
		assert.Equal(t, c.lacks, strings.Contains(tables, "fast failover is off"), c)
		assert.Equal(t, c.lacks, strings.Contains(caption, "fast failover is off"), c)
		assert.NotContains(t, caption, "the leader changed", c)
	}
}
