package bench

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/links"
	"paxon/process"
)

// A closed loop gets one answer, and then none for a minute until its end: B2.
func TestAStallAtTheEndIsMeasured(t *testing.T) {
	for name, comesBack := range map[string]bool{"an answer after the end": true, "no answer": false} {
		t.Run(name, func(t *testing.T) {
			f := newFakeMember()
			l := loneLoad(f, 1, Setting{Size: 16, Outstanding: 2})
			l.begin(0)
			l.submit(t.Context(), l.room, time.Since(l.begun))
			l.room = nil
			f.answer(1)
			l.begun = l.begun.Add(-time.Minute)
			require.NoError(t, l.end(t.Context()))
			if comesBack {
				f.answer(1)
			}
			r, err := l.result()
			require.NoError(t, err)
			require.EqualValues(t, 1, r.Counted)
			require.Equal(t, l.to-l.from, r.Elapsed)
			require.EqualValues(t, 2, l.latency.TotalCount())
			require.GreaterOrEqual(t, Quantile(l.latency, 100), 0.99*time.Minute.Seconds())
		})
	}
}

func TestEqualCountsAreATie(t *testing.T) {
	point := func(variant string, messages int64, elapsed float64) Point {
		r := Repetition{Messages: messages, Elapsed: elapsed, P50: 0.2}
		r.PerSecond = float64(messages) / elapsed
		return Point{Variant: variant, Repetitions: []Repetition{r, r, r, r, r, r}}
	}
	summary := func(other Point) string {
		return Report{Points: []Point{point("multi", 960, 3.001), other}}.summary()
	}
	require.Contains(t, summary(point("paxos", 960, 3.002)), "chance can explain that")
	single := point("multi", 1, 0.1).over(point("paxos", 1, 0.14), perSecondOf)
	require.InDelta(t, 1.4, single.Estimate, 1e-9, "a tie leaves the ratio as it was measured")
	require.Contains(t, summary(point("paxos", 960, 6)), "beyond chance")
	require.Contains(t, summary(point("paxos", 480, 3.001)), "beyond chance")
}

func TestNoWarmUpIsExtendedInVain(t *testing.T) {
	require.True(t, Setting{Window: 16, Rate: 1}.fillsWindowWithin(30*time.Second))
	require.True(t, Setting{Window: 4096, Outstanding: 1}.fillsWindowWithin(30*time.Second))
	require.False(t, Setting{Window: 16, Rate: 1, Mix: Mix{Reads: 90}}.fillsWindowWithin(30*time.Second))
	require.False(t, Setting{Window: 1024, Rate: 20}.fillsWindowWithin(30*time.Second))
}

func TestTheClientOfAFaultIsBesideTheLastProcess(t *testing.T) {
	r := &run{}
	r.RoundTrip = func(a, b int) time.Duration { return time.Duration(max(a-b, b-a)) }
	for _, n := range []int{3, 5} {
		c := cluster{run: r, setting: Setting{Processes: n, Fault: NoFault}}
		require.Equal(t, n-1, c.clientPlace())
	}
	r.Client, r.LoadPlace = true, 7
	c := cluster{run: r, setting: Setting{Processes: 3, Fault: NoFault}}
	require.Equal(t, 7, c.clientPlace())
	require.EqualValues(t, 7, c.clientTrip())
}

func TestLeastLatencyIsOnlyForLoopback(t *testing.T) {
	s := Setting{Processes: 3, Size: 16, Outstanding: 1}
	r := run{points: [][]Repetition{{{P50: 1}}}, last: map[int]finished{0: {Limits: sampleLimits()}}}
	require.NotNil(t, r.point(0, s).LatencyRatio)
	far, hosts := r, r
	far.RoundTrip = func(int, int) time.Duration { return time.Second }
	require.Nil(t, far.point(0, s).LatencyRatio)
	hosts.shown.Others = &Others{Machines: map[string]Host{"alpha": {}}}
	require.Nil(t, hosts.point(0, s).LatencyRatio)
}

func TestAClusterThatNeverCameBackCanBeSaved(t *testing.T) {
	c := cluster{setting: Setting{Processes: 3, Size: 16, Bandwidth: 1e6}, links: links.New()}
	defer c.links.Close()
	since, err := c.watchTraffic(t.Context())
	require.NoError(t, err)
	traffic, err := since(0)
	require.NoError(t, err)
	_, err = json.Marshal(Repetition{Traffic: traffic})
	require.NoError(t, err)
}

func TestCostsOfAProcessThatWasStartedAgain(t *testing.T) {
	first, second := &remote{nodes: []process.ID{1}}, &remote{nodes: []process.ID{1}}
	end := map[*remote]reply{second: {Used: usage{WireBytes: 30, PeakMemory: 5}}}
	m := measurement{
		before: map[*remote]reply{first: {Used: usage{WireBytes: 100}}},
		lost:   map[*remote]usage{first: {WireBytes: 170, PeakMemory: 8}},
		after:  end, stopped: end,
	}
	r := Repetition{Messages: 10}
	m.account(&r, Setting{})
	require.InDelta(t, 10, r.WireBytes, 0)
	require.EqualValues(t, 8, r.PeakMemory, "the two never ran together")
}

func TestTheReportTellsHowWarmUpsEnded(t *testing.T) {
	r := sampleReport()
	require.NotRegexp(t, "first 16 instances|warm-ups", tableOf(t, r)+r.sentence())
	r.Points[0].Repetitions[0].InFirstWindow = true
	for _, text := range []string{tableOf(t, r), r.sentence(), r.faultSentence()} {
		require.Regexp(t, "warning: the warm-up of .* ended within the first 16 instances", text)
	}
	r.Points[0].Repetitions[0].ExtraWarmUp = 2.5
	require.Contains(t, tableOf(t, r), "up to 2.5s more")
}
