package bench

import (
	"cmp"
	"slices"
	"strings"

	"paxon/internal/tooling/plot"
)

// abscissa is a number that pictures can have along their width.
type abscissa struct {
	name, label string // The name is that of a dimension, or of a kind of load.
	log         bool
	share       bool                  // It is one of the Mix, and may be 0.
	of          func(Setting) float64 // Otherwise 0 if a setting has no such number.
	without     func(*Setting)        // Makes settings equal that differ in it alone.
}

func (x abscissa) at(p Point) float64 { return x.of(p.Setting) }

func abscissas() []abscissa {
	number := func(name, label string, log bool, of func(Setting) float64, without func(*Setting)) abscissa {
		return abscissa{name: name, label: label, log: log, of: of, without: without}
	}
	share := func(name, label string, in func(*Mix) *float64) abscissa {
		return abscissa{
			name: name, label: label + ", %", share: true,
			of: func(s Setting) float64 { return *in(&s.Mix) }, without: func(s *Setting) { *in(&s.Mix) = 0 },
		}
	}
	return []abscissa{
		number("outstanding", "messages in flight at each broadcaster", true,
			func(s Setting) float64 { return float64(map[bool]int{false: s.Outstanding}[s.Callers]) },
			func(s *Setting) { s.Outstanding = 0 }),
		number("rate", "offered load, messages/s", true, func(s Setting) float64 { return s.Rate },
			func(s *Setting) { s.Rate = 0 }),
		number("processes", "number of processes", false,
			func(s Setting) float64 { return float64(s.Processes) },
			func(s *Setting) { s.Processes = 0 }),
		number("size", "size of a message, bytes", true, func(s Setting) float64 { return float64(s.Size) },
			func(s *Setting) { s.Size = 0 }),
		number("bandwidth", "bandwidth, Mbit/s", true,
			func(s Setting) float64 { return float64(s.Bandwidth) / 1e6 },
			func(s *Setting) { s.Bandwidth = 0 }),
		number("window", "maximum number of instances in flight", true,
			func(s Setting) float64 { return float64(s.Window) },
			func(s *Setting) { s.Window = 0 }),
		number("batch", "maximum size of a batch, bytes", true,
			func(s Setting) float64 { return float64(s.Batch) },
			func(s *Setting) { s.Batch = 0 }),
		number("callers", "blocking callers at each broadcaster", true,
			func(s Setting) float64 { return float64(map[bool]int{true: s.Outstanding}[s.Callers]) },
			func(s *Setting) { s.Outstanding = 0 }),
		share("conflicts", "share of conflicts", func(m *Mix) *float64 { return &m.Conflicts }),
		share("locality", "locality", func(m *Mix) *float64 { return &m.Locality }),
		share("reads", "share of reads", func(m *Mix) *float64 { return &m.Reads }),
	}
}

// line is the points that differ in one number alone, in its order.
type line struct {
	name   string
	points []Point
}

// linesBy are those with at least two points. Their names say what else differs.
func (r Report) linesBy(x abscissa) []line {
	var keys []Setting
	points := map[Setting][]Point{}
	for _, p := range r.Points {
		if x.share && !p.keyed() || !x.share && x.of(p.Setting) == 0 {
			continue
		}
		key := p.Setting
		x.without(&key)
		if points[key] == nil {
			keys = append(keys, key)
		}
		points[key] = append(points[key], p)
	}
	omit := []string{x.name}
	if x.name == "outstanding" || x.name == "callers" || x.name == "rate" {
		omit = append(omit, "load")
	}
	var lines []line
	for _, key := range keys {
		along := slices.SortedStableFunc(slices.Values(points[key]), func(a, b Point) int {
			return cmp.Compare(x.of(a.Setting), x.of(b.Setting))
		})
		if len(along) > 1 {
			lines = append(lines, line{r.settingName(along[0].Setting, omit...), along})
		}
	}
	return lines
}

// drawn is the picture of a figure. If there are many lines, the names are in the order of their right ends.
func (r Report) drawn(x abscissa, lines []line, f figure) plot.Picture {
	p := r.picture(f.title, f.label, x, lines)
	p.Lines = plotted(lines, x.at, f)
	if len(lines) > mostPairs {
		end := func(l plot.Line) float64 { return l.Points[len(l.Points)-1].Y }
		slices.SortStableFunc(p.Lines, func(a, b plot.Line) int { return cmp.Compare(end(b), end(a)) })
	}
	return p
}

// latency is the picture of the median latencies, and dashed of the 99th percentiles.
func (r Report) latency(x abscissa, lines []line) plot.Picture {
	p := r.picture("Latency", "latency, ms", x, lines)
	p.Lines = plotted(lines, x.at, medianLatency(), tailLatency())
	return p
}

// picture is one without lines yet.
func (r Report) picture(title, label string, x abscissa, lines []line) plot.Picture {
	by, _, _ := strings.Cut(x.label, ",") // Without the unit.
	p := plot.Picture{
		Title: title + " by " + by, Conditions: r.sentence(),
		X: plot.Axis{Label: x.label, Log: x.log}, Y: plot.Axis{Label: label, Log: true},
	}
	for _, l := range lines {
		for _, point := range l.points {
			p.X.Ticks = append(p.X.Ticks, x.of(point.Setting))
		}
	}
	slices.Sort(p.X.Ticks)
	p.X.Ticks = slices.Compact(p.X.Ticks)
	return p
}

// plotted draws one figure of each line, or two: the median latency, and dashed the 99th percentile.
func plotted(lines []line, x func(Point) float64, figures ...figure) (all []plot.Line) {
	for i, l := range lines {
		for j, f := range figures {
			drawn := plot.Line{Name: l.name, Tone: i + 1, Dashed: j > 0}
			if len(figures) > 1 {
				drawn.Name += []string{", p50", ", p99"}[j]
			}
			for _, p := range l.points {
				drawn.Points = append(drawn.Points, f.at(p).At(x(p)))
			}
			all = append(all, drawn)
		}
	}
	return all
}
