package machines

import "context"

// single is the row of one call at a time.
func (p Plan) single() row {
	return row{"single", p.Repeat, []int{0}, []string{ours}, measureSingle, singleTable}
}

// places are the members at which the caller is, counted from the leader.
func places() []string { return []string{"leader", "follower"} }

func measureSingle(ctx context.Context, t trial, _ int) error {
	t.WarmUp /= 4
	return t.drive(ctx, func(c *cluster) error {
		for i, place := range places() {
			at := []int{(c.leader + i) % members}
			for writes, call := range []string{"read", "do"} {
				w := work{At: at, Callers: 1, Writes: float64(writes), Timed: true}
				sum, err := c.measure(ctx, w, t.Duration/4, place+"-"+call)
				if err != nil {
					return err
				}
				t.note(place, call, 1e3*sum.millis(50))
			}
		}
		return nil
	})
}

func singleTable(f figures) string {
	table := head("One call at a time", "at | `Read`, p50 in µs | `Do`, p50 in µs | ratio")
	for _, place := range places() {
		read, do := f.of(ours, place, "read"), f.of(ours, place, "do")
		table.line(place, read, do, read.over(do))
	}
	return table.String()
}
