package identities

import (
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"paxon/bench"
)

// Formats are the outputs of one run.
type Formats struct {
	Table, JSON, Benchstat string
	Pictures               map[string]string // The CSV files, by name. Nil if the run draws none.
}

// Points reads the JSON.
func (f Formats) Points() (points []bench.Point, err error) {
	for line := range strings.Lines(f.JSON) {
		var p bench.Point
		if err := json.Unmarshal([]byte(line), &p); err != nil {
			return nil, err
		}
		points = append(points, p)
	}
	if len(points) == 0 {
		return nil, errors.New("the JSON has no point")
	}
	return points, nil
}

// CheckFormats returns the violations of I11 and I12.
func CheckFormats(f Formats) error {
	points, err := f.Points()
	if err != nil {
		return err
	}
	return errors.Join(
		f.table(points), f.benchstat(points), f.pictures(points), f.sentence(points), f.absent(),
	)
}

// Shows reports whether a text is a value, rounded to the digits that the text has.
func Shows(text string, value float64) bool {
	shown, err := strconv.ParseFloat(text, 64)
	_, decimals, _ := strings.Cut(text, ".")
	return err == nil && atMost(math.Abs(shown-value), .5*math.Pow10(-len(decimals))+rounding*value)
}

// Drawn reports whether a CSV file has a value. Such a file has ten digits.
func Drawn(csv string, value float64) bool {
	cells := strings.FieldsFunc(csv, func(r rune) bool { return r == ',' || r == '\n' })
	return slices.ContainsFunc(cells, func(cell string) bool {
		drawn, err := strconv.ParseFloat(cell, 64)
		return err == nil && equal(drawn, value)
	})
}

// firstTable returns the rows of the first table, each by the names of its columns. Of two columns with one
// name, the first counts.
func firstTable(text string) (rows []map[string]string) {
	text, _, _ = strings.Cut(text, "└")
	var header []string
	for line := range strings.Lines(text) {
		if !strings.HasPrefix(line, "│") {
			continue
		}
		cells := strings.Split(line, "│")
		if header == nil {
			header = cells
			continue
		}
		row := map[string]string{}
		for i, cell := range slices.Backward(cells) {
			row[strings.TrimSpace(header[i])] = strings.TrimSpace(cell)
		}
		rows = append(rows, row)
	}
	return rows
}

// columns are the values that the row of a point shows. Times are in seconds.
func columns(p bench.Point) map[string]float64 {
	if p.Fault == "" {
		return map[string]float64{
			"messages/s": p.PerSecond.Median, "MB/s": p.MBPerSecond.Median,
			"p50": p.P50.Median, "p99": p.P99.Median, "p99.9": p.P999.Median, "max": p.Max.Median,
		}
	}
	var gaps, rates []float64
	for _, r := range p.Repetitions {
		if r.Outage.After.Gap.Open {
			return nil
		}
		gaps = append(gaps, r.Outage.After.Gap.Seconds)
		rates = append(rates, float64(r.Outage.Before.Answers)/r.Outage.Before.Seconds)
	}
	return map[string]float64{
		"gap": bench.SpreadOf(gaps).Median, "worst": slices.Max(gaps),
		"messages/s before": bench.SpreadOf(rates).Median,
	}
}

func (f Formats) table(points []bench.Point) error {
	rows := firstTable(f.Table)
	if len(rows) != len(points) {
		return fmt.Errorf("I11: the table has %d rows: expected %d", len(rows), len(points))
	}
	scales := map[string]float64{"ms": 1e3, "µs": 1e6}
	for i, p := range points {
		for name, value := range columns(p) {
			words := strings.Split(rows[i][name], " ")
			if scale, ok := scales[words[len(words)-1]]; ok {
				value *= scale
			}
			if !Shows(words[0], value) {
				return fmt.Errorf("I11: row %d has %q as %s: expected %g", i+1, rows[i][name], name, value)
			}
		}
	}
	return nil
}

// benchmarks returns the values of each line of benchstat's format, by their units.
func benchmarks(text string) (lines []map[string]string) {
	for line := range strings.Lines(text) {
		if !strings.HasPrefix(line, "Benchmark") {
			continue
		}
		words := strings.Fields(line)
		values := map[string]string{"messages": words[1]}
		for i := 2; i+1 < len(words); i += 2 {
			values[words[i+1]] = words[i]
		}
		lines = append(lines, values)
	}
	return lines
}

func (f Formats) benchstat(points []bench.Point) error {
	var all []bench.Repetition
	for _, p := range points {
		all = append(all, p.Repetitions...)
	}
	lines := benchmarks(f.Benchstat)
	if len(lines) != len(all) {
		return fmt.Errorf("I11: benchstat has %d lines: expected %d", len(lines), len(all))
	}
	const sixDigits = 1e-5
	for i, r := range all {
		for unit, value := range map[string]float64{
			"messages": float64(r.Messages), "msgs/s": r.PerSecond, "ns/op": 1e9 / r.PerSecond,
			"MB/s": r.MBPerSecond, "p50-ns": r.P50 * 1e9, "p99-ns": r.P99 * 1e9, "p99.9-ns": r.P999 * 1e9,
			"max-ns": r.Max * 1e9, "cpu-ns/op": r.CPU * 1e3, "allocs/op": r.Allocations / 1e6,
			"peak-B": float64(r.PeakMemory), "forces/op": r.Forces, "wire-B/op": r.WireBytes,
		} {
			text, has := lines[i][unit]
			if !has && value == 0 {
				continue
			}
			stated, err := strconv.ParseFloat(text, 64)
			if err != nil || !atMost(math.Abs(stated-value), sixDigits*value) {
				return fmt.Errorf("I11: benchstat has %q %s in line %d: expected %g", text, unit, i+1, value)
			}
		}
	}
	return nil
}

func (f Formats) pictures(points []bench.Point) error {
	if f.Pictures == nil {
		return nil
	}
	if points[0].Fault != "" {
		return f.faultPicture(points)
	}
	files := map[string]string{}
	for name, csv := range f.Pictures {
		kind, _, _ := strings.Cut(strings.TrimSuffix(name, ".csv"), "-")
		files[kind] += csv
	}
	for _, p := range points {
		if !Drawn(files["throughput"], p.PerSecond.Median) || !Drawn(files["latency"], p.P50.Median*1e3) {
			return fmt.Errorf("I11: no picture has %g messages/s and %g s", p.PerSecond.Median, p.P50.Median)
		}
	}
	return nil
}

// faultPicture checks that each step is a share of a rate: a finite number that is not negative.
func (f Formats) faultPicture(points []bench.Point) error {
	steps := strings.Split(strings.TrimSpace(f.Pictures["faults.csv"]), "\n")[1:]
	if len(steps) == 0 {
		return fmt.Errorf("I11: the picture of the faults has no step: expected %d timelines", len(points))
	}
	for _, step := range steps {
		share, err := strconv.ParseFloat(step[strings.LastIndex(step, ",")+1:], 64)
		if err != nil || !atMost(0, share) || math.IsInf(share, 0) {
			return fmt.Errorf("I11: the picture of the faults has the step %q: expected a share", step)
		}
	}
	return nil
}

// sentence checks the closing sentence of a run with two points. Its factor is within the ratios of the
// rounds, and the faster one comes first.
func (f Formats) sentence(points []bench.Point) error {
	pattern := regexp.MustCompile(`(?m)^(.+) was faster, with ([\d.]+) times the (rate|median latency) of`)
	found := pattern.FindStringSubmatch(f.Table)
	if found == nil || len(points) != 2 {
		return nil
	}
	winner, loser := points[0], points[1]
	if strings.TrimSuffix(found[1], " (tuned)") != winner.Variant {
		winner, loser = loser, winner
	}
	byRate := winner.Rate == 0
	var ratios []float64
	for i, a := range winner.Repetitions {
		b := loser.Repetitions[i]
		if byRate {
			ratios = append(ratios, a.PerSecond/b.PerSecond)
		} else {
			ratios = append(ratios, a.P50/b.P50)
		}
	}
	const halfDigit = .005
	factor, err := strconv.ParseFloat(found[2], 64)
	within := atMost(slices.Min(ratios), factor+halfDigit) && atMost(factor-halfDigit, slices.Max(ratios))
	faster := byRate && factor >= 1 || !byRate && factor <= 1
	if err != nil || !within || !faster || byRate != (found[3] == "rate") {
		return fmt.Errorf("I11: %q: expected a sentence that follows from the ratios %g", found[0], ratios)
	}
	return nil
}

// absent is I12. No cluster of several processes writes no byte, so 0 wire bytes are no measurement.
func (f Formats) absent() error {
	zero := regexp.MustCompile(`"wireBytesPerMessage":(0[,}]|\{"median":0,)|\t0 wire-B/op`)
	for line := range strings.Lines(f.JSON + f.Benchstat) {
		alone := strings.Contains(line, `"processes":1,`) || strings.Contains(line, "/processes=1/")
		if found := zero.FindString(line); found != "" && !alone {
			return fmt.Errorf("I12: %q in %.100q: expected no such figure", found, line)
		}
	}
	return nil
}
