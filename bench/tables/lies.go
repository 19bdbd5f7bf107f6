package tables

import (
	"context"
	"fmt"
	"time"

	"paxon/bench"
)

// The table of lies. A measurement lasts for some time-outs, of which a share passes before the lie.
const (
	liesTimeout  = 500 * time.Millisecond
	liesTimeouts = 5
	liesAfter    = 0.1
	liesLoad     = 64
)

// lieRow is a row of the table of lies.
type lieRow struct {
	cluster clusterRow
	lie     bench.LieKind
	name    string
}

func lieRows() (rows []lieRow) {
	for _, c := range byzantineRows() {
		rows = append(rows,
			lieRow{c, bench.Equivocate, "equivocates"}, lieRow{c, bench.Silence, "is silent"},
			lieRow{c, bench.Censor, "censors"})
	}
	return rows
}

// lies makes the leader of each Byzantine cluster lie in each way.
func (r *runner) lies(ctx context.Context, measure measurer) (Table, error) {
	t := Table{
		Name: byzantineTable + "-lies", Title: "from the leader's lie to the next delivery",
		Columns: []string{"time-outs", "ms", "leader replaced, %"},
		Conditions: []string{
			fmt.Sprintf("the time-out is %v; each of the other processes has %d broadcasts in flight",
				liesTimeout, liesLoad),
			"the time is the longest in which one of them delivers none of its own; the leader goes on lying",
		},
	}
	for _, l := range lieRows() {
		t.Rows = append(t.Rows, emptyRow(fmt.Sprintf("%s, the leader %s", l.cluster.variant, l.name), t))
	}
	return t, r.fill(t.Rows, r.Repeat, func(i, _ int) ([]float64, error) {
		l := lieRows()[i]
		c := r.benchOf(l.cluster, bench.AtOthers, liesLoad)
		c.Suspicion, c.Duration = liesTimeout, liesTimeouts*liesTimeout
		c.Lie = &bench.Lie{Kind: l.lie, After: liesAfter}
		m, err := measure(ctx, c, "")
		gap, replaced := m.Gap.Seconds, 0.0
		if err == nil && m.Gap.Open && gap > liesTimeout.Seconds() {
			err = fmt.Errorf("no delivery in the last %.1f s: expected one within two time-outs", gap)
		}
		if m.LeaderChanged {
			replaced = 100
		}
		return []float64{gap / liesTimeout.Seconds(), gap * 1e3, replaced}, err
	})
}
