package bench

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/bench/rtt"
	"paxon/internal/tooling/plot"
)

// inPlaces is a configuration with the processes in some places.
func inPlaces(m rtt.Matrix, duration time.Duration, s ...Setting) Config {
	n := len(m.Names)
	return Config{
		Settings: s, WarmUp: 2 * time.Second, Duration: duration, Places: m.Names,
		RoundTrip: func(a, b int) time.Duration { return m.RoundTrip(a%n, b%n) },
	}
}

// threeCities has the leader in A, 20 ms from B and 60 ms from C.
func threeCities() rtt.Matrix {
	const ms = time.Millisecond
	return rtt.Matrix{
		Names: []string{"A", "B", "C"},
		Times: [][]time.Duration{{0, 20 * ms, 60 * ms}, {20 * ms, 0, 50 * ms}, {60 * ms, 50 * ms, 0}},
	}
}

// medianAt is that of the latencies of a kind at a place, in milliseconds.
func medianAt(all []PlaceLatency, place string, kind Kind) float64 {
	return 1e3 * Point{ByPlace: all}.latencyAt(place, kind).P50
}

func TestALeaseSparesReadsAtTheLeaderTheirRoundTrip(t *testing.T) {
	s := Setting{Processes: 3, At: AtAll, Size: 64, Rate: 9, Mix: Mix{Reads: 50}}
	for variant, atLeader := range map[string]float64{"fall+spring": 20, "fall+lease=2s+spring": 0} {
		s.Variant = variant
		c := inPlaces(threeCities(), 5*time.Second, s)
		got := predictOne(t, Simulation{FixedDuration: true}, c).ByPlace
		for place, want := range map[string][2]float64{"A": {20, atLeader}, "B": {40, 20}, "C": {80, 50}} {
			assert.InDelta(t, want[0], medianAt(got, place, Delivered), 1, "%s in %s", variant, place)
			assert.InDelta(t, want[1], medianAt(got, place, Read), 1, "%s in %s", variant, place)
		}
	}
}

func TestEachFormHasTheLatenciesByPlace(t *testing.T) {
	var r Report
	for _, conflicts := range []float64{0, 2} {
		s := Setting{Processes: 3, Size: 64, Rate: 1, At: "A+B", Mix: Mix{Keyed: true, Conflicts: conflicts}}
		var repetitions []Repetition
		for _, times := range []float64{9, 1, 0.5} {
			repetitions = append(repetitions, Repetition{PerSecond: 1, P50: 1, P99: 1, Detail: &Detail{
				ByPlace: []PlaceLatency{
					{"A", Stable, 7, 0.15 * times, 0.14 * times, 0.3 * times},
					{"B", Read, 2, 0.01, 0.02, 0.03},
					{AllPlaces, Stable, 7, 0.15, 0.14 + conflicts, 3},
					{AllPlaces, Read, 2, 0.01, 0.02, 0.03},
				},
			}})
		}
		s = s.withDefaults(nil)
		r.Points = append(r.Points, pointOf(s, repetitions, sampleLimits(), sampleBandwidths()))
	}
	assert.Regexp(t, `2 % +│ rate=1 +│ stable +│ 150 / 140 / 300 +│ +│`, r.placesTable(0))

	dir := t.TempDir()
	require.NoError(t, r.savePlaces(dir))
	saved, err := os.ReadFile(filepath.Join(dir, "places.csv"))
	require.NoError(t, err)
	assert.Contains(t, string(saved), "\n2 %,rate=1,A,stable,7,150,140,300\n")

	pictures := r.pictures()
	require.Contains(t, slices.Collect(maps.Keys(pictures)), "latency-by-place-conflicts-2")
	bars := pictures["latency-by-place-conflicts-2"]
	assert.Equal(t, []string{"A", "B", AllPlaces}, bars.Groups)
	assert.Equal(t, "fall+spring, stable", bars.Bars[0].Name)
	assert.InDelta(t, 140, bars.Bars[0].Values[0].Y, 1e-9)
	assert.Equal(t, plot.Value{}, bars.Bars[0].Values[1])
	line := pictures["latency-by-conflicts"].Lines[0]
	assert.InDeltaSlice(t, []float64{0, 140, 2, 2140},
		[]float64{line.Points[0].X, line.Points[0].Y, line.Points[1].X, line.Points[1].Y}, 1e-9)
}

func TestTheTimelineFollowsALoadThatMoves(t *testing.T) {
	c := inPlaces(threeCities(), 3*time.Second, Setting{Processes: 3, At: "A/C/B", Size: 64, Rate: 20})
	c.Timeline = time.Second / 2
	p, err := Simulation{}.Run(t.Context(), c)
	require.NoError(t, err)
	picture := p.report().pictures()["timeline-mean"]
	assert.Equal(t, []plot.Mark{{Name: "at A"}, {Name: "to C", X: 1}, {Name: "to B", X: 2}}, picture.Marks)
	for slice, want := range map[int]float64{1: 20, 3: 80, 5: 40} {
		assert.InDelta(t, want, picture.Lines[0].Points[slice].Y, 1, slice)
	}
}

// underFault runs a load in all three cities for some seconds, with a fault after the first one.
func underFault(t *testing.T, s Simulation, who At) predicted {
	t.Helper()
	c := inPlaces(threeCities(), 4*time.Second,
		Setting{Processes: 3, At: AtAll, Size: 64, Outstanding: 1, Fsync: true})
	c.WarmUp, c.Timeline = 0, time.Second
	if who != "" {
		c.Kill = &Kill{Who: who, After: 0.25}
	}
	return predictOne(t, s, c)
}

func TestTheClientsOfAKilledLeaderGoOnAtTheNextOne(t *testing.T) {
	got := underFault(t, Simulation{}, AtLeader)
	assert.Equal(t, &Crash{Process: 1, At: 1}, got.Crash)
	assert.False(t, got.Gap.Open)
	assert.Greater(t, got.Gap.Seconds, 0.1, "an election and both phases")
	assert.Less(t, got.Gap.Seconds, 0.5, "no time-out")
	// B leads, 50 ms from C. The client in A is 20 ms away from it.
	assert.InEpsilon(t, 1/0.07+1/0.05+1/0.1, got.Timeline[3].PerSecond, 0.05)
}

func TestALostPlaceTakesItsLoadWithIt(t *testing.T) {
	got := underFault(t, Simulation{}, "A")
	assert.Equal(t, &Crash{Process: 1, At: 1, Place: "A"}, got.Crash)
	assert.False(t, got.Gap.Open)
	assert.Greater(t, got.Gap.Seconds, underFault(t, Simulation{}, "p1").Gap.Seconds, "there is no hint")
	assert.InEpsilon(t, 1/0.05+1/0.1, got.Timeline[3].PerSecond, 0.05)

	c := inPlaces(threeCities(), time.Second, Setting{Processes: 3, Size: 64, Outstanding: 1})
	c.Kill = &Kill{Who: "A"}
	_, err := Simulation{}.Run(t.Context(), c)
	require.ErrorContains(t, err, "kill A: expected a load in another place too")
}

func TestAClusterThatNeverComesBackIsAResult(t *testing.T) {
	c := inPlaces(threeCities().First(2), time.Second,
		Setting{Processes: 3, At: "B", Size: 64, Outstanding: 1})
	c.Kill = &Kill{Who: "A", After: 0.5} // It has p1 and p3.
	p, err := Simulation{}.Run(t.Context(), c)
	require.NoError(t, err)
	var text strings.Builder
	require.NoError(t, p.Text(&text))
	assert.Regexp(t, `│ +A │ +\d+\.\d ms, until the end`, text.String())
}

func TestASlowMachineHoldsUpOnlyThoseWhoWaitForIt(t *testing.T) {
	slow := func(who At) []Instant {
		return underFault(t, Simulation{Slow: &Slow{who, 50, 0.25}}, "").Timeline
	}
	leader, far := slow(AtLeader), slow("C")
	assert.Equal(t, far[0], leader[0], "before the fault")
	assert.Greater(t, leader[3].P50, 1.2*leader[0].P50)
	assert.InEpsilon(t, far[0].P50, far[3].P50, 0.02)
}
