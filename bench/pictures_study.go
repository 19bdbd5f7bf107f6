package bench

import (
	"slices"
	"strings"

	"paxon/internal/tooling/plot"
)

// addStudies adds the pictures of latency against throughput, and of what happened over time.
func (r Report) addStudies(all map[string]plot.Picture) {
	rates := abscissas()[slices.IndexFunc(abscissas(), func(x abscissa) bool { return x.name == "rate" })]
	switch lines := r.linesBy(rates); {
	case len(lines) > mostLines: // Those by rate are several pictures, too.
	case len(lines) > mostPairs:
		all["curve"] = r.curve(lines, "median latency, ms", medianLatency())
		all["curve-p99"] = r.curve(lines, "99th-percentile latency, ms", tailLatency())
	case len(lines) > 0:
		all["curve"] = r.curve(lines, "latency, ms", medianLatency(), tailLatency())
	}
	measured := r.Points[0].Repetitions
	if len(measured) == 0 || len(measured[0].instants()) == 0 || len(r.Points) > mostLines {
		return
	}
	all["timeline"] = r.overTime("Throughput over time", "throughput, messages/s", false,
		func(i Instant) float64 { return i.PerSecond })
	mean := r.overTime("Mean latency over time", "mean latency, ms", true,
		func(i Instant) float64 { return i.Mean * 1e3 })
	mean.Y.Log = false
	tail := r.overTime("99th-percentile latency over time", "99th-percentile latency, ms", true,
		func(i Instant) float64 { return i.P99 * 1e3 })
	for name, p := range map[string]plot.Picture{"timeline-mean": mean, "timeline-p99": tail} {
		if len(p.Lines) > 0 { // With few answers, no slice may have one in each repetition.
			all[name] = p
		}
	}
}

// curve is one or two figures of latency against throughput, the second dashed.
func (r Report) curve(lines []line, label string, figures ...figure) plot.Picture {
	behind := func(p Point) bool {
		seconds := p.Repetitions[0].Elapsed
		return !keptUp(p.PerSecond.Median*seconds, p.Rate*seconds)
	}
	for i, l := range lines {
		if last := slices.IndexFunc(l.points, behind); last >= 0 {
			lines[i].points = l.points[:last+1] // At higher rates the system only falls further behind.
		}
	}
	return plot.Picture{
		Title: "Latency against throughput", Conditions: r.sentence(),
		X: plot.Axis{Label: "throughput, messages/s", Log: true}, Y: plot.Axis{Label: label, Log: true},
		Lines: plotted(lines, func(p Point) float64 { return p.PerSecond.Median }, figures...),
	}
}

// overTime has a line for each point, and marks where a process was killed or the load moved. Each value is
// the median of the repetitions. A slice without answers has no latency.
func (r Report) overTime(title, label string, log bool, of func(Instant) float64) plot.Picture {
	p := plot.Picture{
		Title: title, Conditions: r.sentenceOfMedians(),
		X: plot.Axis{Label: "time, s"}, Y: plot.Axis{Label: label, Log: log},
	}
	for i, point := range r.Points {
		drawn := plot.Line{Name: r.settingName(point.Setting), Tone: i + 1}
		for at, instant := range point.Repetitions[0].instants() {
			var values []float64
			for _, repetition := range point.Repetitions {
				if at < len(repetition.instants()) {
					values = append(values, of(repetition.instants()[at]))
				}
			}
			if s := SpreadOf(values); s.Min > 0 || !log {
				drawn.Points = append(drawn.Points, plot.Point{X: instant.From, Y: s.Median})
			}
		}
		if len(drawn.Points) > 0 {
			p.Lines = append(p.Lines, drawn)
		}
	}
	if crash := r.Points[0].Repetitions[0].Crash; crash != nil {
		p.Marks = append(p.Marks, plot.Mark{Name: crash.who() + " killed", X: crash.At})
	}
	at := r.Points[0].At
	if at.moves() && !slices.ContainsFunc(r.Points, func(p Point) bool { return p.At != at }) {
		stages := strings.Split(string(at), thenAt)
		p.Marks = append(p.Marks, plot.Mark{Name: "at " + stages[0]})
		for i, name := range stages[1:] {
			begins := r.Conditions.Duration * float64(i+1) / float64(len(stages))
			p.Marks = append(p.Marks, plot.Mark{Name: "to " + name, X: begins})
		}
	}
	return p
}
