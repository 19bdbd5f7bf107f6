package pool

import (
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/tob/frame"
	"paxon/tob/members"
)

// Table tells which decided messages are delivered and which are skipped, as
// duplicates or because a message before them is missing. It depends on the decided batches alone, so
// all processes skip the same messages.
//
// Of each client the table holds only the last sequence (trap 6). The next message of the client is
// delivered, and no other. The table forgets a client that had no message in the last Limits.ClientIdle
// instances (the field Idle). If it has more than Limits.Clients (the field Most), it forgets the client that
// was silent for longest.
//
// No message of a forgotten client is ever delivered again. Client.Born is the instance that was next when
// the client was made. A client that is not in the table gets in only with its first message, and only if
// Born is at Horizon or later. The horizon never goes back. Every forgotten client was born before it, so
// all of them are refused without being remembered:
//
//   - A client gets into the table when an instance delivers its first message, and only if it was born at
//     that instance or before.
//   - If it is forgotten at instance l because it was silent, its last message was delivered before l −
//     idle, so it was born before l − idle, too. The horizon is then at least l − idle.
//   - If it is forgotten at instance l because there were too many, the horizon moves past its birth. While
//     the table has no marked client, the horizon even becomes l + 1 (mark.go).
//
// A client that enters with a signed frame counts only against the other clients of its key, and each key has
// such a horizon of its own (quota.go).
type Table struct {
	Idle    register.Instance
	Most    int
	Lazy    bool // Only an instance that delivers nothing forgets clients.
	Horizon register.Instance
	known   map[frame.Client]*row
	order   lineup // The longest silent client comes first.
	quotas  quotas
	marked  int // How many of the clients have the Mark.
	// recent is the row that was looked up last. Messages of one client often follow each other.
	recent process.Derived[*row]
}

// NewTable makes an empty table.
func NewTable(idle register.Instance, most int) *Table {
	return &Table{Idle: idle, Most: most, known: map[frame.Client]*row{}}
}

// Limit sets the limits that a configuration has.
func (c *Table) Limit(l members.Agreed) { c.Idle, c.Most = register.Instance(l.ClientIdle), l.Clients }

// Get is the state of a client, nil if the table does not have it.
func (c *Table) Get(client frame.Client) *frame.ClientState {
	e := c.find(client)
	if e == nil {
		return nil
	}
	return &e.ClientState
}

// find is the row of a client, nil if the table does not have it.
func (c *Table) find(client frame.Client) *row {
	if e := c.recent.Value; e != nil && e.Client == client {
		return e
	}
	e := c.known[client]
	if e != nil {
		c.recent.Value = e
	}
	return e
}

// Last is the sequence of a client's last delivered message, 0 if the table does not have the client.
func (c *Table) Last(client frame.Client) uint64 {
	if s := c.Get(client); s != nil {
		return s.Sequence
	}
	return 0
}

// Forgotten reports that no message of a client will ever be delivered again.
func (c *Table) Forgotten(client frame.Client) bool {
	return client.Born < c.horizonOf(client) && c.find(client) == nil
}

// Follows reports whether m is the next message of its client: behind the delivered ones, and behind the
// client's sequence in ahead.
func (c *Table) Follows(m frame.Broadcast, ahead map[frame.Client]uint64) bool {
	return m.Sequence == max(c.Last(m.Client), ahead[m.Client])+1 && !c.Forgotten(m.Client)
}

// Judgement hears of each run of a batch, as soon as the table has judged it. A delivered run is without its
// duplicates, and begins at the position.
type Judgement func(r frame.Run, at frame.Position, delivered bool)

// Apply decides which messages of the batch of instance l are delivered. It returns these as a batch, and
// their number. If they are all, that is the batch itself, not a copy. Judged may be nil.
func (c *Table) Apply(
	l register.Instance, batch register.Value, judged Judgement,
) (delivered register.Value, messages int) {
	c.begin(l)
	at := frame.Position{Instance: l}
	whole, read := true, 0
	for s := frame.ScanRuns(batch); s.Next(); {
		r := s.Run
		from, some := c.deliver(&r, at)
		if whole && (!some || from > r.First) {
			whole = false
			delivered = append(delivered, batch[:read]...)
		}
		read += len(r.Frame)
		if some && from > r.First {
			r = r.Tail(from)
		}
		if judged != nil {
			judged(r, at, some)
		}
		if !some {
			continue
		}
		at = at.Plus(r.Count)
		if !whole {
			delivered = append(delivered, r.Frame...)
		}
	}
	switch {
	case at.Offset > 0 && whole:
		delivered = batch
	case at.Offset == 0 && c.Lazy:
		c.forgetSilent(l)
		c.forgetSurplus(l)
	}
	return delivered, int(at.Offset)
}

// begin is called before instance l is delivered.
func (c *Table) begin(l register.Instance) {
	if !c.Lazy {
		c.forgetSilent(l)
	}
}

// forgetSurplus forgets clients at instance l until there are at most as many as allowed.
func (c *Table) forgetSurplus(l register.Instance) {
	for len(c.known) > c.Most {
		oldest := c.order.rows[0]
		c.Horizon = c.horizonWithout(oldest.Client, l)
		c.forget(oldest)
	}
}

// forgetSilent moves the horizon on, and forgets the clients that have been silent for idle instances.
func (c *Table) forgetSilent(l register.Instance) {
	if l <= c.Idle {
		return
	}
	c.Horizon = max(c.Horizon, l-c.Idle)
	for len(c.known) > 0 && c.order.rows[0].Position.Instance < l-c.Idle {
		c.forget(c.order.rows[0])
	}
}

// deliver decides which messages of a run are delivered: those from a sequence on, or none. The first
// of them gets the position at. All others are skipped.
func (c *Table) deliver(r *frame.Run, at frame.Position) (from uint64, some bool) {
	e := c.find(r.Client)
	if e == nil {
		if r.First != 1 || r.Client.Born < c.horizonOf(r.Client) || r.Client.Born > at.Instance {
			return 0, false
		}
		c.add(frame.ClientState{Client: r.Client, Sequence: r.Count, Position: at.Plus(r.Count - 1)})
		if r.Signed > 0 {
			c.forgetSurplusOf(r.Client.Process, at.Instance)
		} else if !c.Lazy {
			c.forgetSurplus(at.Instance)
		}
		return 1, true
	}
	from = e.Sequence + 1
	if from < r.First || from > r.Last() {
		return 0, false
	}
	e.Sequence, e.Position = r.Last(), at.Plus(r.Last()-from)
	c.order.moveToBack(e)
	return from, true
}

func (c *Table) add(s frame.ClientState) {
	e := &row{ClientState: s}
	c.known[s.Client] = e
	c.order.push(e)
	c.quotas.count(s.Client.Process, 1)
	if marked(s.Client) {
		c.marked++
	}
}

func (c *Table) forget(e *row) {
	if c.recent.Value == e {
		c.recent.Value = nil
	}
	c.order.remove(e)
	delete(c.known, e.Client)
	c.quotas.count(e.Client.Process, -1)
	if marked(e.Client) {
		c.marked--
	}
}

// LastOf is the last instance with a message of a client of a process, or 0 if none is above after.
func (c *Table) LastOf(p process.ID, after register.Instance) register.Instance {
	for _, e := range slices.Backward(c.order.rows) {
		switch {
		case e == nil:
		case e.Position.Instance <= after:
			return 0
		case e.Client.Process == p:
			return e.Position.Instance
		}
	}
	return 0
}

// Len is the number of clients in the table.
func (c *Table) Len() int { return len(c.known) }

// AppendRows appends the table as a checkpoint has it: the horizons of keys, and then all clients, the
// longest silent first. It leaves room for one more row.
func (c *Table) AppendRows(rows []frame.ClientState) []frame.ClientState {
	rows = slices.Grow(append(rows, c.quotas.rows()...), len(c.known)+1)
	for e := range c.order.all {
		rows = append(rows, e.ClientState)
	}
	return rows
}

// Adopt fills an empty table with the result of AppendRows.
func (c *Table) Adopt(rows []frame.ClientState) {
	for _, s := range c.quotas.adopt(rows) {
		c.add(s)
	}
}

// Cache notes the last delivered message of a client, in a table that follows no batches. The table keeps the
// client own, and at most Most others.
func (c *Table) Cache(s frame.ClientState, own frame.Client) {
	if e := c.find(s.Client); e != nil {
		c.forget(e)
	}
	c.add(s)
	if e := c.find(own); e != nil {
		c.order.moveToBack(e)
	}
	if len(c.known) > c.Most+1 {
		c.forget(c.order.rows[0])
	}
}
