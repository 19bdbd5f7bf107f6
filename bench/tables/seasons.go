package tables

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"paxon/bench"
	"paxon/bench/internal/journal"
	"paxon/internal/tooling/plot"
	"paxon/seasons/catalog"
)

// SeasonsTable compares the variants of the paper, the default, and Config.Variants.
const SeasonsTable = "seasons"

// seasons measures the variants in turn. A failed measurement costs only its cell.
func (r *runner) seasons(ctx context.Context, measure measurer) (Result, error) {
	t := Table{
		Name: SeasonsTable, Title: "What each season buys, and what it costs",
		Columns: []string{
			"highest rate, messages/s", "latency, ms", "messages", "fsyncs",
			"leader killed, ms", "crash loop, ms", "majority lost, ms",
		},
		Conditions: []string{
			fmt.Sprintf("3 real processes, of which one broadcasts messages of %d B; "+
				"the majority is down for %v", r.Size, r.Times.Duration/2),
		},
	}
	var clusters []bench.Setting
	paper := []string{"paxos", "winter", "spring", "summer", "fall", catalog.Default}
	for _, name := range slices.Concat(paper, r.Variants) {
		v, err := r.Catalog.ByName(name)
		if err != nil {
			return Result{}, err
		}
		d := bench.Dimensions{Variants: []string{v.Name}, Fsync: []bool{true}, Catalog: r.Catalog}
		s := d.Settings()[0] // It has fsync if the variant stores anything.
		if s.Processes, s.Size, name = v.Usual(3), r.Size, v.Name; s.Processes != 3 {
			name += fmt.Sprintf(", n = %d", s.Processes)
		}
		if !slices.Contains(clusters, s) {
			clusters, t.Rows = append(clusters, s), append(t.Rows, emptyRow(name, t))
			if v.Preordered {
				t.Conditions = append(t.Conditions,
					v.Name+": all messages may conflict, and count when delivered, not when stable")
			}
		}
	}
	for i := 0; i < r.Repeat*len(clusters) && ctx.Err() == nil; i++ {
		r.season(ctx, measure, clusters[i%len(clusters)], t.Rows[i%len(clusters)])
	}
	t.Conditions = append(t.Conditions, r.measured(true))
	return Result{Tables: []Table{t}, Host: r.host, scores: seasonScores(t)}, nil
}

// season adds one repetition to each cell of a row.
func (r *runner) season(ctx context.Context, measure measurer, s bench.Setting, row Row) {
	once := func(column, outstanding int, fault bench.Fault) (bench.Repetition, bool) {
		s.Outstanding, s.Fault = outstanding, fault
		name := row.Name + ", " + cmp.Or(string(fault), s.Load())
		r.progress(name)
		c := r.benchOf(clusterRow{}, "", 0)
		c.Settings[0] = s
		m, err := measure(ctx, c, "")
		if _, foreign := errors.AsType[*journal.ForeignError](err); foreign {
			row.Cells[column].Note, r.failed = "missing", err
		} else if err != nil {
			row.Cells[column].Note = "failed"
			r.failed = errors.Join(r.failed, fmt.Errorf("%s: %w", name, err))
		}
		return m, err == nil
	}
	some, first := once(0, 1024, "")
	many, second := once(0, 8192, "")
	if first && second {
		row.add(max(some.PerSecond, many.PerSecond))
	}
	if m, ok := once(1, 1, ""); ok { // Each message then has a decision of its own.
		Row{Cells: row.Cells[1:]}.add(m.P50*1e3, m.Packets, m.Forces)
	}
	for i, fault := range []bench.Fault{bench.KillNow, bench.CrashLoop, bench.LostMajority} {
		if !fault.Suits(s, r.Catalog) {
			row.Cells[4+i].Note = "cannot restart"
		} else if m, ok := once(4+i, 1, fault); ok {
			row.Cells[4+i] = row.Cells[4+i].WithWait(m.Outage)
		}
	}
}

// WithWait returns the cell with one more value: the client's longest wait after a fault, in ms.
func (c Cell) WithWait(o *bench.Outage) Cell {
	if o.After.Gap.Open {
		return Cell{c.Values, bench.NeverBack}
	}
	return Cell{append(c.Values, o.After.Gap.Seconds*1e3), c.Note}
}

func seasonScores(t Table) *plot.Scores {
	s := &plot.Scores{Title: t.Title, Conditions: strings.Join(t.Conditions, "; ")}
	s.Conditions += ". Each column has its own scale."
	for _, row := range t.Rows {
		s.Rows = append(s.Rows, row.Name)
	}
	groups := []string{
		"Throughput", "One decision (less is better)", "A client's longest wait (less is better)",
	}
	for i, name := range t.Columns {
		c := plot.ScoreColumn{Name: name, Group: groups[(i+2)/3]}
		for _, row := range t.Rows {
			cell := row.Cells[i]
			if cell.Note != "" {
				cell.Values = nil
			}
			c.Values, c.Labels = append(c.Values, cell.bar()), append(c.Labels, cell.Short())
		}
		s.Columns = append(s.Columns, c)
	}
	return s
}
