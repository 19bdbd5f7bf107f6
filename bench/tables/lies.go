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
	for range r.Repeat {
		for i, l := range lieRows() {
			r.progress(t.Rows[i].Name)
			c := r.benchOf(l.cluster, bench.AtOthers, liesLoad)
			c.Suspicion, c.Duration = liesTimeout, liesTimeouts*liesTimeout
			c.Lie = &bench.Lie{Kind: l.lie, After: liesAfter}
			m, err := measure(ctx, c, "")
			if err == nil && m.Gap.Open && m.Gap.Seconds > liesTimeout.Seconds() {
				err = fmt.Errorf("no delivery in the last %.1f s: expected one within two time-outs",
					m.Gap.Seconds)
			}
			if err != nil {
				return t, fmt.Errorf("%s: %w", t.Rows[i].Name, err)
			}
			replaced := 0.0
			if m.LeaderChanged {
				replaced = 100
			}
			t.Rows[i].add(m.Gap.Seconds/liesTimeout.Seconds(), m.Gap.Seconds*1e3, replaced)
		}
	}
	return t, nil
}
