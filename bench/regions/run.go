package regions

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"paxon/bench/internal/model"
	"paxon/process"
	"paxon/seasons"
)

// Cluster is a variant in places. The variant must pass Fits, and the places Check.
type Cluster struct {
	Variant seasons.Variant
	Layout  Layout

	fsync time.Duration
}

// Led reports whether latencies depend on where the leader is. They do not if the variant needs no leader, or
// if its processes own the instances in turn.
func (c Cluster) Led() bool {
	return c.Variant.Stride == nil && !slices.Contains(c.Variant.Relaxes, seasons.NoLeader)
}

// run is a cluster of machines without costs.
type run struct {
	layout    Layout
	led       bool // Cluster.Led
	processes int
	cluster   *model.Cluster
	inFlight  int
	timing    Timing
	err       error // The first one. It ends the run.
}

// start returns an idle cluster in a stable period. Its leader has decided a whole window of instances, so
// that it has all permissions and promises.
func (c Cluster) start() *run {
	const mostBeats = 2 // In the longest round trip. A WAN needs no more, and they slow the simulation.
	l, order := c.Layout, c.Layout.Order
	options := seasons.OptionsFor(l.Longest())
	options.Omega.Interval = max(options.Omega.Interval, l.Longest()/mostBeats)
	r := &run{layout: l, led: c.Led(), processes: c.Variant.Roles.Processes(len(order))}
	r.cluster, r.err = model.Start(context.Background(), model.Config{
		Variant: c.Variant, Options: options, Processes: r.processes, Free: true,
		Costs: model.Costs{Fsync: c.fsync}, Patience: 100 * options.Omega.MaxTimeout,
		RoundTrip: func(a, b int) time.Duration {
			return l.RoundTrip(order[a%len(order)], order[b%len(order)])
		},
	}, 0)
	r.reset()
	r.pass(4 * options.Omega.Timeout)
	for range options.Limits.Window {
		r.broadcast(order[0], 0)
		r.drain()
	}
	r.rest()
	r.reset()
	return r
}

// reset takes away the latencies so far.
func (r *run) reset() (before Timing) {
	places := len(r.layout.Order)
	before, r.timing = r.timing, Timing{make(Latencies, places), make(Latencies, places)}
	return before
}

// broadcaster is the last process of a place.
func (r *run) broadcaster(place int) process.ID {
	return process.ID(r.processes - len(r.layout.Order) + slices.Index(r.layout.Order, place) + 1)
}

// broadcast lets a new client write a key. Two messages of one client would conflict, whatever their keys.
func (r *run) broadcast(place, key int) {
	var stable time.Duration // It stays 0 at a process that is no learner, which gets only the outcome.
	write := model.Request{Payload: fmt.Appendf(nil, "write %d", key)}
	r.inFlight++
	r.cluster.Offer(r.broadcaster(place), model.Load{
		Room: 1, Next: model.Burst(1), OwnClient: true,
		Make:   func() (model.Request, error) { return write, nil },
		Stable: func(latency time.Duration, _ int) { stable = latency },
		Answered: func(latency time.Duration, _ int) {
			r.inFlight--
			r.timing.Stable[place] = append(r.timing.Stable[place], cmp.Or(stable, latency))
			r.timing.Delivered[place] = append(r.timing.Delivered[place], latency)
		},
	})
}

func (r *run) pass(d time.Duration) { r.until(r.cluster.Alarm(d)) }

// rest lets the messages arrive that follow a delivery.
func (r *run) rest() { r.pass(2 * r.layout.Longest()) }

// drain runs until all broadcasts are delivered.
func (r *run) drain() { r.until(func() bool { return r.inFlight == 0 }) }

func (r *run) until(done func() bool) {
	if r.err != nil {
		return
	}
	if err := r.cluster.Run(context.Background(), done); err != nil {
		r.err = fmt.Errorf("with p1 in %s, %w", r.layout.Leader(), err)
	}
}

// end returns the latencies, once all broadcasts are delivered.
func (r *run) end() (Timing, error) {
	r.drain()
	if leader := r.cluster.LeaderOf(1); r.err == nil && r.led && leader != 1 {
		r.err = fmt.Errorf("%v leads: %w", leader, errLeader)
	}
	return r.timing, r.err
}
