package regions

import (
	"fmt"
	"slices"
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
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

// driver implements sim.Driver for a cluster without faults.
type driver Cluster

func (d *driver) Message(from, to process.ID, _ retransmit.Packet) []time.Duration {
	return []time.Duration{d.Layout.RoundTrip(d.place(from), d.place(to)) / 2}
}
func (d *driver) Disk(process.ID) time.Duration { return d.fsync }
func (*driver) Survives(process.ID, int) int    { return 0 }
func (d *driver) place(p process.ID) int        { return d.Layout.Order[int(p-1)%len(d.Layout.Order)] }

// run is a cluster in a simulated world.
type run struct {
	layout   Layout
	led      bool // Cluster.Led
	options  seasons.Options
	world    *sim.World
	inFlight map[tob.Client]*message // Each message has a client of its own.
	stable   map[process.ID]int      // How many messages are stable at each process.
	timing   Timing
	err      error // The first one. It ends the run.
}

// message has the virtual times of a broadcast.
type message struct{ begun, stable time.Duration }

// start returns an idle cluster in a stable period. Its leader has decided a whole window of instances, so
// that it has all permissions and promises.
func (c Cluster) start() *run {
	const mostBeats = 2 // In the longest round trip. A WAN needs no more, and they slow the simulation.
	longest := c.Layout.Longest()
	r := &run{
		layout: c.Layout, led: c.Led(), options: seasons.OptionsFor(longest),
		world:    sim.NewWorld(c.Variant.Roles.Processes(len(c.Layout.Order)), (*driver)(&c)),
		inFlight: map[tob.Client]*message{}, stable: map[process.ID]int{},
	}
	r.options.Omega.Interval = max(r.options.Omega.Interval, longest/mostBeats)
	r.world.Build = func(h *sim.Host) sim.Actor {
		offer := h.Offer()
		offer.Deliver = func(register.Instance, register.Value) {}
		offer.Stable = func(m tob.Broadcast) { r.onStable(offer.Net.Self(), m.Client) }
		return c.Variant.Build(offer, r.options)
	}
	for _, p := range r.world.All() {
		r.world.Start(p)
	}
	r.reset()
	r.pass(4 * r.options.Omega.Timeout)
	for range r.options.Limits.Window {
		r.broadcast(c.Layout.Order[0], 0)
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
	return process.ID(len(r.world.All()) - len(r.layout.Order) + slices.Index(r.layout.Order, place) + 1)
}

func (r *run) process(p process.ID) *seasons.Process {
	return r.world.Host(p).Actor().(*seasons.Process)
}

// broadcast lets a new client write a key. Two messages of one client would conflict, whatever their keys.
func (r *run) broadcast(place, key int) {
	p := r.broadcaster(place)
	at := r.process(p).TOB()
	b := tob.Broadcast{Client: at.Client(), Sequence: 1, Payload: fmt.Appendf(nil, "write %d", key)}
	r.inFlight[b.Client] = &message{begun: r.world.Now()}
	done := func(o tob.Outcome) { r.onOutcome(place, b.Client, o) }
	r.world.Call(p, func() {
		if o := at.BroadcastAs(b, done); o.Status != tob.Pending {
			done(o)
		}
	})
}

func (r *run) onStable(at process.ID, c tob.Client) {
	r.stable[at]++
	if m := r.inFlight[c]; m != nil && at == c.Process {
		m.stable = r.world.Now()
	}
}

func (r *run) onOutcome(place int, c tob.Client, o tob.Outcome) {
	if o.Status != tob.Delivered {
		r.fail("a broadcast in %s is %v: expected its delivery", r.layout.Names[place], o.Status)
	}
	m, now := r.inFlight[c], r.world.Now()
	delete(r.inFlight, c)
	if m.stable == 0 { // A process that is no learner gets only the outcome.
		m.stable = now
	}
	r.timing.Stable[place] = append(r.timing.Stable[place], m.stable-m.begun)
	r.timing.Delivered[place] = append(r.timing.Delivered[place], now-m.begun)
}

func (r *run) pass(d time.Duration) { r.world.Until(r.world.Now() + d) }

// rest lets the messages arrive that follow a delivery.
func (r *run) rest() { r.pass(2 * r.layout.Longest()) }

// drain runs until all broadcasts are delivered.
func (r *run) drain() { r.until(func() bool { return len(r.inFlight) == 0 }) }

func (r *run) until(done func() bool) {
	patience := 100 * r.options.Omega.MaxTimeout
	for end := r.world.Now() + patience; r.err == nil && !done(); {
		if !r.world.Step() || r.world.Now() > end {
			r.fail("broadcasts are in flight after %v: expected their delivery", patience)
		}
	}
}

func (r *run) fail(format string, args ...any) {
	if r.err == nil {
		r.err = fmt.Errorf("with p1 in %s, %s", r.layout.Leader(), fmt.Sprintf(format, args...))
	}
}

// end returns the latencies, once all broadcasts are delivered.
func (r *run) end() (Timing, error) {
	r.drain()
	if leader, _ := r.process(1).Leader(); r.err == nil && r.led && leader != 1 {
		r.err = fmt.Errorf("%v leads: %w", leader, errLeader)
	}
	return r.timing, r.err
}
