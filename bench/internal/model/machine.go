package model

import (
	"slices"
	"time"

	"paxon/internal/sending"
	"paxon/machine/survey"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// machine is one process with its processor, its links and its disk. It is the network and the clock of its
// parts, and their actor in the world.
type machine struct {
	cluster *Cluster
	costs   *Costs
	world   *sim.World
	id      process.ID
	parts   *seasons.Process
	reads   *survey.Reads // Nil without Config.Reads.
	used    Usage

	dead     bool
	slowness int // A factor of all costs.

	processor, uplink, downlink, disk device

	// The event loop.
	mail     []func()
	running  bool          // An iteration runs or is about to.
	spent    time.Duration // What the iteration has cost so far.
	costless bool          // The handlers of the last iteration have cost nothing.
	received int           // Packets in the iteration.
	own      []retransmit.Packet
	loads    []*sender

	// unstable has what to call when each write of the loads is stable, in the order of each client. The zero
	// client stands for that of the process.
	unstable map[tob.Client][]func()
	stables  int // See Cluster.StableAt.

	// The links.
	streams   []*stream // By receiver.
	unflushed []*stream
	delays    *sending.Delays
	stopDelay func() // Stops the timer that will flush all streams. Nil if none runs.

	store    store
	unpruned int // Bytes that were delivered since the history was pruned.
	row      row

	// For Plain.Launch.
	begun   register.Instance // The highest instance that the process has begun.
	waiting int               // Messages that it has taken or was forwarded, less all that it has delivered.
}

func newMachine(c *Cluster, id process.ID) *machine {
	m := &machine{cluster: c, costs: &c.config.Costs, world: c.world, id: id, delays: sending.NewDelays()}
	m.store = store{machine: m, records: map[process.Space]map[uint64]process.Record{}}
	m.row.machine, m.slowness, m.unstable = m, 1, map[tob.Client][]func(){}
	return m
}

// build makes the parts. The world gives them randomness, keys and shared disks.
func (m *machine) build(h *sim.Host) sim.Actor {
	c, offer := m.cluster, h.Offer()
	if c.config.Other != nil {
		return free{c.config.Other(offer), m}
	}
	if c.config.Free {
		offer.Deliver, offer.Stable = m.deliver, m.stable
		m.parts = c.config.Variant.Build(offer, c.config.Options)
		return free{m.parts, m}
	}
	offer.Net, offer.Clock, offer.Store, offer.History = m, m, &m.store, history{h.History, m}
	offer.Signer, offer.Rows, offer.Deliver = signer{offer.Signer, m}, &m.row, m.deliver
	offer.Healthy, offer.Suspects = nil, nil
	if shared, has := offer.Disks.(worldDisks); has {
		offer.Disks, offer.Memory = disks{shared, m}, memory{offer.Memory, m}
	}
	offer.LeaderChanged = func() { c.changes++ }
	if c.config.Plain == nil {
		offer.Ordered = func(process.ID) bool { return true }
	}
	variant := c.config.Variant
	if variant.Preordered {
		offer.Stable = m.stable
	}
	if c.config.Reads {
		variant.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
			m.reads = survey.Of(h)
			return c.config.Variant.Broadcast(h, parts)
		}
	}
	m.parts = variant.Build(offer, c.config.Options)
	return m
}

func (m *machine) keepsHistory() bool { return m.cluster.config.Variant.Roles.Keeps(m.id) }

// stable takes a message that has become stable.
func (m *machine) stable(b tob.Broadcast) {
	m.stables++
	client := b.Client
	if m.unstable[client] == nil && client.Process == m.id {
		client = tob.Client{}
	}
	if calls := m.unstable[client]; len(calls) > 0 {
		calls[0]()
		m.unstable[client] = calls[1:]
	}
}

// Start implements sim.Actor.
func (m *machine) Start() { m.post(m.parts.Start) }

// Receive implements sim.Actor. No packet takes the links of the world.
func (*machine) Receive(process.ID, retransmit.Packet) {}

// Turn implements sim.Actor. Each answer of the world is mail, and its iteration has a turn.
func (*machine) Turn() {}

// Now implements process.Monotonic.
func (m *machine) Now() time.Duration { return m.world.Now() }

// After implements process.Clock.
func (m *machine) After(d time.Duration, fire func()) (cancel func()) {
	m.world.At(d, func() {
		if fire == nil {
			return
		}
		m.post(func() {
			if fire != nil {
				fire()
			}
		})
	})
	return func() { fire = nil }
}

// charge adds a cost to the iteration.
func (m *machine) charge(cost time.Duration) { m.spent += m.takes(cost) }

// takes is how long work of a cost takes on this machine, this time.
func (m *machine) takes(cost time.Duration) time.Duration {
	return time.Duration(m.slowness) * m.cluster.vary(cost)
}

// post has a call run in the next iteration.
func (m *machine) post(call func()) {
	if m.dead {
		return
	}
	if m.cluster.config.Free {
		m.postFreely(call)
		return
	}
	m.mail = append(m.mail, call)
	if !m.running {
		m.running = true
		m.work(m.takes(m.costs.Wake), m.iterate)
	}
}

// work occupies the processor.
func (m *machine) work(takes time.Duration, then func()) {
	m.processor.book(m.Now(), takes)
	m.world.At(takes, func() {
		if !m.dead {
			then()
		}
	})
}

// iterate runs an iteration of the event loop.
func (m *machine) iterate() {
	mail, before := m.mail, m.spent
	m.mail, m.received = nil, 0
	if m.cluster.config.Plain != nil {
		mail, m.mail = mail[:1], mail[1:]
	}
	for _, call := range mail {
		call()
	}
	m.launch()
	for m.store.write() {
		m.launch()
	}
	m.costless = m.spent == before
	m.work(max(m.spent, time.Nanosecond), m.end) // Time passes even if all is free.
	m.spent = 0
}

// tell gives the loads their answers, and forgets those that are over.
func (m *machine) tell() {
	m.loads = slices.DeleteFunc(m.loads, func(s *sender) bool {
		s.tell()
		return s.next == Never && s.inFlight == 0
	})
}

func (m *machine) end() {
	m.tell()
	m.prune()
	if m.running = len(m.mail) > 0; m.running {
		m.iterate()
	}
}

// launch evaluates the guards, handles what the process has sent to itself, and writes what it has sent to
// others.
func (m *machine) launch() {
	for m.parts.Turn(); len(m.own) > 0; m.parts.Turn() {
		for i := 0; i < len(m.own); i++ { // The handlers append to it.
			m.parts.Receive(m.id, m.own[i])
		}
		m.own = m.own[:0]
	}
	lags := m.delays.Lags
	slices.SortStableFunc(m.unflushed, func(a, b *stream) int { return lags[a.to.id] - lags[b.to.id] })
	for _, s := range m.unflushed {
		s.unflushed = false
		s.flush()
	}
	m.unflushed = m.unflushed[:0]
	if m.stopDelay != nil && !slices.ContainsFunc(m.streams, (*stream).waits) {
		m.stopDelay()
		m.stopDelay = nil
	}
}

// receive handles a packet of another process. The guards are evaluated after each window of packets.
func (m *machine) receive(from process.ID, p retransmit.Packet) {
	if window := int(m.cluster.config.Options.Limits.Window); m.received > 0 && m.received%window == 0 {
		m.parts.Turn()
	}
	m.received++
	m.used.PacketsReceived++
	m.charge(m.costs.Packet)
	m.delays.Heard(from, p.Body)
	m.parts.Receive(from, p)
}

func (m *machine) deliver(l register.Instance, batch register.Value) {
	const messagesInEffort = 64
	messages := messagesIn(batch)
	m.waiting -= messages
	m.cluster.effort += uint64(messages / messagesInEffort)
	m.unpruned += len(batch)
	m.cluster.compare(m.id, l, batch)
	m.charge(m.costs.Instance + time.Duration(messages)*m.costs.Deliver +
		forBytes(m.costs.DeliverMB, len(batch)))
}

func messagesIn(frames []byte) (messages int) {
	for s := tob.Scan(frames); s.Next(); {
		messages++
	}
	return messages
}

// signer gives the cheap signatures of the world the cost and the length of real ones.
type signer struct {
	cheap   process.Signer
	machine *machine
}

// padding fills the 8 bytes of a simulated signature up to the 64 of Ed25519.
const padding = 56

// Sign implements process.Signer.
func (s signer) Sign(statement []byte) process.Signature {
	s.machine.charge(s.machine.costs.Sign)
	return append(s.cheap.Sign(statement), make([]byte, padding)...)
}

// Check implements process.Signer.
func (s signer) Check(key process.ID, statement []byte, signature process.Signature) bool {
	s.machine.charge(s.machine.costs.Verify)
	return len(signature) > padding && s.cheap.Check(key, statement, signature[:len(signature)-padding])
}
