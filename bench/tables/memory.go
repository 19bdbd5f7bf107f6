package tables

import (
	"context"
	"fmt"
	"time"

	"paxon/bench/internal/local"
)

// MemoryTable is the name of the table that compares shared memory with sockets. MemorySize is its usual size
// of a payload.
const (
	MemoryTable = "memory"
	MemorySize  = 64
)

// localMeasurer is local.Measure.
type localMeasurer func(ctx context.Context, c local.Config) (local.Result, error)

// memory is the table of decisions between the processes of one machine.
func (r *runner) memory(ctx context.Context, measure localMeasurer) (Result, error) {
	c := local.Config{Size: r.Size, WarmUp: r.Times.WarmUp, Duration: r.Times.Duration, Dir: r.Dir}
	t := Table{
		Name: MemoryTable, Title: fmt.Sprintf("three processes of one machine, messages of %d bytes", r.Size),
		Columns: []string{ // In capitals, µs would look like ms.
			"p50, us", "p99, us", "k/s, 1 a call", fmt.Sprintf("k/s, %d a call", c.Many()), "new leader, us",
		},
		Conditions: []string{
			r.measured(false),
			"one caller at the leader; no fsync; segments and Unix sockets in " + local.SharedDir(),
			"new leader: from its suspicion of a killed leader to its first decision",
			"consensus alone: the other processes learn nothing; nodes on segments also have Unix sockets",
		},
	}
	for _, contender := range local.Contenders() {
		t.Rows = append(t.Rows, emptyRow(contender.Name, t))
	}
	micro := func(d time.Duration) float64 { return float64(d) / float64(time.Microsecond) }
	err := r.fill(t.Rows, r.Repeat, func(i, _ int) ([]float64, error) {
		c.Contender = local.Contenders()[i]
		m, err := measure(ctx, c)
		return []float64{
			micro(m.One.P50), micro(m.One.P99), m.One.PerSecond / 1e3, m.Many.PerSecond / 1e3,
			micro(m.Takeover),
		}, err
	})
	for i, contender := range local.Contenders() {
		if contender.Bare { // It has no batches.
			t.Rows[i].Cells[3] = Cell{}
		}
	}
	return Result{Tables: []Table{t}}, err
}
