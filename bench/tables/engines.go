package tables

import (
	"context"
	"fmt"

	"paxon/internal/prose"
)

const enginesTable = "engines"

// engineLoad is a row of the table of engines, for each number of clients.
type engineLoad struct {
	name string
	keys int // That one command writes. It is 0 if the row is not compared with SET.
	load Load
}

// engineLoads begins with SET, which the others are compared with. Each load lacks clients, size and times.
func (r *runner) engineLoads() []engineLoad {
	return []engineLoad{
		{"SET", 0, Load{Write: true, Keys: r.Keys}},
		{"GET", 0, Load{Keys: r.Keys}},
		{"MSET of 10 keys", 10, Load{Test: "mset", Keys: r.Keys}},
		{"SET in pipelines of 16", 1, Load{Write: true, Keys: r.Keys, Pipeline: 16}},
		{"INCR of one key at all members", 0, Load{Test: "incr", Keys: 1, Spread: true}},
	}
}

// engines is the table that compares the engine ordered with the registers.
func (r *runner) engines(ctx context.Context) (Result, error) {
	benchmark, err := find("redis-benchmark")
	if err != nil {
		return Result{}, err
	}
	var both []*rival
	for _, engine := range []string{"registers", "ordered"} {
		both = append(both, &rival{name: engine, open: func(ctx context.Context, dir string) (Store, error) {
			return openPaxon(ctx, r.Paxon, benchmark, dir, engine)
		}})
	}
	if err := r.with(ctx, both, func() error { return r.engineRounds(ctx, both) }); err != nil {
		return Result{}, err
	}
	return Result{Tables: []Table{r.compareEngines(both[0], both[1])}}, nil
}

// engineRounds puts every load on each engine in turn.
func (r *runner) engineRounds(ctx context.Context, both []*rival) error {
	for range r.Repeat {
		for _, clients := range r.Clients {
			for _, e := range r.engineLoads() {
				l := e.load
				l.Clients, l.Size, l.WarmUp, l.Duration = clients, r.Size, r.Times.WarmUp, r.Times.Duration
				for _, v := range both {
					if err := r.measure(ctx, v, e.name, l); err != nil {
						return err
					}
				}
			}
		}
	}
	return nil
}

func (r *runner) compareEngines(registers, ordered *rival) Table {
	t := Table{
		Name: enginesTable, Title: fmt.Sprintf("values of %d bytes, %d keys", r.Size, r.Keys),
		Columns: []string{
			"registers, commands/s", "ordered, commands/s", "ordered over registers",
			"ordered, keys/s over SET",
		},
		Conditions: []string{
			r.real()[0],
			"three processes for each engine, and each write is forced; redis-benchmark at the first " +
				"member, or at all three; each ratio is of one round",
		},
	}
	loads := r.engineLoads()
	for _, clients := range r.Clients {
		for _, e := range loads {
			at := point{e.name, clients}
			if _, has := ordered.speeds[at]; !has {
				continue
			}
			theirs, ours := registers.speeds[at].Cells[0], ordered.speeds[at].Cells[0]
			cells := []Cell{theirs, ours, ours.over(theirs, 1), {}}
			if e.keys > 0 {
				cells[3] = ours.over(ordered.speeds[point{loads[0].name, clients}].Cells[0], float64(e.keys))
			}
			t.Rows = append(t.Rows, Row{prose.Counted(clients, "client") + ", " + e.name, Machine, cells})
		}
	}
	return t
}
