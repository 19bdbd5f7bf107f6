package machines

import (
	"context"
	"errors"
	"fmt"
	"strings"
)

// mix is a point of the rows reads and lease.
type mix struct{ callers, percent int }

func mixes() []mix { return []mix{{64, 0}, {1024, 0}, {64, 10}, {1024, 10}} }

func (m mix) String() string { return fmt.Sprintf("c%d-w%d", m.callers, m.percent) }

func (m mix) work() work {
	return work{At: everybody(), Callers: m.callers, Writes: float64(m.percent) / 100}
}

// reads is the row of linearizable reads a second.
func (p Plan) reads() row {
	return row{"reads", p.Repeat, []int{0}, append(p.stores(), viewing), measureReads, p.readsTable}
}

func measureReads(ctx context.Context, t trial, _ int) error {
	if t.system == viewing {
		return control(ctx, t)
	}
	return t.drive(ctx, func(c *cluster) error {
		for _, m := range mixes() {
			sum, err := c.measure(ctx, m.work(), t.Duration, m.String())
			if err != nil {
				return err
			}
			t.note(m, "reads", sum.reads)
			t.note(m, "checked", float64(sum.checked))
			if sum.lost {
				t.note(m, "deposed", 1)
			}
		}
		return nil
	})
}

// control finds out whether the check catches stale reads under this load. It ends with the first catch.
func control(ctx context.Context, t trial) error {
	if t.found.of(viewing, nil, "caught") != nil {
		return nil
	}
	return t.drive(ctx, func(c *cluster) error {
		_, err := c.measure(ctx, mix{64, 10}.work(), t.Duration, "")
		if errors.Is(err, errNotLinearizable) {
			t.note(nil, "caught", 1)
			return nil
		}
		return err
	})
}

// rate is the cell of a system's reads a second.
func (f figures) rate(system string, m mix) string {
	if f.of(system, m, "deposed") != nil {
		return f.of(system, m, "reads").String() + ", **void**: the leader changed"
	}
	return f.of(system, m, "reads").String()
}

// ratio is the cell of a system's reads over a rival's.
func (f figures) ratio(system, rival string, m mix) string {
	if f.of(system, m, "deposed") != nil || f.of(rival, m, "deposed") != nil {
		return "**void**"
	}
	return fmt.Sprint(f.of(system, m, "reads").over(f.of(rival, m, "reads")))
}

func (p Plan) readsTable(f figures) string {
	table := head("Linearizable reads a second",
		"readers | writes | "+strings.Join(p.stores(), " | ")+" | to the better peer")
	checked := 0
	for _, m := range mixes() {
		cells := []any{m.callers, fmt.Sprint(m.percent, " %")}
		best := ""
		for _, system := range p.stores() {
			reads := f.of(system, m, "reads")
			if system != ours && (best == "" || reads.median() > f.of(best, m, "reads").median()) {
				best = system
			}
			cells = append(cells, f.rate(system, m))
			checked += f.of(system, m, "checked").sum()
		}
		table.line(append(cells, f.ratio(ours, best, m))...)
	}
	stale := "a violation"
	if f.of(viewing, nil, "caught") == nil {
		stale = "**no violation**, so this run is too short to show stale reads"
	}
	return fmt.Sprintf("%v\nPorcupine found all %d recorded calls linearizable. "+
		"With `View` for `Read` it found %s.\n", table, checked, stale)
}
