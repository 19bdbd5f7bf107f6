package surveytest

import (
	"fmt"
	"time"

	"paxon/leader"
	"paxon/machine/survey"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// Cluster is simulated processes whose reads are judged.
type Cluster struct {
	*sim.World
	// Called counts the reads by their method at the time of the call.
	Called map[survey.Method]int

	monitor *sim.Monitor
	members map[process.ID]*member
	writes  int
	variant seasons.Variant
}

func newCluster(w *sim.World, v seasons.Variant, o seasons.Options) *Cluster {
	c := &Cluster{
		World: w, Called: map[survey.Method]int{},
		monitor: sim.NewMonitor(w), members: map[process.ID]*member{}, variant: v,
	}
	watched := Watch(v)
	w.Strict = true
	w.Build = func(host *sim.Host) sim.Actor {
		h, v := host.Offer(), watched
		m := &member{world: w, clock: h.Clock, self: h.Net.Self(), born: w.Now()}
		m.percent = 96 + 4*int64((uint64(m.self)+uint64(h.Incarnation)+1)%3)
		h.Clock, h.Deliver = m, func(register.Instance, register.Value) {}
		v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
			m.probe, m.reads = seasons.Meet[Probe](h), survey.Of(h)
			m.reading = seasons.Meet[seasons.Reading](h)
			m.election, parts.Leader = parts.Leader, m
			h.Witness = stepsOnly(c.monitor.WatchFacts(m.self))
			return watched.Broadcast(h, parts)
		}
		m.Process, c.members[m.self] = v.Build(h, host.Options(o)), m
		return m
	}
	return c
}

// stepsOnly drops the facts of the seasons, whose judges need all observations of sim.Run.
func stepsOnly(w process.Witness) process.Witness {
	return func(f process.Fact) {
		if _, is := f.(Step); is {
			w(f)
		}
	}
}

// Read begins a read at a process, if it is up.
func (c *Cluster) Read(p process.ID) {
	c.Call(p, func() {
		c.Called[c.Reads(p).Method()]++
		c.members[p].probe.Read()
	})
}

// opaque is a payload that may write all keys.
const opaque = "w"

// Write broadcasts a message at a process, if it is up. With a seasons.KeyedLease, most write one key.
func (c *Cluster) Write(p process.ID) {
	const opaqueEvery = 7
	c.writes++
	if c.Host(p).Up() && c.Reads(p).Keyed() && c.writes%opaqueEvery != 0 {
		c.broadcast(p, "write "+keys()[c.writes%len(keys())])
		return
	}
	c.broadcast(p, opaque)
}

// broadcast broadcasts messages at a process in one iteration, so that they share a batch.
func (c *Cluster) broadcast(p process.ID, payloads ...string) {
	c.Call(p, func() {
		for _, payload := range payloads {
			c.TOB(p).Broadcast([]byte(payload), func(tob.Outcome) {})
		}
	})
}

// Reads is those of the last incarnation of a process.
func (c *Cluster) Reads(p process.ID) *survey.Reads { return c.members[p].reads }

// TOB is the broadcast of the last incarnation of a process.
func (c *Cluster) TOB(p process.ID) *tob.TOB { return c.members[p].TOB() }

// Waiting is the number of reads in flight at a process.
func (c *Cluster) Waiting(p process.ID) int {
	if !c.Host(p).Up() {
		return 0
	}
	return c.members[p].probe.waiting
}

// Stop keeps timers and the messages of others from a process for a while. Its clock runs on.
func (c *Cluster) Stop(p process.ID, d time.Duration) {
	c.Call(p, func() { c.members[p].wakes = c.Now() + d })
}

// Elect overrules the election at some processes until they restart. The leader 0 ends that.
func (c *Cluster) Elect(leader process.ID, at ...process.ID) {
	for _, p := range at {
		c.Call(p, func() { c.members[p].elected = leader })
	}
}

// Pass runs the events of some time.
func (c *Cluster) Pass(d time.Duration) { c.Until(c.Now() + d) }

// patience is the virtual time without faults in which reads must return, besides the time of a lease.
const patience = 5 * time.Second

// finish runs until all reads have returned, and returns the first violation.
func (c *Cluster) finish() *sim.Violation {
	p := c.drain(patience)
	if p != 0 {
		p = c.drain(termOf(c.variant, len(c.All())))
	}
	if p == 0 {
		return c.monitor.Violation()
	}
	detail := fmt.Sprintf("%d reads at %v have not returned", c.Waiting(p), p)
	return &sim.Violation{Property: Progress, Detail: detail, At: c.Now()}
}

// drain runs until all reads have returned, or until a violation. If that takes too long, it returns
// a process whose reads wait.
func (c *Cluster) drain(within time.Duration) process.ID {
	end := c.Now() + within
	for _, p := range c.All() {
		for c.Waiting(p) > 0 && c.monitor.Violation() == nil {
			if c.Now() > end || !c.Step() {
				return p
			}
		}
	}
	return 0
}

// member is one incarnation, with its clock and its election.
type member struct {
	*seasons.Process
	world    *sim.World
	self     process.ID
	probe    *Probe
	reads    *survey.Reads
	reading  *seasons.Reading
	election leader.Leader
	elected  process.ID // Overrules the election, unless it is 0.

	clock   process.Clock
	percent int64 // The rate of its clock.
	born    time.Duration
	wakes   time.Duration // It is stopped until then.
}

func (m *member) Leader() (process.ID, bool) {
	if m.elected != 0 {
		return m.elected, true
	}
	return m.election.Leader()
}

func (m *member) Receive(from process.ID, packet retransmit.Packet) {
	if from != m.self && m.world.Now() < m.wakes {
		m.After(0, func() { m.Process.Receive(from, packet) })
		return
	}
	m.Process.Receive(from, packet)
}

func (m *member) Now() time.Duration {
	return (m.world.Now() - m.born) * time.Duration(m.percent) / 100
}

func (m *member) After(d time.Duration, fire func()) func() {
	var cancel, due func()
	due = func() {
		if rest := m.wakes - m.world.Now(); rest > 0 {
			cancel = m.clock.After(rest, due)
			return
		}
		fire()
	}
	rate := time.Duration(m.percent)
	cancel = m.clock.After((d*100+rate-1)/rate, due) // Rounded up, because no timer fires early.
	return func() { cancel() }
}
