package main

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"paxon/bench"
	"paxon/internal/text"
)

// publishedPages returns the texts of a part's pages, by their paths. Only the text between the part's two
// markers is new.
func publishedPages(root, part string) (map[string]string, error) {
	beginTables, endTables := "<!--"+part+"-->\n", "<!--/"+part+"-->\n"
	blocks, err := blocksOf(root, part)
	if err != nil {
		return nil, err
	}
	pages := map[string]string{}
	for name, tables := range blocks {
		path := filepath.Join(root, name)
		page, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		before, rest, _ := strings.Cut(string(page), beginTables)
		_, after, ok := strings.Cut(rest, endTables)
		if !ok {
			return nil, fmt.Errorf("%s: expected the markers %q and %q", path, beginTables, endTables)
		}
		pages[path] = before + beginTables + "\n" + tables + endTables + after
	}
	return pages, nil
}

// A column has a title, and a cell for each load.
type column struct {
	title string
	cell  func(systems map[string]bench.Point) string
}

// columnOf is the column of one system. It has a dash for each load that the system has not taken.
func columnOf(system, title string, cell func(bench.Point) string) column {
	return column{title, func(at map[string]bench.Point) string {
		if p, measured := at[system]; measured {
			return cell(p)
		}
		return "–"
	}}
}

// loadsOf returns the names of the loads in their order, and for each load the points by system.
func loadsOf(r bench.Report) (loads []string, systems map[string]map[string]bench.Point) {
	systems = map[string]map[string]bench.Point{}
	for _, p := range r.Points {
		load := rounded(float64(p.Outstanding), 5)
		if p.Callers {
			load += " callers"
		}
		if p.Size != r.Points[0].Size {
			load += fmt.Sprintf(" of %d KiB", p.Size>>10)
		}
		if systems[load] == nil {
			loads, systems[load] = append(loads, load), map[string]bench.Point{}
		}
		systems[load][nameOf(p.Setting)] = p
	}
	return loads, systems
}

// byLoad is a Markdown table with a row for each load.
func byLoad(r bench.Report, columns ...column) string {
	loads, systems := loadsOf(r)
	var b strings.Builder
	b.WriteString("| in flight |")
	for _, c := range columns {
		b.WriteString(" " + c.title + " |")
	}
	b.WriteString("\n| --- |" + strings.Repeat(" --: |", len(columns)))
	for _, load := range loads {
		b.WriteString("\n| " + load + " |")
		for _, c := range columns {
			b.WriteString(" " + c.cell(systems[load]) + " |")
		}
	}
	return b.String() + "\n"
}

func rateOf(r bench.Repetition) float64 { return r.PerSecond }
func p50Of(r bench.Repetition) float64  { return r.P50 }
func p99Of(r bench.Repetition) float64  { return r.P99 }
func cpuOf(r bench.Repetition) float64  { return r.CPU }

func median(p bench.Point, figure func(bench.Repetition) float64) float64 {
	var values []float64
	for _, r := range p.Repetitions {
		values = append(values, figure(r))
	}
	if len(values) == 0 {
		return math.NaN()
	}
	return bench.SpreadOf(values).Median
}

func rounded(v float64, digits int) string { return text.Rounded(v, digits) }

// stolen names the share of the processor time in which the hypervisor ran other machines.
func stolen(share float64) string {
	return fmt.Sprintf("other machines stole %.1f %% of the processor time", 100*share)
}

// withInterval writes a ratio and its interval.
func withInterval(i bench.Interval) string {
	return fmt.Sprintf("%.2f (%.2f–%.2f)", i.Estimate, i.Low, i.High)
}

// verdict writes a ratio of rates, its interval, and what that shows, in three words.
func verdict(i bench.Interval) string {
	word := "level"
	switch {
	case i.Level == 0:
		word = "undecided"
	case i.Differs() && i.Estimate > 1:
		word = "ahead"
	case i.Differs():
		word = "behind"
	}
	return withInterval(i) + " " + word
}

// over is the ratio of a system's rate to that of the best of some rivals, or of all.
func over(at map[string]bench.Point, system string, rivals ...string) (bench.Interval, bench.Setting) {
	var r bench.Report
	for _, name := range slices.Sorted(maps.Keys(at)) {
		if rivals == nil || slices.Contains(rivals, name) {
			r.Points = append(r.Points, at[name])
		}
	}
	return r.OverBest(at[system], rateOf, true)
}

// besideEtcd is the ratio of Paxon's defaults to the driver of etcd/raft that matches them.
func besideEtcd(at map[string]bench.Point) bench.Interval {
	ratio, _ := over(at, oursByDefault, "etcd-keeping")
	return ratio
}

// ratios put like beside like, and the defaults beside the best rival.
func ratios() []column {
	return []column{
		{"defaults / `etcd-keeping`", func(at map[string]bench.Point) string {
			return verdict(besideEtcd(at))
		}},
		{"tuned / `etcd-packed`", func(at map[string]bench.Point) string {
			rival := "etcd-packed"
			if _, packs := at[rival]; !packs {
				rival = "etcd"
			}
			ratio, _ := over(at, ours, rival)
			return verdict(ratio)
		}},
		{"defaults / best rival", func(at map[string]bench.Point) string {
			ratio, best := over(at, oursByDefault)
			return verdict(ratio) + ", `" + best.System + "`"
		}},
		{"upper limit", func(at map[string]bench.Point) string {
			return rounded(at[ours].Limits.Rate.Median, 2)
		}},
	}
}

// headline is the table of README. It has the loads that all its systems have taken, and the load at which
// Paxon does worst beside etcd/raft.
func headline(r bench.Report) string {
	names := []string{oursByDefault, "etcd-keeping", "hashicorp", "dragonboat"}
	columns := []column{columnOf(oursByDefault, "Paxon, messages/s", func(p bench.Point) string {
		return rounded(median(p, rateOf), 3)
	})}
	for _, name := range names[1:] {
		title, _, _ := strings.Cut(titleOf(name), " (")
		columns = append(columns, column{"÷ " + title, func(at map[string]bench.Point) string {
			if len(at[name].Repetitions) == 0 {
				return "not run"
			}
			ratio, _ := over(at, oursByDefault, name)
			return fmt.Sprintf("%.2f", ratio.Estimate)
		}})
	}
	loads, systems := loadsOf(r)
	worst := slices.MinFunc(loads, func(a, b string) int {
		return cmp.Compare(besideEtcd(systems[a]).Estimate, besideEtcd(systems[b]).Estimate)
	})
	var shown bench.Report
	for _, load := range loads {
		at := systems[load]
		unmeasured := func(name string) bool { return len(at[name].Repetitions) == 0 }
		if load == worst || !slices.ContainsFunc(names, unmeasured) {
			shown.Points = slices.AppendSeq(shown.Points, maps.Values(at))
		}
	}
	return byLoad(shown, columns...) + fmt.Sprintf(
		"\nOf the run's %d loads, Paxon does worst beside etcd/raft with %s in flight.\n", len(loads), worst)
}

// details are the conditions and the tables of docs/benchmarks.md.
func details(r bench.Report) string {
	c, limits := r.Conditions, r.Points[0].Limits
	out := fmt.Sprintf("The run has %d rounds of %g s, each after a warm-up of %g s, at commit `%s`.\n"+
		"The machine has %d cores (%s), kernel %s, %s with its journal %s, and %s.\n"+
		"Its load average was %.1f before the run, and %s.\n"+
		"An fsync takes %s µs there, and a loopback round trip %s µs.\n\n",
		c.Repeat, c.Duration, c.WarmUp,
		c.Commit[:min(12, len(c.Commit))]+c.Commit[min(40, len(c.Commit)):],
		c.Cores, c.CPU, c.Kernel, c.FileSystem, c.Journal, c.Go, c.LoadAverage, stolen(c.Steal),
		rounded(limits.ForcedWrite.Median*1e6, 2), rounded(limits.RoundTrip.Median*1e6, 2))
	if c.Missing > 0 {
		out += fmt.Sprintf("The run is incomplete: %d of its repetitions have no result.\n\n", c.Missing)
	}
	out += "These are the ratios of the rates:\n\n" + byLoad(r, ratios()...)
	each := func(caption string, cell func(bench.Point) string) {
		var columns []column
		for _, p := range r.Points {
			name := nameOf(p.Setting)
			if !slices.ContainsFunc(columns, func(c column) bool { return c.title == titleOf(name) }) {
				columns = append(columns, columnOf(name, titleOf(name), cell))
			}
		}
		out += "\n" + caption + "\n\n" + byLoad(r, columns...)
	}
	each("The medians of all systems follow. These are messages/s, and µs of processor time for a message:",
		func(p bench.Point) string {
			return fmt.Sprintf("%s (%s)", rounded(median(p, rateOf), 3), rounded(median(p, cpuOf), 2))
		})
	each("These are the median latency and the 99th percentile, in ms:", func(p bench.Point) string {
		return fmt.Sprintf("%s (%s)", rounded(median(p, p50Of)*1e3, 2), rounded(median(p, p99Of)*1e3, 2))
	})
	return out
}
