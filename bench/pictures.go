package bench

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"paxon/internal/tooling/plot"
)

// Style is the form of the pictures that Draw writes. Width is in inches, and 0 means 800 pixels of a screen.
// NoTitle leaves the title and the conditions to the caption, which is in the picture's text file.
type Style = plot.Style

// Draw draws the report into an existing directory, each picture as SVG, PNG, PDF, CSV and text. For
// each number that differs between the points, it draws the messages a second and the latencies by that
// number. Each combination of the other settings has a line. If no number differs, each has a bar.
// Points with faults have one picture, faults, with their timelines side by side. The costs of each process
// are in the file processes.csv, and the latencies of each place in places.csv.
func (r Report) Draw(dir string, style Style) error {
	if len(r.Points) == 0 {
		return nil
	}
	if err := r.saveEachProcess(dir); err != nil {
		return err
	}
	if err := r.savePlaces(dir); err != nil {
		return err
	}
	if r.faulty() {
		return style.SaveSheet(dir, "faults", r.faultSheet())
	}
	all := r.pictures()
	for _, name := range slices.Sorted(maps.Keys(all)) {
		if err := style.Save(dir, name, all[name]); err != nil {
			return err
		}
	}
	return nil
}

const (
	mostLines = 16 // In one picture, or bars.
	mostPairs = 4  // Of lines for the median and the 99th percentile.
)

// pictures returns the pictures by the names of their files. Many points with fsync and many without have
// pictures of their own.
func (r Report) pictures() map[string]plot.Picture {
	all := map[string]plot.Picture{}
	series := r.mostLines()
	if series == 0 {
		series = len(r.Points)
	}
	on, off := r.withFsync(true), r.withFsync(false)
	r.addStudies(all)
	r.addPlaces(all)
	if series <= mostLines || len(on.Points) == 0 || len(off.Points) == 0 {
		r.addPictures(all, "")
		return all
	}
	on.addPictures(all, "-fsync-on")
	off.addPictures(all, "-fsync-off")
	return all
}

func (r Report) withFsync(on bool) Report {
	r.Points = slices.DeleteFunc(slices.Clone(r.Points), func(p Point) bool { return p.Fsync != on })
	return r
}

// mostLines is how many lines a picture would have, and 0 if no number differs.
func (r Report) mostLines() int {
	lines := 0
	for _, x := range abscissas() {
		lines = max(lines, len(r.linesBy(x)))
	}
	return lines
}

// addPictures adds pictures of lines, or of bars if no number differs.
func (r Report) addPictures(all map[string]plot.Picture, suffix string) {
	if r.mostLines() == 0 {
		for _, f := range []figure{deliveries(), medianLatency(), tailLatency()} {
			all[f.file+suffix] = r.compared(f)
		}
		return
	}
	for _, x := range abscissas() {
		number := 0
		lines := r.linesBy(x)
		for part := range slices.Chunk(lines, mostLines) {
			end := "-by-" + x.name + suffix
			if number++; len(lines) > mostLines {
				end += fmt.Sprint("-", number)
			}
			all["throughput"+end] = r.drawn(x, part, deliveries())
			if x.share {
				r.addByShare(all, end, x, part)
				continue
			}
			if len(lines) <= mostPairs {
				all["latency"+end] = r.latency(x, part)
				continue
			}
			all["latency"+end] = r.drawn(x, part, medianLatency())
			all["latency-p99"+end] = r.drawn(x, part, tailLatency())
		}
	}
}

// figure is something measured that pictures show.
type figure struct {
	file, title, label string
	of                 func(Point) Spread
	scale              float64 // From the unit of a Point to that of the label.
}

// at is the figure of a point, in the unit of the label.
func (f figure) at(p Point) plot.Value {
	s := f.of(p)
	return plot.Value{Y: s.Median * f.scale, Low: s.Min * f.scale, High: s.Max * f.scale}
}

func deliveries() figure {
	return figure{
		"throughput", "Throughput", "throughput, messages/s", func(p Point) Spread { return p.PerSecond }, 1,
	}
}

func medianLatency() figure {
	return figure{
		"latency", "Median latency", "median latency, ms", func(p Point) Spread { return p.P50 }, 1e3,
	}
}

func tailLatency() figure {
	return figure{
		"latency-p99", "99th-percentile latency", "99th-percentile latency, ms",
		func(p Point) Spread { return p.P99 }, 1e3,
	}
}

// shared says what all points have in common.
func (r Report) shared() string {
	_, constant := r.dimensions()
	var shared []string
	for _, d := range constant {
		if d.value != "" && (d.name != "in one process" || d.value != onOff(false)) {
			shared = append(shared, d.name+" "+d.value)
		}
	}
	if s := r.Points[0].Setting; r.oneLoad() {
		load := fmt.Sprintf("%d messages in flight at each broadcaster", s.Outstanding)
		if s.Callers {
			load = fmt.Sprintf("%d blocking callers at each broadcaster", s.Outstanding)
		}
		if s.Rate > 0 {
			load = fmt.Sprintf("%g messages/s due", s.Rate)
		}
		shared = append(shared, load)
	}
	if delays := r.Conditions.delays(); delays != "" {
		shared = append(shared, delays)
	}
	return strings.Join(shared, ", ")
}

// sentence says under which conditions all points were measured.
func (r Report) sentence() string {
	if r.simulated {
		return r.shared()
	}
	c, measured := r.Conditions, "one measurement"
	if c.Repeat > 1 {
		measured = fmt.Sprintf("median and range of %d measurements", c.Repeat)
	}
	if c.Missing > 0 {
		measured += fmt.Sprintf(", of which %d are missing in all", c.Missing)
	}
	return r.shared() + "; " + measured + "; " + r.captionEnd()
}

// sentenceOfMedians is sentence for a picture that shows no ranges.
func (r Report) sentenceOfMedians() string {
	return strings.Replace(r.sentence(), "median and range", "median", 1)
}

// oneLoad says whether all points have the same load.
func (r Report) oneLoad() bool {
	return !slices.ContainsFunc(r.Points, func(p Point) bool { return p.Load() != r.Points[0].Load() })
}

// settingName is what tells a setting from the others of the report, without the dimensions to omit.
func (r Report) settingName(s Setting, omit ...string) string {
	varying, _ := r.dimensions()
	var parts []string
	for _, d := range varying {
		load := d.name == "load"
		switch {
		case slices.Contains(omit, d.name), load && r.oneLoad(), d.of(s) == "":
		case load, d.name == "variant":
			parts = append(parts, d.of(s))
		default:
			parts = append(parts, d.name+" "+d.of(s))
		}
	}
	if len(parts) == 0 {
		return r.title(s)
	}
	return strings.Join(parts, ", ")
}
