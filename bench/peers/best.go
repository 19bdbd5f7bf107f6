package main

import (
	"fmt"
	"slices"
	"strings"

	"paxon/bench"
)

// figure is something to compare, and whether more of it is better.
type figure struct {
	name string
	of   func(Result) float64
	more bool
}

// The figures that are compared.
func rateOf() figure {
	return figure{"messages/s", func(r Result) float64 { return r.PerSecond }, true}
}
func p50Of() figure { return figure{"p50", func(r Result) float64 { return r.P50 }, false} }
func p99Of() figure { return figure{"p99", func(r Result) float64 { return r.P99 }, false} }
func cpuOf() figure { return figure{"CPU", func(r Result) float64 { return r.CPU }, false} }
func memoryOf() figure {
	return figure{"peak memory", func(r Result) float64 { return float64(r.PeakMemory) }, false}
}

func allocsOf(r Result) float64 { return r.Allocs / 1e6 } // For a message.

func compared() []figure { return []figure{rateOf(), p50Of(), p99Of(), cpuOf(), memoryOf()} }

// point is what all systems are measured at.
type point struct {
	fsync       bool
	outstanding int
}

func (p point) String() string {
	return fmt.Sprintf("fsync %s, %d outstanding", onOff(p.fsync), p.outstanding)
}

// points are all points of a plan.
func (p plan) points() []point {
	var all []point
	for _, fsync := range p.Fsync {
		for _, outstanding := range p.Outstanding {
			all = append(all, point{fsync, outstanding})
		}
	}
	return all
}

// at returns the measurements of one system at a point that succeeded, by repetition.
func (r report) at(system string, p point) map[int]line {
	found := map[int]line{}
	for _, l := range r.lines {
		if l.System == system && l.Fsync == p.fsync && l.Outstanding == p.outstanding &&
			l.Result != nil {
			found[l.Repetition] = l
		}
	}
	return found
}

// over is the figure of a system over a peer's in each round in which both were measured, false if there
// is no such round. Because both are measured one soon after the other, what changes in the machine
// from one round to the next is not in the ratios.
func (r report) over(system, peer string, f figure, p point) (bench.Spread, bool) {
	var ratios []float64
	theirs := r.at(peer, p)
	for round, l := range r.at(system, p) {
		if t, ok := theirs[round]; ok {
			ratios = append(ratios, f.of(*l.Result)/f.of(*t.Result))
		}
	}
	if len(ratios) == 0 {
		return bench.Spread{}, false
	}
	return bench.SpreadOf(ratios), true
}

// best is the peer with the best median of a figure at a point, "" if none was measured.
func (r report) best(f figure, p point) string {
	best, name := 0.0, ""
	for _, system := range r.plan.Systems {
		results := r.results(system, p.fsync, p.outstanding)
		if isPaxon(system) || len(results) == 0 {
			continue
		}
		m := spreadBy(results, f.of).Median
		if name == "" || f.more && m > best || !f.more && m < best {
			best, name = m, system
		}
	}
	return name
}

// overBest is the figure of a system over that of the best peer, in each round, and which that is.
func (r report) overBest(system string, f figure, p point) (s bench.Spread, peer string, ok bool) {
	if peer = r.best(f, p); peer == "" {
		return s, "", false
	}
	s, ok = r.over(system, peer, f, p)
	return s, peer, ok
}

// bestTables sets each row of Paxon in relation to the peer that is best in each figure, and the defaults in
// relation to the tuned setting.
func (r report) bestTables() string {
	var b strings.Builder
	for _, system := range r.plan.Systems {
		if !isPaxon(system) {
			continue
		}
		b.WriteString(r.ratioTable(titleOf(system)+" over the best peer", func(f figure, p point) string {
			if s, peer, ok := r.overBest(system, f, p); ok {
				return ratios(s) + " " + titleOf(peer)
			}
			return ""
		}))
	}
	if slices.Contains(r.plan.Systems, ours) && slices.Contains(r.plan.Systems, oursByDefault) {
		b.WriteString(r.ratioTable("Paxon's defaults over tuned", func(f figure, p point) string {
			if s, ok := r.over(oursByDefault, ours, f, p); ok {
				return ratios(s)
			}
			return ""
		}))
	}
	return b.String()
}

// ratioTable has a row for each point, and a column for each figure.
func (r report) ratioTable(title string, cell func(figure, point) string) string {
	header := []string{title, "fsync"}
	for _, f := range compared() {
		header = append(header, f.name)
	}
	t := newTable(header...)
	for _, p := range r.plan.points() {
		row := []any{fmt.Sprintf("%d outstanding", p.outstanding), onOff(p.fsync)}
		for _, f := range compared() {
			row = append(row, cell(f, p))
		}
		t.Add(row...)
	}
	return t.String() + "\n"
}

// ratios writes the median and the range of ratios.
func ratios(s bench.Spread) string {
	return fmt.Sprintf("%.2f (%.2f to %.2f)", s.Median, s.Min, s.Max)
}
