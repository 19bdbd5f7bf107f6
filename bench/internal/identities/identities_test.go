package identities

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/bench"
)

// run is a scene with its one repetition.
type run struct {
	scene   Scene
	setting bench.Setting
	bench.Repetition
}

// right has two messages in flight for a second, over round trips of 20 ms.
func right() *run {
	return &run{
		Scene{Duration: time.Second, RoundTrips: [][]float64{{0, .02, .05}, {.02, 0, .05}, {.05, .05, 0}}},
		bench.Setting{Processes: 3, Variant: "multi", At: bench.AtLeader, Size: 1000, Outstanding: 2},
		bench.Repetition{
			Messages: 100, Delivered: 110, Elapsed: 1, PerSecond: 100, MBPerSecond: .1,
			P50: .02, P99: .02, P999: .02, Max: .02, Gap: bench.Gap{Seconds: .02}, WireBytes: 2100,
			Detail: &bench.Detail{Latencies: [][2]int64{{20e6, 102}}},
		},
	}
}

func (r *run) point() bench.Point {
	one := func(v float64) bench.Spread { return bench.Spread{Median: v, Min: v, Max: v} }
	return bench.Point{
		Setting: r.setting, Repetitions: []bench.Repetition{r.Repetition}, PerSecond: one(r.PerSecond),
		MBPerSecond: one(r.MBPerSecond), P50: one(r.P50), P99: one(r.P99), P999: one(r.P999), Max: one(r.Max),
		WireBytes: one(r.WireBytes),
	}
}

func (r *run) open(rate float64) { r.setting.Outstanding, r.setting.Rate = 0, rate }

func TestWrongFigures(t *testing.T) {
	require.NoError(t, Check(right().scene, right().point()))
	for violation, spoil := range map[string]func(*run){
		"I1: the measured time": func(r *run) { r.Elapsed = .5 },
		"I1: 200 messages/s":    func(r *run) { r.PerSecond = 200 },
		"I1: 0.2 MB/s":          func(r *run) { r.MBPerSecond = .2 },
		"I1: 100 messages have": func(r *run) { r.Delivered = 99 },
		"I2: the quantile 0.5 ": func(r *run) { r.P50 = .019 },
		"I2: the quantile 1 ":   func(r *run) { r.Max = .021 },
		"I3: 99 latencies":      func(r *run) { r.Latencies[0][1] = 99 },
		"I3: rate times mean":   func(r *run) { r.Latencies[0][0] = 21e6 },
		"I4: 102 latencies":     func(r *run) { r.open(104) },
		"I5: a latency":         func(r *run) { r.scene.Client, r.scene.LoadPlace = true, 2 },
		"I6: 100 messages":      func(r *run) { r.setting.Bandwidth = 200_000 },
		"I7: 196 wire bytes":    func(r *run) { r.WireBytes = 196 },
		"I8: the longest gap":   func(r *run) { r.Gap.Seconds = .005 },
		"I8: max":               func(r *run) { r.open(102); r.Gap.Seconds = .5 },
		"I9: the timeline": func(r *run) {
			r.Timeline = []bench.Instant{{PerSecond: 300}, {From: .5}}
		},
		"at most 100 answers": func(r *run) {
			r.Outage = &bench.Outage{After: bench.Window{Answers: 101}}
		},
		"expected no gap above": func(r *run) {
			r.Outage = &bench.Outage{After: bench.Window{Gap: bench.Gap{Seconds: 1}}}
		},
		"fills the busiest link 2": func(r *run) { r.setting.Bandwidth, r.Traffic = 1e9, twiceFull() },
	} {
		r := right()
		spoil(r)
		require.ErrorContains(t, Check(r.scene, r.point()), violation)
	}
	p, times := right().point(), 230.
	p.LatencyRatio, p.P99.Median = &times, 1
	require.ErrorContains(t, Check(right().scene, p), "I5: the least latency")
	require.ErrorContains(t, Check(right().scene, p), "I10: p99")
}

func twiceFull() *bench.Traffic { return &bench.Traffic{Share: 2, Busiest: 2} }

// rightFormats are those of two variants. The second one has half of the rate.
func rightFormats(t *testing.T) Formats {
	t.Helper()
	slow := right()
	slow.setting.Variant, slow.PerSecond, slow.Messages = "paxos", 50, 50
	report := bench.Report{Points: []bench.Point{right().point(), slow.point()}}
	var table, lines, benchstat strings.Builder
	require.NoError(t, report.Table(&table))
	require.NoError(t, report.JSON(&lines))
	require.NoError(t, report.Benchstat(&benchstat))
	pictures := map[string]string{"throughput.csv": ",multi,100\n,paxos,50\n", "latency.csv": ",both,20\n"}
	return Formats{table.String(), lines.String(), benchstat.String(), pictures}
}

func TestWrongFormats(t *testing.T) {
	require.NoError(t, CheckFormats(rightFormats(t)))
	for _, c := range []struct{ right, wrong, violation string }{
		{"20.0 ms", "20.1 ms", "I11: row 1"},
		{"\t50 msgs/s", "\t51 msgs/s", "I11: benchstat"},
		{"paxos,50", "paxos,51", "I11: no picture"},
		{"with 2.00 times", "with 2.01 times", "expected a sentence"},
		{"multi was faster", "paxos was faster", "expected a sentence"},
		{`"wireBytesPerMessage":2100`, `"wireBytesPerMessage":0`, "I12"},
		{"2100 wire-B/op", "0 wire-B/op", "I12"},
	} {
		f, spoil := rightFormats(t), strings.NewReplacer(c.right, c.wrong).Replace
		f.Table, f.JSON, f.Benchstat = spoil(f.Table), spoil(f.JSON), spoil(f.Benchstat)
		f.Pictures["throughput.csv"] = spoil(f.Pictures["throughput.csv"])
		require.ErrorContains(t, CheckFormats(f), c.violation, c.wrong)
	}
	steps := Formats{Pictures: map[string]string{"faults.csv": "share\nfreeze,Paxon,0,1,NaN\n"}}
	require.ErrorContains(t, steps.faultPicture(nil), "expected a share")
}
