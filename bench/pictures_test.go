package bench

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

// pictured is a report of some settings, each with the throughput of its place.
func pictured(settings []Setting) Report {
	r := Report{Conditions: conditionsOf(goodConfig())}
	for i, s := range settings {
		rate := float64(i + 1)
		r.Points = append(r.Points, pointOf(s.withDefaults(nil), []Repetition{
			{Messages: 1, PerSecond: rate, P50: 1e-3, P99: 2e-3},
			{Messages: 1, PerSecond: 2 * rate, P50: 1e-3, P99: 3e-3},
		}, sampleLimits(), sampleBandwidths()))
	}
	return r
}

func TestLinesBy(t *testing.T) {
	r := pictured(Dimensions{
		Processes: []int{3}, Variants: []string{"paxos", "fall+spring"}, Sizes: []int{16},
		At: []At{AtLeader, AtAll}, Outstandings: []int{64, 1},
	}.Settings())
	lines := r.linesBy(abscissas()[0])
	require.Len(t, lines, 4)
	require.Equal(t, "paxos, at leader", lines[0].name)
	require.Equal(t, 1, lines[0].points[0].Outstanding, "in the order of the number")
	require.Equal(t, "fall+spring, at all", lines[3].name)
	require.Equal(t, []float64{1, 64}, r.drawn(abscissas()[0], lines, deliveries()).X.Ticks)
	single := pictured(Dimensions{
		Processes: []int{3, 5}, Sizes: []int{16}, Outstandings: []int{1},
	}.Settings())
	require.Equal(t, "fall+spring", single.linesBy(abscissas()[2])[0].name)
}

func TestBarsBeginWithTheMostMessages(t *testing.T) {
	r := pictured(Dimensions{
		Processes: []int{3}, Variants: []string{"paxos", "fall+spring"},
		Sizes: []int{16}, Outstandings: []int{64},
	}.Settings())
	for _, name := range []string{"throughput", "latency", "latency-p99"} {
		p := r.pictures()[name]
		require.Equal(t, []string{"fall+spring", "paxos"}, p.Groups)
		require.Contains(t, p.Title, "by variant")
		require.Contains(t, p.Conditions, "64 messages in flight")
	}
}

func TestEachVariantHasBarsOfItsOwn(t *testing.T) {
	names := func(variants []string, fsync ...bool) (all []string) {
		r := pictured(Dimensions{
			Processes: []int{3}, Variants: variants, Fsync: fsync, Sizes: []int{16}, Outstandings: []int{64},
		}.Settings())
		for _, bars := range r.pictures()["latency"].Bars {
			all = append(all, bars.Name)
		}
		return all
	}
	two := []string{"paxos", "fall"}
	require.Equal(t, two, names(two, true))
	require.Equal(t, []string{"paxos, fsync on", "paxos, fsync off", "fall, fsync on", "fall, fsync off"},
		names(two, true, false))
	require.Equal(t, []string{"fsync off", "fsync on"}, names(two[:1], true, false))
	var many []string
	for i := range mostLines + 1 {
		many = append(many, fmt.Sprint("variant", i))
	}
	require.Equal(t, []string{""}, names(many, true), "a picture has no more colours and patterns")
}
