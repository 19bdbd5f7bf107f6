package living

import (
	"slices"
	"time"

	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

const (
	servers = 5
	kept    = 32 // The slots that a history keeps. A server that lacks older ones gets a snapshot.
	opening = 3  // The slots that are chosen before the first scene.

	delay     = 800 * time.Millisecond // Of a message.
	fsync     = 100 * time.Millisecond
	heartbeat = 500 * time.Millisecond
	timeout   = 3 * time.Second // Of Ω.
)

func options() seasons.Options {
	o := seasons.DefaultOptions()
	o.Limits.Window, o.Limits.Ahead, o.Limits.CheckpointBatches = 1, 4, 8
	o.Retransmit.Interval, o.Retransmit.MaxInterval, o.Retransmit.AckDelay = 5*delay, 10*delay, fsync
	o.Omega = omega.Config{
		Interval: heartbeat, Timeout: timeout, Increase: heartbeat, MaxTimeout: timeout, OrderlyStart: true,
	}
	return o
}

// cluster is five servers of one protocol with their client. It is the sim.Driver of its world.
type cluster struct {
	protocol
	world   *sim.World
	now     time.Duration                   // The world has had all events up to here.
	flights []flight                        // The oldest first.
	sent    int                             // Flights so far.
	heard   [servers][servers]time.Duration // When the last heartbeat arrives, by receiver and sender.

	stands  [servers]stand
	office  stand    // The last one that was won while no higher one was under way.
	lastWon uint64   // The highest ballot that was won.
	ends    []logEnd // Of Raft's logs, by server. They are read when needed, and kept until the next tend.

	snapshot *tob.Clients // As of the slot before those of chosen.
	chosen   []entry      // At most kept.

	request uint64     // The sequence of the client's present request.
	handed  process.ID // The server that has it, 0 for none.
	rests   bool       // The client waits before its next request.
}

// flight is a message that is drawn. The client has the number 0.
type flight struct {
	message
	key      int
	from, to process.ID
	sent     time.Duration
}

type entry struct {
	batch  register.Value
	ballot uint64
}

func newCluster(p protocol) *cluster {
	c := &cluster{protocol: p, request: 1}
	c.snapshot = tob.NewClients(options().Limits, false, tob.Checkpoint{Next: 1})
	v, err := seasons.Compose(p.season)
	if err != nil {
		panic(err) // A single season contradicts no other.
	}
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		parts.Images = true
		return broadcast(h, parts)
	}
	plain := v.Omega
	v.Omega = func(h seasons.Host, n process.Net[omega.Heartbeat], o omega.Config, k omega.Hooks) omega.Part {
		return plain(h, n, o, c.loyal(n.Self(), k))
	}
	c.world = sim.NewWorld(servers, c)
	c.world.Build = func(h *sim.Host) sim.Actor {
		offer := h.Offer()
		offer.Healthy = nil // The simulator takes a disk that is this slow for one that hangs.
		offer.Deliver = func(l register.Instance, batch register.Value) { c.delivered(h, l, batch) }
		return v.Build(offer, options())
	}
	for _, p := range c.world.All() {
		c.world.Start(p)
	}
	c.tend()
	for len(c.chosen) < opening {
		c.pass(fsync)
	}
	return c
}

// pass lets some time pass.
func (c *cluster) pass(d time.Duration) {
	c.now += d
	for at, ok := c.world.Next(); ok && at <= c.now; at, ok = c.world.Next() {
		c.world.Step()
	}
	c.flights = slices.DeleteFunc(c.flights, func(f flight) bool { return f.sent+delay <= c.now })
}

// tap crashes a server, or restarts one that has crashed.
func (c *cluster) tap(p process.ID) {
	if !c.world.Host(p).Up() {
		c.world.Start(p)
		return
	}
	c.world.Crash(p)
	c.stands[p-1], c.heard[p-1] = stand{}, [servers]time.Duration{}
	if c.handed == p {
		c.handed = 0
	}
}

// process is nil while the server is down.
func (c *cluster) process(p process.ID) *seasons.Process {
	running, _ := c.world.Host(p).Actor().(*seasons.Process)
	return running
}

// trusted is the choice of Ω at a server, 0 for none.
func (c *cluster) trusted(p process.ID) process.ID {
	if running := c.process(p); running != nil {
		if q, ok := running.Leader(); ok {
			return q
		}
	}
	return 0
}

// tend does the work of the client and of the servers' applications, again and again.
func (c *cluster) tend() {
	c.world.At(fsync, c.tend)
	c.ends = nil
	for _, p := range c.world.All() {
		c.world.Call(p, func() {
			if t := c.process(p).TOB(); t.Next() < c.snapshot.Next() {
				t.Install(c.snapshot.Checkpoint(), func() {})
			} else {
				t.Drop(c.snapshot.Next())
			}
		})
		if !c.rests && c.trusted(p) == p && (c.handed == 0 || c.trusted(c.handed) != c.handed) {
			c.hand(p)
		}
	}
}

// hand sends the present request to a server. A request that several servers get is delivered once.
func (c *cluster) hand(p process.ID) {
	letter := string(rune('A' + (c.request-1)%26))
	m := tob.Broadcast{Client: tob.Client{Number: 1}, Sequence: c.request, Payload: []byte(letter)}
	c.handed = p
	c.draw(0, p, message{kind: request, text: "Request", value: letter})
	c.world.At(delay, func() {
		c.world.Call(p, func() {
			ended := func(tob.Outcome) { c.answer(m.Sequence) }
			if o := c.process(p).TOB().BroadcastAs(m, ended); o.Status != tob.Pending {
				ended(o)
			}
		})
	})
}

// answer tells the client that a request is delivered.
func (c *cluster) answer(request uint64) {
	if request == c.request {
		c.request, c.handed, c.rests = request+1, 0, true
		c.world.At(delay, func() { c.rests = false })
	}
}

// delivered notes the first delivery of each slot, and moves the snapshot on.
func (c *cluster) delivered(h *sim.Host, l register.Instance, batch register.Value) {
	if l < c.snapshot.Next()+register.Instance(len(c.chosen)) {
		return
	}
	_, copies := stored(h)
	c.chosen = append(c.chosen, entry{batch, copies[l].Written.Number})
	if len(c.chosen) > kept {
		c.snapshot.Deliver(c.chosen[0].batch)
		c.chosen = slices.Delete(c.chosen, 0, 1)
	}
}

func (c *cluster) draw(from, to process.ID, m message) {
	c.sent++
	c.flights = append(c.flights, flight{m, c.sent, from, to, c.world.Now()})
}

// Message is sim.Driver. The links lose nothing.
func (c *cluster) Message(from, to process.ID, packet retransmit.Packet) []time.Duration {
	if _, beats := packet.Body.(omega.Heartbeat); beats {
		c.heard[to-1][from-1] = c.world.Now() + delay
	}
	m := read(packet.Body)
	c.noteBallot(from, m)
	if m.kind != "" {
		c.draw(from, to, m)
	}
	return []time.Duration{delay}
}

// Disk is sim.Driver.
func (*cluster) Disk(process.ID) time.Duration { return fsync }

// Survives is sim.Driver. A tap kills a program, and its machine completes the writes.
func (*cluster) Survives(_ process.ID, underWay int) int { return underWay }
