package tables

import (
	"context"
	"fmt"

	"paxon/bench"
)

const byzantineTable = "byzantine"

// clusterRow is a cluster of the table byzantine.
type clusterRow struct {
	variant   string
	processes int
	tls       bool
}

func (c clusterRow) String() string {
	text := fmt.Sprintf("%s, n = %d", c.variant, c.processes)
	if c.tls {
		text += ", TLS"
	}
	return text
}

// baselines is how many of the clusterRows the others are compared with.
const baselines = 2

// clusterRows begins with the baselines. Each of the clusters survives one faulty process.
func clusterRows() []clusterRow {
	crashes := []clusterRow{{"fall+spring", 3, false}, {"fall+spring", 4, false}, {"fall+spring", 4, true}}
	return append(crashes, byzantineRows()...)
}

func byzantineRows() []clusterRow {
	return []clusterRow{{"byzantine+fall", 4, true}, {"byzantine", 4, true}}
}

// inFlight are the loads of the table.
func inFlight() []int { return []int{1, 64, 1024} }

// measurer is bench.Measure.
type measurer func(ctx context.Context, c bench.Config, name string) (bench.Repetition, error)

// byzantine is the table of what Byzantine variants cost, and that of their recovery from a lie.
func (r *runner) byzantine(ctx context.Context, measure measurer) (Result, error) {
	costs, err := r.byzantineCosts(ctx, measure)
	if err != nil {
		return Result{}, err
	}
	lies, err := r.lies(ctx, measure)
	return Result{Tables: []Table{costs, lies}}, err
}

// benchOf is the configuration of one measurement.
func (r *runner) benchOf(c clusterRow, at bench.At, outstanding int) bench.Config {
	return bench.Config{
		Settings: []bench.Setting{{
			Processes: c.processes, Variant: c.variant, TLS: c.tls, Fsync: true,
			At: at, Size: r.Size, Outstanding: outstanding,
		}},
		Duration: r.Times.Duration, WarmUp: r.Times.WarmUp, Repeat: 1, Dir: r.Dir, Catalog: r.Catalog,
		ExtendWarmUp: r.ExtendWarmUp,
	}
}

// byzantineCosts puts each load on all clusters in turn, so that a ratio is of neighbours in time.
func (r *runner) byzantineCosts(ctx context.Context, measure measurer) (Table, error) {
	t := Table{
		Name: byzantineTable, Title: fmt.Sprintf("broadcasts of %d bytes at the leader", r.Size),
		Columns: []string{
			"broadcasts/s", "p50, ms", "p99, ms", "CPU s per million", "% of n = 3", "% of n = 4",
		},
		Conditions: []string{
			r.real()[0],
			"all processes fsync; Byzantine ones sign with Ed25519, once for messages that are " +
				"submitted together",
			"the shares are of fall+spring without TLS, in the same round; CPU is that of all processes",
		},
	}
	clusters := clusterRows()
	for _, load := range inFlight() {
		for _, c := range clusters {
			t.Rows = append(t.Rows, emptyRow(fmt.Sprintf("%d in flight, %v", load, c), t))
		}
	}
	n := len(clusters)
	err := r.fill(t.Rows, r.Repeat, func(i, _ int) ([]float64, error) {
		m, err := measure(ctx, r.benchOf(clusters[i%n], bench.AtLeader, inFlight()[i/n]), "")
		return speedAndCost(m), err
	})
	for i, row := range t.Rows {
		for b, baseline := range t.Rows[i-i%n:][:baselines] {
			row.Cells[len(row.Cells)-baselines+b] = row.Cells[0].over(baseline.Cells[0], 100)
		}
	}
	return t, err
}

// speedAndCost are the values of the first columns of this table, and of the table api.
func speedAndCost(m bench.Repetition) []float64 {
	return []float64{m.PerSecond, m.P50 * 1e3, m.P99 * 1e3, m.CPU}
}
