package machines

import (
	"context"
	"fmt"
)

// openRate is the number of reads a second at both survivors together.
const openRate = 1000

// writeRates are the writes a second beside those reads.
func writeRates() []int { return []int{0, openRate} }

// killed is the row of reads while the leader is killed.
func (p Plan) killed() row {
	return row{"kill", p.Repeat, writeRates(), p.stores(), measureKill, p.killTable}
}

func measureKill(ctx context.Context, t trial, writes int) error {
	length := t.Duration * 3 / 2 // By default longer than the second after which a leader is suspected.
	return t.drive(ctx, func(c *cluster) error {
		w := work{At: without(c.leader), ReadRate: openRate, WriteRate: float64(writes), Timed: true}
		if err := c.start(ctx, w); err != nil {
			return err
		}
		calm, err := c.after(ctx, length, doCut, "")
		if err != nil {
			return err
		}
		if calm.each[w.At[0]].Leader != c.leader {
			t.note(writes, "deposed", 1)
		}
		c.kill(c.leader)
		killed, err := c.after(ctx, length, doStop, fmt.Sprint("w", writes))
		if err != nil {
			return err
		}
		t.note(writes, "p99", calm.millis(99))
		t.note(writes, "calm", calm.millis(100))
		t.note(writes, "killed", killed.millis(100))
		return nil
	})
}

func (p Plan) killTable(f figures) string {
	table := head("Waits of reads when the leader is killed, in ms",
		"writes a second | system | p99, no kill | longest, no kill | longest, kill")
	for _, writes := range writeRates() {
		for _, s := range p.stores() {
			killed := f.of(s, writes, "killed").String()
			if f.of(s, writes, "deposed") != nil {
				killed += ", **void**: the leader changed before the kill"
			}
			table.line(writes, s, f.of(s, writes, "p99"), f.of(s, writes, "calm"), killed)
		}
	}
	return table.String()
}
