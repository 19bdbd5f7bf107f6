package clienttest

import (
	"bytes"
	"context"
	"net/http/httptest"
	"slices"
	"sync"
	"time"

	"paxon/client"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// perInstance is the number of messages in an instance. It is above 1, so that offsets matter.
const perInstance = 3

// Cluster is a cluster in memory. Its members share one sequence of deliveries.
type Cluster struct {
	mu      sync.Mutex
	changed *sync.Cond
	named   uint64
	log     []client.Delivery
	last    map[tob.Client]client.Delivery
	members map[process.ID]*Member
}

// Member is one process of a Cluster.
type Member struct {
	ID      process.ID
	cluster *Cluster
	server  *httptest.Server

	stopped context.Context // Ends with Stop and Kill.
	stop    context.CancelFunc

	// Those below are guarded by the cluster's lock.
	down    bool
	closed  bool // Stop has ended it, and not Kill.
	stalled bool
	mute    bool
	tamper  func(client.Delivery) []client.Delivery
	limit   int
}

// New makes a Cluster without members.
func New() *Cluster {
	c := &Cluster{last: map[tob.Client]client.Delivery{}, members: map[process.ID]*Member{}}
	c.changed = sync.NewCond(&c.mu)
	return c
}

// Start starts a member, also again after Kill or Stop. Each start has another address.
func (c *Cluster) Start(id process.ID) *Member {
	c.mu.Lock()
	defer c.mu.Unlock()
	m := &Member{ID: id, cluster: c, limit: 8 << 20}
	m.stopped, m.stop = context.WithCancel(context.Background())
	if earlier := c.members[id]; earlier != nil {
		m.tamper = earlier.tamper
	}
	c.members[id] = m
	m.server = httptest.NewServer(m.handler())
	return m
}

// Close kills all members.
func (c *Cluster) Close() {
	c.mu.Lock()
	members := make([]*Member, 0, len(c.members))
	for _, m := range c.members {
		members = append(members, m)
	}
	c.mu.Unlock()
	for _, m := range members {
		m.Kill()
	}
}

// Log returns all deliveries so far.
func (c *Cluster) Log() []client.Delivery {
	c.mu.Lock()
	defer c.mu.Unlock()
	return append([]client.Delivery(nil), c.log...)
}

// URL returns the URL of the member's API.
func (m *Member) URL() string { return m.server.URL }

// Stop ends the member as SIGTERM ends a process, and waits for that. Pending broadcasts get the answer that
// the process is closed. Other requests are broken off.
func (m *Member) Stop() {
	m.set(func() { m.down, m.closed = true, true })
	m.stop()
	m.server.Close()
}

// Kill breaks the member's connections and ends it. A second call does nothing.
func (m *Member) Kill() {
	m.set(func() { m.down = true })
	m.stop()
	closed := make(chan struct{})
	go func() {
		m.server.Close()
		close(closed)
	}()
	// A connection may have come just before the listener was closed. The server then waits for the rest of
	// its request, which does not come.
	for ended := false; !ended; {
		m.server.CloseClientConnections()
		select {
		case <-closed:
			ended = true
		case <-time.After(time.Millisecond):
		}
	}
}

// Stall makes the member deliver no message that is broadcast there from now on.
func (m *Member) Stall() { m.set(func() { m.stalled = true }) }

// Mute makes the member answer no message of a stream any more. It still delivers them.
func (m *Member) Mute() { m.set(func() { m.mute = true }) }

// Tamper makes the member replace each delivery by those that change returns for it. It stays in force after
// Kill.
func (m *Member) Tamper(change func(client.Delivery) []client.Delivery) {
	m.set(func() { m.tamper = change })
}

func (m *Member) set(change func()) {
	m.cluster.mu.Lock()
	defer m.cluster.mu.Unlock()
	change()
	m.cluster.changed.Broadcast()
}

func (c *Cluster) newClient(at process.ID) tob.Client {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.named++
	return tob.Client{Process: at, Incarnation: 1, Number: c.named, Born: c.next().Instance}
}

func (c *Cluster) next() tob.Position {
	n := len(c.log)
	return tob.Position{
		Instance: register.Instance(n/perInstance + 1),
		Offset:   uint32(n % perInstance),
	}
}

// deliver waits until the message is the next one of its client, and delivers it. It returns false if the
// member or the client has gone before that.
func (m *Member) deliver(b tob.Broadcast, gone func() bool) (client.Answer, bool) {
	c := m.cluster
	c.mu.Lock()
	defer c.mu.Unlock()
	for {
		last := c.last[b.Client]
		a := client.Answer{Sequence: b.Sequence, Status: tob.Taken}
		switch {
		case m.down || gone():
			return client.Answer{}, false
		case len(b.Payload) > m.limit:
			a.Status = tob.TooLarge
			return a, true
		case b.Sequence <= last.Sequence && last.Sequence > 0:
			if at, found := c.positionOf(b); found {
				a.Status, a.Position = tob.Delivered, at
			}
			return a, true
		case b.Sequence == last.Sequence+1 && !m.stalled:
			d := client.Delivery{Position: c.next(), Broadcast: b}
			c.last[b.Client] = d
			c.log = append(c.log, d)
			c.changed.Broadcast()
			a.Status, a.Position = tob.Delivered, d.Position
			return a, true
		}
		c.changed.Wait()
	}
}

// positionOf finds the delivery of a message, with its payload.
func (c *Cluster) positionOf(b tob.Broadcast) (at tob.Position, found bool) {
	for _, d := range slices.Backward(c.log) {
		if d.Client == b.Client && d.Sequence == b.Sequence {
			return d.Position, bytes.Equal(d.Payload, b.Payload)
		}
	}
	return tob.Position{}, false
}

// from waits for the delivery at index i, and returns it as the member shows it. It returns false if the
// member or the client has gone before that.
func (m *Member) from(i int, gone func() bool) ([]client.Delivery, bool) {
	c := m.cluster
	c.mu.Lock()
	defer c.mu.Unlock()
	for i >= len(c.log) && !m.down && !gone() {
		c.changed.Wait()
	}
	switch {
	case m.down || gone():
		return nil, false
	case m.tamper != nil:
		return m.tamper(c.log[i]), true
	}
	return c.log[i : i+1], true
}

func (m *Member) isClosed() bool {
	m.cluster.mu.Lock()
	defer m.cluster.mu.Unlock()
	return m.closed
}

func (m *Member) isMute() bool {
	m.cluster.mu.Lock()
	defer m.cluster.mu.Unlock()
	return m.mute
}
