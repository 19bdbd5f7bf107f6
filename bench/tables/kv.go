package tables

import (
	"context"
	"errors"
	"fmt"
	"strconv"

	"paxon/internal/prose"
)

// keyed is what clients do with keys.
type keyed struct {
	name, title string
	one         bool // One key.
	spread      bool // Clients at all members.
}

func (r *runner) keyeds() []keyed {
	many := strconv.Itoa(r.Keys) + " keys"
	return []keyed{
		{"spread", many, false, false},
		{"one", "one key", true, false},
		{"contended", "one key, clients at all three members", true, true},
	}
}

// part is a table of kv.
type part struct {
	keyed
	write    bool
	workload string // Of YCSB, or nothing for writes or reads alone.
}

func (p part) name() string {
	if p.workload != "" {
		return "kv-workload-" + p.workload
	}
	return fmt.Sprintf("kv-%s-%s", p.operation(), p.keyed.name)
}

func (p part) operation() string { return operation(Load{Write: p.write}) }

func (p part) load(r *runner, clients int) Load {
	l := Load{
		Write: p.write, Keys: r.Keys, Clients: clients, Size: r.Size, Spread: p.spread,
		WarmUp: r.Times.WarmUp, Duration: r.Times.Duration,
	}
	if p.one {
		l.Keys = 1
	}
	if p.workload != "" {
		l.Workload, l.Distribution = p.workload, r.distribution(p.workload)
	}
	return l
}

// rival is a store in the table.
type rival struct {
	name   string
	single bool // It has one member.
	open   func(ctx context.Context, dir string) (Store, error)
	store  Store
	speeds map[point]Row // With the values of all rounds, in the first columnsOfStores.
}

// point is one load.
type point struct {
	part    string
	clients int
}

// kv is the table of stores.
func (r *runner) kv(ctx context.Context) (out Result, err error) {
	rivals, err := r.rivals()
	if err != nil {
		return out, err
	}
	parts := r.parts()
	err = r.with(ctx, rivals, func() error { return r.rounds(ctx, parts, rivals) })
	if err != nil {
		return out, err
	}
	for _, p := range parts {
		out.Tables = append(out.Tables, r.stores(p, rivals))
	}
	out.Pictures = r.drawStores(parts, rivals)
	return out, nil
}

// with opens and fills some stores, has something done, and closes them.
func (r *runner) with(ctx context.Context, rivals []*rival, do func() error) error {
	return r.in(func(dir string) (err error) {
		defer func() {
			for _, v := range rivals {
				if v.store != nil {
					err = errors.Join(err, v.store.Close())
				}
			}
		}()
		for _, v := range rivals {
			if err := r.begin(ctx, v, dir); err != nil {
				return fmt.Errorf("%s: %w", v.name, err)
			}
		}
		return do()
	})
}

// parts lists the workloads if there are any, and otherwise writes and reads.
func (r *runner) parts() (all []part) {
	for _, name := range r.Workloads {
		all = append(all, part{workload: name})
	}
	if len(all) > 0 {
		return all
	}
	for _, write := range []bool{true, false} {
		for _, k := range r.keyeds() {
			all = append(all, part{keyed: k, write: write})
		}
	}
	return all
}

// rounds puts every load on every store in turn.
func (r *runner) rounds(ctx context.Context, parts []part, rivals []*rival) error {
	for range r.Repeat {
		for _, p := range parts {
			for _, clients := range r.Clients {
				for _, v := range rivals {
					if err := r.measure(ctx, v, p.name(), p.load(r, clients)); err != nil {
						return err
					}
				}
			}
		}
	}
	return nil
}

// measure puts a load on a store, and keeps the speed under a name. It leaves out a load at all members if
// there are too few members or clients.
func (r *runner) measure(ctx context.Context, v *rival, name string, l Load) error {
	if l.Spread && (v.single || l.Clients < Regions) {
		return nil
	}
	what := fmt.Sprintf("%s, %s: %s", name, prose.Counted(l.Clients, "client"), v.name)
	r.progress(what)
	s, err := v.store.Load(ctx, l)
	if err != nil {
		return fmt.Errorf("%s: %w", what, err)
	}
	at := point{name, l.Clients}
	if _, has := v.speeds[at]; !has {
		row := prose.Counted(l.Clients, "client") + ", " + v.name
		v.speeds[at] = Row{row, Machine, make([]Cell, len(columnsOfStores()))}
	}
	v.speeds[at].add(s.PerSecond, s.P50, s.P99)
	return nil
}

// columnsOfStores are throughput, latencies, and how many times as many operations Paxon does in the
// same round.
func columnsOfStores() []string {
	return []string{"operations/s", "p50, ms", "p99, ms", "Paxon's over it"}
}

// stores is the table of one part. The first of the rivals is the one that others are compared with.
func (r *runner) stores(p part, rivals []*rival) Table {
	t := Table{
		Name: p.name(), Title: fmt.Sprintf("%s of %d bytes, %s", p.operation(), r.Size, p.title),
		Columns: columnsOfStores(), Conditions: append(r.real(), r.howStores()...),
	}
	if p.workload != "" {
		t.Title, t.Conditions = r.workloadTitle(p.workload), append(r.real(), howWorkloads()...)
	}
	for _, clients := range r.Clients {
		at := point{p.name(), clients}
		for _, v := range rivals {
			row, has := v.speeds[at]
			if !has {
				continue
			}
			if v != rivals[0] {
				row.Cells[3] = rivals[0].speeds[at].Cells[0].over(row.Cells[0], 1)
			}
			t.Rows = append(t.Rows, row)
		}
	}
	return t
}

func (r *runner) howStores() []string {
	how := []string{
		"each write is forced; all stores on one disk, in turn; others idle meanwhile",
		"redis-benchmark, a connection for each client; with clients at all members three of it at once, " +
			"over the time of the one that takes longest, with the highest latencies; otherwise clients " +
			"are at the first member",
	}
	if r.etcd != nil {
		how = append(how, "etcd: its own client in a loop, because its own benchmark is no module that "+
			"can be fetched; ten clients on a connection; reads are linearizable; the first member leads")
	}
	return how
}
