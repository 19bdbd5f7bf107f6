package tables

import (
	"cmp"
	"context"
	"errors"
	"time"

	"paxon/caspaxos"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// contender is a system whose clients go round their loops: a broadcast, CASPaxos or etcd.
type contender struct {
	name string

	variant string // Of a broadcast, and otherwise "".
	options seasons.Options

	changes *caspaxos.Options // Of CASPaxos, and otherwise nil.
	inOne   bool              // A round of its loop is a single change.
	// promised is for how many more registers its process 1 has the promises, if it is simulated.
	promised int

	timing *Timing // Of etcd, and otherwise nil.
}

// looping is a cluster with a client beside each process.
type looping interface {
	// latencies runs the loops of all clients at once, and returns the mean time of a round for each.
	latencies(ctx context.Context, t Times) ([]time.Duration, error)
	// unavailable isolates a process. It returns the longest time that a client at another process waited
	// for a round of its loop from then on.
	unavailable(ctx context.Context, i isolation) (time.Duration, error)
}

// on has something done on a new cluster of a contender, which is Simulated or on this Machine.
func (r *runner) on(ctx context.Context, from Source, c contender, p Places, do func(looping) error) error {
	v, err := r.Catalog.ByName(cmp.Or(c.variant, catalog.Default))
	if err != nil {
		return err
	}
	if from == Simulated {
		s, err := c.simulate(ctx, v, p)
		if err != nil {
			return err
		}
		return do(s)
	}
	return r.in(func(dir string) error {
		p.Dir = dir
		if c.timing != nil {
			return do(remoteCluster{r.etcd, p, c.timing})
		}
		g, err := c.open(ctx, v, p)
		if err == nil {
			err = do(g)
		}
		return errors.Join(err, g.Close())
	})
}

// steps is how many requests a round of the loop has: a read and a write, or a single change.
func (c contender) steps() int {
	if c.inOne {
		return 1
	}
	return 2
}
