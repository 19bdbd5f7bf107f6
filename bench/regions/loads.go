package regions

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"time"
)

// errLeader ends a run of a variant whose election has picked another process than p1.
var errLeader = errors.New("expected a variant that elects p1")

// Alone measures broadcasts in an idle cluster. Usually that is one at each place. A latency may depend on
// where the last broadcast was, as when the processes own the instances in turn. Each place then has one
// broadcast after one at each place, so the mean is that of all orders.
func (c Cluster) Alone() (Timing, error) {
	r, n := c.start(), len(c.Layout.Names)
	for place := range n {
		r.alone(place)
	}
	ascending := r.reset()
	for place := range n {
		r.alone(n - 1 - place)
	}
	if descending := r.reset(); r.err != nil || ascending.equal(descending) {
		r.timing = ascending
		return r.end()
	}
	for last := range n {
		for place := range n {
			kept := r.reset()
			r.alone(last)
			r.timing = kept
			r.alone(place)
		}
	}
	return r.end()
}

// alone broadcasts at a place, and waits until the cluster is idle again.
func (r *run) alone(place int) {
	r.broadcast(place, 0)
	r.drain()
	r.rest()
}

// Load is an open loop of writes.
type Load struct {
	Rate       float64 // Broadcasts a second, at all places together.
	Keys       int     // Two broadcasts conflict with the probability 1/Keys.
	Broadcasts int     // The least number in a run.
}

// Usual is the load of a survey. Between continents it has three to five broadcasts in flight. It is
// longer than an epoch of generalized, so that a seal counts.
func Usual() Load { return Load{Rate: 20, Keys: 100, Broadcasts: 1200} }

// String says the load in words.
func (l Load) String() string {
	return fmt.Sprintf("%g broadcasts a second in all, %g %% of their pairs in conflict", l.Rate,
		100/float64(l.Keys))
}

// Under measures under a load. The run lasts at least 10 of the longest round trips, so that queues fill.
func (c Cluster) Under(load Load) (Timing, error) {
	places := len(c.Layout.Names)
	each := (max(load.Broadcasts, int(10*c.Layout.Longest().Seconds()*load.Rate)) + places - 1) / places
	r, random := c.start(), rand.New(rand.NewPCG(1, 1))
	for _, i := range random.Perm(each * places) {
		r.pass(time.Duration(random.ExpFloat64() / load.Rate * float64(time.Second)))
		r.broadcast(i%places, random.IntN(load.Keys))
	}
	return r.end()
}

// Collided measures how long a collision takes to end. Every other process broadcasts just before the offer
// of the first one reaches it. The time ends when the first process has learned the winner.
func (c Cluster) Collided() (Latencies, error) {
	var all Latencies
	for place := range c.Layout.Names {
		r := c.start()
		p := r.broadcaster(place)
		begun, before := r.cluster.Now(), r.cluster.StableAt(p)
		for other := range c.Layout.Names {
			justBefore := max(0, c.Layout.way(place, other)-time.Nanosecond)
			r.cluster.At(justBefore, func() { r.broadcast(other, 0) })
		}
		r.until(func() bool { return r.cluster.StableAt(p) > before })
		all = append(all, []time.Duration{r.cluster.Now() - begun})
		if _, err := r.end(); err != nil {
			return nil, err
		}
	}
	return all, nil
}
