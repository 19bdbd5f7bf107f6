package tob

import (
	"container/list"

	"paxon/process"
	"paxon/register"
)

// ClientState is what is known of one client: the sequence of its last delivered message, and the
// position of that.
type ClientState struct {
	Client   Client
	Sequence uint64
	Position Position
}

// clients is the table that tells which decided messages are delivered and which are skipped, as
// duplicates or because a message before them is missing. It depends on the decided batches alone, so
// all processes skip the same messages.
//
// Of each client the table holds only the last sequence (trap 6). The next message of the client is
// delivered, and no other. The table forgets a client that had no message in the last Limits.ClientIdle
// instances (the field idle). If it has more than Limits.Clients (the field most), it forgets the client that
// was silent for longest.
//
// No message of a forgotten client is ever delivered again. Client.Born is the instance that was next when
// the client was made. A client that is not in the table gets in only with its first message, and only if
// Born is at horizon or later. The horizon never goes back. Every forgotten client was born before it, so
// all of them are refused without being remembered:
//
//   - A client gets into the table when an instance delivers its first message, and only if it was born at
//     that instance or before.
//   - If it is forgotten at instance l because it was silent, its last message was delivered before l −
//     idle, so it was born before l − idle, too. The horizon is then at least l − idle.
//   - If it is forgotten at instance l because there were too many, the horizon becomes l + 1.
//
// A client that enters with a signed frame counts only against the other clients of its key, and each key has
// such a horizon of its own (quota.go).
type clients struct {
	idle    register.Instance
	most    int
	lazy    bool // Only prune forgets clients (preorder.go).
	horizon register.Instance
	known   map[Client]*list.Element // The elements of order, by client.
	order   list.List                // Of *ClientState. The client that was silent for longest comes first.
	quotas  quotas
	// recent is the element that was looked up last. Messages of one client often follow each other.
	recent process.Derived[*list.Element]
}

func newClients(idle register.Instance, most int) *clients {
	c := &clients{idle: idle, most: most, known: map[Client]*list.Element{}}
	c.order.Init()
	return c
}

// limit sets the limits that a configuration has.
func (c *clients) limit(l Agreed) { c.idle, c.most = register.Instance(l.ClientIdle), l.Clients }

// get is the state of a client, nil if the table does not have it.
func (c *clients) get(client Client) *ClientState {
	e := c.find(client)
	if e == nil {
		return nil
	}
	return state(e)
}

// find is the element of a client in order, nil if the table does not have it.
func (c *clients) find(client Client) *list.Element {
	if e := c.recent.Value; e != nil && state(e).Client == client {
		return e
	}
	e := c.known[client]
	if e != nil {
		c.recent.Value = e
	}
	return e
}

func state(e *list.Element) *ClientState {
	s, ok := e.Value.(*ClientState)
	if !ok {
		panic("tob: the list of clients holds something else")
	}
	return s
}

// last is the sequence of a client's last delivered message, 0 if the table does not have the client.
func (c *clients) last(client Client) uint64 {
	if s := c.get(client); s != nil {
		return s.Sequence
	}
	return 0
}

// forgotten reports that no message of a client will ever be delivered again.
func (c *clients) forgotten(client Client) bool {
	return client.Born < c.horizonOf(client) && c.find(client) == nil
}

// follows reports whether m is the next message of its client: behind the delivered ones, and behind the
// client's sequence in ahead.
func (c *clients) follows(m Broadcast, ahead map[Client]uint64) bool {
	return m.Sequence == max(c.last(m.Client), ahead[m.Client])+1 && !c.forgotten(m.Client)
}

// begin is called before instance l is delivered.
func (c *clients) begin(l register.Instance) {
	if !c.lazy {
		c.forgetSilent(l)
	}
}

// prune forgets at instance l all clients that a lazy table has kept too long.
func (c *clients) prune(l register.Instance) {
	c.forgetSilent(l)
	c.forgetSurplus(l)
}

// forgetSurplus forgets clients at instance l until there are at most as many as allowed.
func (c *clients) forgetSurplus(l register.Instance) {
	for len(c.known) > c.most {
		c.forget(c.order.Front())
		c.horizon = l + 1
	}
}

// forgetSilent moves the horizon on, and forgets the clients that have been silent for idle instances.
func (c *clients) forgetSilent(l register.Instance) {
	if l <= c.idle {
		return
	}
	c.horizon = max(c.horizon, l-c.idle)
	for e := c.order.Front(); e != nil && state(e).Position.Instance < l-c.idle; {
		next := e.Next()
		c.forget(e)
		e = next
	}
}

// deliver decides which messages of a run are delivered: those from a sequence on, or none. The first
// of them gets the position at. All others are skipped.
func (c *clients) deliver(r *run, at Position) (from uint64, some bool) {
	e := c.find(r.client)
	if e == nil {
		if r.first != 1 || r.client.Born < c.horizonOf(r.client) || r.client.Born > at.Instance {
			return 0, false
		}
		c.add(ClientState{r.client, r.count, at.plus(r.count - 1)})
		if r.signed > 0 {
			c.forgetSurplusOf(r.client.Process, at.Instance)
		} else if !c.lazy {
			c.forgetSurplus(at.Instance)
		}
		return 1, true
	}
	s := state(e)
	from = s.Sequence + 1
	if from < r.first || from > r.last() {
		return 0, false
	}
	s.Sequence, s.Position = r.last(), at.plus(r.last()-from)
	c.order.MoveToBack(e)
	return from, true
}

func (c *clients) add(s ClientState) {
	c.known[s.Client] = c.order.PushBack(&s)
	c.quotas.count(s.Client.Process, 1)
}

func (c *clients) forget(e *list.Element) {
	if c.recent.Value == e {
		c.recent.Value = nil
	}
	c.order.Remove(e)
	delete(c.known, state(e).Client)
	c.quotas.count(state(e).Client.Process, -1)
}

// all copies the table. The client that has been silent for longest comes first.
func (c *clients) all() []ClientState {
	states := make([]ClientState, 0, len(c.known))
	for e := c.order.Front(); e != nil; e = e.Next() {
		states = append(states, *state(e))
	}
	return states
}
