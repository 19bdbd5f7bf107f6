//go:build long

package bench

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/bench/rtt"
	"paxon/examples/epaxos"
	"paxon/seasons/catalog"
)

// neededAt adds up the milliseconds that each protocol needs for a message at a place. The first place leads.
func neededAt(m rtt.Matrix, at int) map[string]float64 {
	const leader, majority, fastQuorum = 0, 3, 4
	way := func(a, b int) float64 { return 1e3 * m.RoundTrip(a, b).Seconds() / 2 }
	// votes is the time from a request at one place until another one has so many votes on it.
	votes := func(from, to, quorum int) float64 {
		var times []float64
		for acceptor := range m.Names {
			times = append(times, way(from, acceptor)+way(acceptor, to))
		}
		slices.Sort(times)
		return times[quorum-1]
	}
	phase, back := votes(leader, leader, majority), way(leader, at)
	return map[string]float64{
		"fall+spring":            way(at, leader) + phase + back,
		"mencius":                votes(at, at, majority), // The owners take turns, so none has to skip.
		"fast":                   votes(at, at, fastQuorum),
		"generalized, stable":    votes(at, at, fastQuorum),
		"generalized, delivered": votes(at, leader, fastQuorum) + 2*phase + back,
		"epaxos, stable":         votes(at, at, majority),
		"epaxos, delivered":      votes(at, at, majority) + way(at, leader) + 2*phase + back,
	}
}

func fiveRegions(t *testing.T, duration time.Duration, rate float64, conflicts ...float64) Report {
	t.Helper()
	of, err := catalog.New(epaxos.Season())
	require.NoError(t, err)
	d := Dimensions{
		Processes: []int{5}, Variants: []string{catalog.Default, "mencius", "fast", "generalized", "epaxos"},
		Fsync: []bool{true}, At: []At{AtAll}, Sizes: []int{128}, Rates: []float64{rate}, Catalog: of,
	}
	for _, share := range conflicts {
		d.Mixes = append(d.Mixes, Mix{Keyed: true, Conflicts: share})
	}
	c := inPlaces(rtt.SwiftPaxos(), duration, d.Settings()...)
	c.Catalog = of
	p, err := Simulation{FixedDuration: true}.Run(t.Context(), c)
	require.NoError(t, err)
	return p.report()
}

// The main figure of docs/study.md, under a load that has one message in flight at a time.
func TestEachBarIsTheRoundTripsOfItsProtocol(t *testing.T) {
	picture := fiveRegions(t, 20*time.Second, 1, 0).pictures()["latency-by-place"]
	m := rtt.SwiftPaxos()
	require.Equal(t, append(m.Names, AllPlaces), picture.Groups)
	require.Len(t, picture.Bars, len(neededAt(m, 0)))
	for _, bars := range picture.Bars {
		for at, place := range m.Names {
			needed := neededAt(m, at)[bars.Name]
			assert.InEpsilon(t, needed, bars.Values[at].Y, 0.05, "%s in %s", bars.Name, place)
		}
	}
}

func TestConflictsDelayOnlyPartialOrders(t *testing.T) {
	lines := fiveRegions(t, 15*time.Second, 10, 0, 100).pictures()["latency-mean-by-conflicts"].Lines
	require.Len(t, lines, 7)
	for _, l := range lines {
		none, all := l.Points[0].Y, l.Points[1].Y
		switch l.Name {
		case "generalized, stable", "epaxos, stable":
			assert.Greater(t, all, 1.3*none, l.Name)
		case catalog.Default, "mencius", "fast":
			assert.InEpsilon(t, none, all, 0.05, l.Name)
		}
	}
}

// A read of epaxos never ends. A short run must not report its writes as if they were the whole load.
func TestReadsThatNeverEndAreAnError(t *testing.T) {
	of, err := catalog.New(epaxos.Season())
	require.NoError(t, err)
	for _, at := range []At{AtAll, "B/C"} {
		s := Setting{Processes: 3, Variant: "epaxos", At: at, Size: 64, Rate: 10, Mix: Mix{Reads: 50}}
		c := inPlaces(threeCities(), 2*time.Second, s)
		c.Catalog = of
		_, err = Simulation{FixedDuration: true}.Run(t.Context(), c)
		require.ErrorContains(t, err, "writes were answered, but no read", at)
	}
}

// The run ends before the first read from the farthest place can.
func TestReadsThatAreStillOnTheirWayAreNoError(t *testing.T) {
	s := Setting{Processes: 3, At: AtAll, Size: 64, Rate: 3000, Mix: Mix{Reads: 50}}
	c := inPlaces(threeCities(), 25*time.Millisecond, s)
	c.WarmUp = 0
	got := predictOne(t, Simulation{FixedWarmUp: true, FixedDuration: true}, c)
	assert.Zero(t, medianAt(got.ByPlace, "C", Read))
}

// Real processes have all kinds of latency in each place, and none is below the round trips that it needs.
func TestARealRunHasKeysReadsAndPlaces(t *testing.T) {
	t.Parallel()
	c := inPlaces(threeCities(), 2*time.Second, Setting{
		Processes: 3, Variant: "generalized", At: "A/B+C", Size: 64, Rate: 60,
		Mix: Mix{Conflicts: 10, Reads: 30},
	})
	c.WarmUp, c.Repeat = 200*time.Millisecond, 1
	r, err := smallRun(t.Context(), t, c)
	require.NoError(t, err)
	got := r.Points[0].ByPlace
	for place, least := range map[string]map[Kind]float64{
		"A": {Stable: 60, Delivered: 100, Read: 20},
		"B": {Stable: 50, Delivered: 100, Read: 20},
		"C": {Stable: 60, Delivered: 100, Read: 50},
	} {
		for kind, ms := range least {
			assert.GreaterOrEqual(t, medianAt(got, place, kind), ms, "%s in %s", kind, place)
		}
	}
	p := r.Points[0]
	assert.Less(t, p.MBPerSecond.Median, 0.9*p.PerSecond.Median*64/1e6, "reads have no bytes")
}
