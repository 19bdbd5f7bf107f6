package bench

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"paxon/internal/tooling/plot"
)

// addPlaces adds a picture of bars by place for each load. The variants stand side by side.
func (r Report) addPlaces(all map[string]plot.Picture) {
	var loads []Setting
	for _, p := range r.Points {
		if len(p.ByPlace) > 0 {
			loads = appendNew(loads, p.work())
		}
	}
	for _, load := range loads {
		rivals := r
		differs := func(p Point) bool { return p.work() != load }
		rivals.Points = slices.DeleteFunc(slices.Clone(r.Points), differs)
		name := "latency-by-place"
		if len(loads) > 1 {
			words := r.settingName(rivals.Points[0].Setting, "variant", "TLS", "window", "batch")
			name += "-" + strings.Trim(regexp.MustCompile(`[^\pL\pN.+=]+`).ReplaceAllString(words, "-"), "-")
		}
		whole := rivals.barsByPlace()
		parts := slices.Collect(slices.Chunk(whole.Bars, mostLines))
		for i, bars := range parts {
			whole.Bars = bars
			if len(parts) > 1 {
				all[fmt.Sprint(name, "-", i+1)] = whole
			} else {
				all[name] = whole
			}
		}
	}
}

// barsByPlace has a series of bars for each kind of latency of each point.
func (r Report) barsByPlace() plot.Picture {
	p := plot.Picture{
		Title: "Latency by place", Conditions: r.sentenceOfMedians(), Groups: r.placeNames(),
		Y: plot.Axis{Label: "latency, ms (bar: median, line: p99)"},
	}
	for _, point := range r.Points {
		for _, kind := range kindsOf(point) {
			bars := plot.Bars{Name: seriesName(r.settingName(point.Setting), kind, point)}
			for _, place := range p.Groups {
				l := point.latencyAt(place, kind)
				bar := plot.Value{Y: 1e3 * l.P50, Low: 1e3 * l.P50, High: 1e3 * l.P99}
				bars.Values = append(bars.Values, bar)
			}
			p.Bars = append(p.Bars, bars)
		}
	}
	return p
}

// kindsOf lists the kinds of latency that any of some points has.
func kindsOf(points ...Point) []Kind {
	return slices.DeleteFunc(kinds(), func(kind Kind) bool {
		has := func(p Point) bool { return p.latencyAt(AllPlaces, kind).Count > 0 }
		return !slices.ContainsFunc(points, has)
	})
}

// seriesName adds the kind to the name of some points, unless they have only deliveries.
func seriesName(name string, kind Kind, points ...Point) string {
	if slices.Equal(kindsOf(points...), []Kind{Delivered}) {
		return name
	}
	return name + ", " + string(kind)
}

// addByShare adds the pictures of the latencies of all places against a share of the Mix. Each kind of
// latency has a line. End is that of the names of their files.
func (r Report) addByShare(all map[string]plot.Picture, end string, x abscissa, lines []line) {
	for _, f := range []struct {
		file, title string
		of          func(PlaceLatency) float64
	}{
		{"latency", "Median latency", func(l PlaceLatency) float64 { return l.P50 }},
		{"latency-mean", "Mean latency", func(l PlaceLatency) float64 { return l.Mean }},
		{"latency-p99", "99th-percentile latency", func(l PlaceLatency) float64 { return l.P99 }},
	} {
		p := r.picture(f.title, strings.ToLower(f.title)+", ms", x, lines)
		p.Y.Log, p.Conditions = false, r.sentenceOfMedians()
		for _, l := range lines {
			for _, kind := range kindsOf(l.points...) {
				drawn := plot.Line{Name: seriesName(l.name, kind, l.points...)}
				drawn.Tone = len(p.Lines)%mostLines + 1
				for _, point := range l.points {
					if at := point.latencyAt(AllPlaces, kind); at.Count > 0 {
						drawn.Points = append(drawn.Points, plot.At(x.of(point.Setting), 1e3*f.of(at)))
					}
				}
				p.Lines = append(p.Lines, drawn)
			}
		}
		all[f.file+end] = p
	}
}
