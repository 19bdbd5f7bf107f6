package machines

import (
	"context"
	"fmt"
	"strings"
)

// leased is the name of a system whose leader reads under a lease.
func leased(system string) string { return system + "-lease" }

// leaseMixes begins with one reader, whose rate is the inverse of the time of a read.
func leaseMixes() []mix { return append([]mix{{1, 0}}, mixes()...) }

// leaseRivals returns the systems that Paxon with a lease is compared with.
func (p Plan) leaseRivals() []string {
	names := []string{ours}
	for _, peer := range p.Peers {
		if peer.OpenLeased != nil {
			names = append(names, leased(peer.Name))
		}
	}
	return names
}

// lease is the row of reads at the leader, where a lease spares them the round trip.
func (p Plan) lease() row {
	return row{"lease", p.Repeat, []int{0}, append(p.leaseRivals(), leased(ours)), measureLease, p.leaseTable}
}

func measureLease(ctx context.Context, t trial, _ int) error {
	return t.drive(ctx, func(c *cluster) error {
		for _, m := range leaseMixes() {
			w := m.work()
			w.At = []int{c.leader}
			sum, err := c.measure(ctx, w, t.Duration, m.String())
			if err != nil {
				return err
			}
			t.note(m, "reads", sum.reads)
			t.note(m, "checked", float64(sum.checked))
			if sum.lost || sum.each[c.leader].Leader != c.leader {
				t.note(m, "deposed", 1)
			}
		}
		return nil
	})
}

func (p Plan) leaseTable(f figures) string {
	table := head("Linearizable reads a second at the leader",
		"readers | writes | "+leased(ours)+" | "+strings.Join(p.leaseRivals(), " | ratio | ")+" | ratio")
	checked := 0
	rate := func(system string, m mix) string {
		checked += f.of(system, m, "checked").sum()
		return f.rate(system, m)
	}
	for _, m := range leaseMixes() {
		cells := []any{m.callers, fmt.Sprint(m.percent, " %"), rate(leased(ours), m)}
		for _, rival := range p.leaseRivals() {
			cells = append(cells, rate(rival, m), f.ratio(leased(ours), rival, m))
		}
		table.line(cells...)
	}
	return fmt.Sprintf("%v\nPorcupine found all %d recorded calls linearizable.\n", table, checked)
}
