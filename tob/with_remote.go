package tob

import (
	"cmp"
	"math"
	"slices"

	"paxon/internal/ids"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/tob/frame"
)

// A remote process keeps no history (Roles). Its messages wait in the pool and go to the leader as at any
// follower. They leave the pool by receipts instead of decisions. Here p1 is remote, p2 leads and p6 learns:
//
//	p1 → p2   FORWARD                  message 1 of p1's client
//	p6 → p1   RESPONSE(#1 at 5/0)      lost
//	p6 → p1   HEARTBEAT, next=6        twice: the RESPONSE is no longer in flight
//	p1 → p6   ASK(#1 since L5)
//	p6 → p1   RESPONSE(#1 at 5/0)      from the history
//
// TOB.next is the highest nextBatch that a keeper has reported. TOB.clients only caches the clients that
// broadcast here. Its horizon stays 0, so that no client counts as forgotten before a learner says so.

// remote is the state of a remote process.
type remote struct {
	waits    map[Client]*wait // One for each queue of the pool.
	requests []request
	auxiliary
}

// remotePeer is what roles add to a peer.
type remotePeer struct {
	inquiry *inquiry // Its ASK for which the history is being read, nil if none.
	// A remote acceptor expects the next heartbeat to report due. Otherwise the process lags: see withholds.
	due  register.Instance
	lags bool
	mark uint64 // Of the pipe when due was set. Heartbeats before its echo may be older than that.
}

// request is a FORWARD in flight.
type request struct {
	ticket retransmit.Ticket
	frames []byte
}

// wait is how the messages of one client wait for their receipts.
type wait struct {
	since    register.Instance // No instance below has delivered them, unless they were broadcast before.
	patience int               // So many heartbeats of learners may still pass without an ASK.
	early    []Receipt         // Those that have overtaken another one, in the order of their sequences.
}

// asking is the intake of a remote process.
type asking struct{ plain }

func (s asking) accept(payloads [][]byte, done Done) {
	s.plain.accept(payloads, done)
	s.t.await(s.t.own)
}

func (s asking) acceptAs(m Broadcast, done Done) Outcome {
	o := s.plain.acceptAs(m, done)
	if o.Status == Pending {
		s.t.await(m.Client)
		if q := s.t.pool.QueueOf(m.Client); m.Client.Born > s.t.next {
			q.Dubious.Value = true
		}
	}
	return o
}

func (s asking) withdrawn(c Client) {
	if s.t.pool.QueueOf(c) == nil {
		delete(s.t.remote.waits, c)
	}
}

func (s asking) forward() {
	for t := s.t; !t.withholds(); {
		frames := t.forward()
		if frames == nil {
			return
		}
		t.endRequests()
		t.remote.requests = append(t.remote.requests, request{t.forwards[len(t.forwards)-1], frames})
	}
}

// historyless is the learner of a remote process.
type historyless struct{ trusting }

func (historyless) checkpoint() {}

// progress has no Next, so that no process pulls from this one.
func (s historyless) progress() omega.Progress {
	return omega.Progress{Highest: uint64(s.t.highest), Stable: uint64(s.t.released())}
}

// await begins to wait for the receipts of a client, unless this process does so already.
func (t *TOB) await(c Client) {
	if t.remote.waits[c] == nil {
		t.remote.waits[c] = &wait{since: t.next, patience: t.patience(c)}
	}
}

// patience is one interval of heartbeats. It is 0 for a client whose receipts go to another process.
func (t *TOB) patience(c Client) int {
	if c.Process != t.self || t.remote.outdated {
		return 0
	}
	return len(ids.Those(t.Configurations.All(), t.Roles.learns))
}

// endRequests cancels each FORWARD whose messages have their outcomes. The leader sends a client no message
// that could carry an acknowledgement. Only Limits.Window FORWARDs would get through in each AckDelay.
func (t *TOB) endRequests() {
	t.remote.requests = slices.DeleteFunc(t.remote.requests, func(r request) bool {
		if !t.undelivered(r.frames) {
			t.Net.Cancel(r.ticket)
		}
		return !t.Net.Waits(r.ticket)
	})
}

func (s historyless) heard(from process.ID, _ register.Instance, p omega.Progress) {
	t := s.t
	t.highest = max(t.highest, register.Instance(p.Highest))
	t.advance(register.Instance(p.Next))
	if o := t.peers[from]; t.Roles.accepts(t.self) && !o.early.heard {
		t.followLag(from, o)
	}
	if t.withholds() && len(t.forwards) > 0 {
		t.cancelForwards()
		t.pool.RewindAll()
	}
	if t.Roles.learns(from) {
		t.ask(from, register.Instance(p.Next))
	}
	if t.Roles.assisted() {
		t.assist(from)
	} else {
		t.release()
	}
}

// followLag follows a regular heartbeat at a remote acceptor.
func (t *TOB) followLag(from process.ID, o *peer) {
	if o.next < o.due && t.onTheWay(from, o.mark) {
		return
	}
	o.due, o.lags = t.next, o.next < o.due
	if pipe := t.pipe(from); pipe != nil {
		o.mark = pipe.Mark()
	}
}

// withholds reports whether this process is a remote acceptor whose leader lags. That leader rejects a
// FORWARD which follows on messages that it lacks. The FORWARD would then block the answers behind it, and
// the leader may have no other way to catch up. An auxiliary also withholds while it is outdated.
func (t *TOB) withholds() bool {
	r := t.remote
	return t.leader != 0 && (t.peer(t.leader).lags || r.outdated && r.waits[t.own] != nil)
}

// advance notes that all instances below next are decided. An acceptor does not settle them yet: see release.
func (t *TOB) advance(next register.Instance) {
	if next <= t.next {
		return
	}
	t.next = next
	if !t.Roles.accepts(t.self) {
		t.Consensus.Settle(next)
	}
}

// ask sends ASK for all clients whose patience is used up, to a learner that has delivered all below next.
func (t *TOB) ask(learner process.ID, next register.Instance) {
	var all []Missing
	for _, q := range t.pool.All {
		w := t.remote.waits[q.Client]
		switch first, last := q.Entries[0].First, q.Entries[len(q.Entries)-1].Last(); {
		case q.Client == t.own && next <= w.since && !t.remote.outdated: // The learner cannot know more.
		case w.patience > 0:
			w.patience--
		case q.Client == t.own: // The answer must also cover messages that are broadcast until it comes.
			all = append(all, Missing{q.Client, first, math.MaxUint64, w.since})
		default:
			all = append(all, Missing{q.Client, first, last, w.since})
		}
	}
	if len(all) > 0 {
		t.Roles.Net.Send(learner, Ask{all})
	}
}

// onResponse tells callers their outcomes.
func (t *TOB) onResponse(from process.ID, m Response) {
	for _, r := range m.Receipts {
		t.onReceipt(r)
	}
	t.advance(m.Next)
	for _, s := range m.Standings {
		if s.State.Client != t.own || t.updated(from) {
			t.onStanding(s, m.First, m.Next)
		}
	}
	t.endRequests()
	t.callDone()
}

// onReceipt takes receipts in the order of their sequences, so that callers get their outcomes in order.
func (t *TOB) onReceipt(r Receipt) {
	w := t.remote.waits[r.Client]
	switch {
	case w == nil || r.First > r.Last:
	case t.due(r):
		t.confirm(r)
	case t.pool.Has(r.Client, r.First):
		byFirst := func(a, b Receipt) int { return cmp.Compare(a.First, b.First) }
		if i, known := slices.BinarySearchFunc(w.early, r, byFirst); !known {
			w.early = slices.Insert(w.early, i, r)
		}
	}
}

// due reports whether no entry in the pool waits for an earlier receipt than r.
func (t *TOB) due(r Receipt) bool { return r.First <= t.pool.QueueOf(r.Client).Entries[0].Last() }

// confirm ends the broadcasts up to those of a receipt, and goes on with the receipts that came early.
// Messages before the receipt are delivered at positions that are not known.
func (t *TOB) confirm(r Receipt) {
	q, w := t.pool.QueueOf(r.Client), t.remote.waits[r.Client]
	for len(q.Entries) > 0 && !t.due(r) {
		e := t.pool.Remove(q)
		t.finish(e, e.First, Outcome{Status: Forgotten})
	}
	for ; ; r, w.early = w.early[0], w.early[1:] {
		if r.Last > t.clients.Last(r.Client) {
			run := frame.Run{Client: r.Client, First: r.First, Count: r.Last - r.First + 1}
			last := r.Position.Plus(run.Count - 1)
			t.clients.Cache(ClientState{Client: r.Client, Sequence: r.Last, Position: last}, t.own)
			t.removeDelivered(&run, r.Position)
			w.since, w.patience = max(w.since, r.Position.Instance), t.patience(r.Client)
			q.Dubious.Value = false
		}
		if len(q.Entries) == 0 {
			delete(t.remote.waits, r.Client)
			return
		}
		if len(w.early) == 0 || !t.due(w.early[0]) {
			return
		}
	}
}

// onStanding takes a client's row as of instance next. The receipts from instance first on came before it.
func (t *TOB) onStanding(s Standing, first, next register.Instance) {
	c := s.State.Client
	w := t.remote.waits[c]
	if w == nil {
		return
	}
	if !s.Forgotten {
		w.since = max(w.since, next)
		t.confirm(Receipt{c, s.State.Sequence, s.State.Sequence, s.State.Position})
		return
	}
	if c == t.own && first > w.since {
		t.newOwn() // A dropped instance may have delivered the messages. They must not get a new name.
	}
	renamed := c == t.own
	delete(t.remote.waits, c)
	t.expire(t.pool.QueueOf(c))
	if renamed {
		t.await(t.own)
	}
}
