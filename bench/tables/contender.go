package tables

import (
	"context"
	"errors"
	"time"

	"paxon/caspaxos"
	"paxon/seasons"
)

// contender is a real system of processes that clients go round their loops at. It has three processes when
// one of them is isolated.
type contender struct {
	name        string
	leads       bool // A process leads.
	latencies   func(ctx context.Context, region []int, dir string) ([]time.Duration, error)
	unavailable func(ctx context.Context, i isolation, dir string) (time.Duration, error)
}

// opened is a contender of clusters in this process.
func (r *runner) opened(
	name string, leads bool, open func(ctx context.Context, p Places) (Group, error),
) contender {
	with := func(ctx context.Context, p Places, do func(Group) error) error {
		g, err := open(ctx, p)
		if err != nil {
			return err
		}
		return errors.Join(do(g), g.Close())
	}
	return contender{
		name: name, leads: leads,
		latencies: func(ctx context.Context, region []int, dir string) (mean []time.Duration, err error) {
			err = with(ctx, r.places(region, dir), func(g Group) (err error) {
				mean, err = g.latencies(ctx, r.Times)
				return err
			})
			return mean, err
		},
		unavailable: func(ctx context.Context, i isolation, dir string) (longest time.Duration, err error) {
			err = with(ctx, layoutOf(nil, 0, dir).Places(), func(g Group) (err error) {
				longest, err = g.cluster().unavailable(ctx, i)
				return err
			})
			return longest, err
		},
	}
}

// broadcast is a composition of Paxon's.
func (r *runner) broadcast(name, variant string, o seasons.Options) contender {
	return r.opened(name, true, func(ctx context.Context, p Places) (Group, error) {
		v, err := r.Catalog.ByName(variant)
		if err != nil {
			return Group{}, err
		}
		return openBroadcast(ctx, v, o, p)
	})
}

// changes is CASPaxos. In one says that the loop is a single change.
func (r *runner) changes(name string, o caspaxos.Options, inOne bool) contender {
	return r.opened(name, false, func(ctx context.Context, p Places) (Group, error) {
		return openCASPaxos(ctx, o, p, inOne)
	})
}

// program is etcd with some times.
func (r *runner) program(name string, t Timing) contender {
	return contender{
		name: name, leads: true,
		latencies: func(_ context.Context, region []int, dir string) (mean []time.Duration, err error) {
			o := order{Do: doLatencies, Dir: dir, Timing: &t, Times: &r.Times}
			if r.own() {
				o.Between = betweenAll(r.places(region, dir))
				a, err := r.etcd.ask(o)
				return a.Means, err
			}
			o.Region, o.Scale = (*[Regions]int)(region), r.Scale
			a, err := r.etcd.ask(o)
			return a.Mean[:], err
		},
		unavailable: func(_ context.Context, i isolation, dir string) (time.Duration, error) {
			a, err := r.etcd.ask(order{Do: doIsolate, Dir: dir, Timing: &t, Isolation: &i})
			return a.Longest, err
		},
	}
}
