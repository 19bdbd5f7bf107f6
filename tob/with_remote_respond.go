package tob

import (
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/tob/frame"
)

// Receipts lists the messages of the batch that instance l has delivered. Consecutive messages of one client
// share a receipt.
func Receipts(l register.Instance, delivered register.Value) []Receipt {
	var all []Receipt
	at := Position{Instance: l}
	for s := frame.ScanRuns(delivered); s.Next(); at = at.Plus(s.Run.Count) {
		if n := len(all); n > 0 && all[n-1].Client == s.Run.Client {
			all[n-1].Last = s.Run.Last()
		} else {
			all = append(all, Receipt{s.Run.Client, s.Run.First, s.Run.Last(), at})
		}
	}
	return all
}

// byRole is the announcer of Parts.Roles.
type byRole struct {
	t         *TOB
	viaLeader bool // Every message reaches its batch through the leader.
}

func (s byRole) decided(d Decision) {
	if t := s.t; t.Roles.assisted() {
		toAll{t}.decided(d)
	} else {
		t.tellKeepers(d)
	}
}

// delivered sends each remote process the receipts of the clients that it has named.
func (s byRole) delivered(l register.Instance, delivered register.Value) {
	t := s.t
	if !s.responds() {
		return
	}
	all := Receipts(l, delivered)
	for _, p := range t.Net.All() {
		if t.Roles.keeps(p) {
			continue
		}
		its := slices.DeleteFunc(slices.Clone(all), func(r Receipt) bool { return r.Client.Process != p })
		if len(its) > 0 {
			t.Roles.Net.Send(p, Response{Next: t.next, Receipts: its})
		}
	}
}

// responds reports whether this process responds without an ASK. A leader that learns responds for all
// learners, if it has taken the request.
func (s byRole) responds() bool {
	t := s.t
	return t.Roles.learns(t.self) && (t.leader == t.self || !t.Roles.learns(t.leader) || !s.viaLeader)
}

// inquiry is an ASK for which the history is being read.
type inquiry struct {
	from     register.Instance // The next instance to read.
	missing  map[Client]Missing
	response Response
}

// onAsk answers from the table of clients, which has only the last position of each. It reads the history
// as well if a missing message may be delivered.
func (t *TOB) onAsk(from process.ID, m Ask) {
	if t.peer(from).inquiry != nil {
		return
	}
	q := &inquiry{from: t.next, missing: map[Client]Missing{}, response: Response{Next: t.next}}
	for _, missing := range m.Missing {
		s := Standing{ClientState{Client: missing.Client}, t.clients.Forgotten(missing.Client)}
		if known := t.clients.Get(missing.Client); known != nil {
			s.State = *known
		}
		if s.Forgotten || s.State.Sequence >= missing.First {
			q.from, q.missing[missing.Client] = min(q.from, missing.Since), missing
		}
		q.response.Standings = append(q.response.Standings, s)
	}
	t.inquire(from, q)
}

// inquire reads the history up to the instance that was next when the ASK came, and then responds.
func (t *TOB) inquire(asker process.ID, q *inquiry) {
	q.response.First, _ = t.History.Bounds()
	if q.from = max(q.from, q.response.First); q.from >= q.response.Next {
		t.Roles.Net.Send(asker, q.response)
		return
	}
	t.peers[asker].inquiry = q
	t.History.Read(q.from, t.Limits.Update, func(batches []register.Value) {
		t.peers[asker].inquiry = nil
		for _, batch := range batches[:min(len(batches), int(q.response.Next-q.from))] {
			q.search(batch)
		}
		if len(batches) > 0 { // Otherwise the history was truncated meanwhile, and the ASK comes again.
			t.inquire(asker, q)
		}
	})
}

// search collects the missing receipts of the next instance.
func (q *inquiry) search(delivered register.Value) {
	for _, r := range Receipts(q.from, delivered) {
		if m, ok := q.missing[r.Client]; ok && m.First <= r.Last && r.First <= m.Last {
			q.response.Receipts = append(q.response.Receipts, r)
		}
	}
	q.from++
}
