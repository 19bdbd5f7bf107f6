package tob

import (
	"bytes"
	"slices"

	"paxon/process"
)

// A leader that lies may pass over a client. With Parts.Wary, a process whose message is late relays it to
// all. Each of them relays it to the leader, and suspects the leader if the message stays late. Only a
// message whose turn has come can be late. Otherwise a gap in a liar's sequences would depose every leader.

// Overdue ages the messages whose turn has come by one tick, and returns the greatest age. It relays each
// message whose age is a multiple of patience, which is at least 1.
func (t *TOB) Overdue(patience int) (ticks int) {
	var toAll, toLeader [][]byte
	for _, q := range slices.Clone(t.pool.all) {
		if t.clients.forgotten(q.client) {
			t.discard(q)
			continue
		}
		e := &q.entries[0]
		if !t.inTurn(q.client, e.first, e.last()) {
			continue
		}
		q.age++
		switch ticks = max(ticks, q.age); {
		case q.age%patience != 0:
		case e.done != nil:
			toAll = append(toAll, e.frame)
		default:
			toLeader = append(toLeader, e.frame)
		}
	}
	t.callDone()
	t.relay(toAll, t.Configurations.All()...)
	t.relay(toLeader, t.leader)
	return ticks
}

// inTurn reports whether the next instance would deliver some of a client's messages.
func (t *TOB) inTurn(c Client, first, last uint64) bool {
	next := t.clients.last(c) + 1
	return first <= next && next <= last && c.Born <= t.next && !t.clients.forgotten(c)
}

// relay sends frames once, in FORWARDs of up to Limits.Batch bytes.
func (t *TOB) relay(frames [][]byte, to ...process.ID) {
	for len(frames) > 0 {
		var b batchBuilder
		for ; len(frames) > 0; frames = frames[1:] {
			if n := len(b.batch); n > 0 && n+len(frames[0]) > t.Limits.Batch {
				break
			}
			b.add(frames[0])
		}
		for _, p := range to {
			if p != t.self && p != 0 {
				t.Net.Send(p, Forward{b.done()})
			}
		}
	}
}

// onSignedForward puts the signed frames of a FORWARD into the pool. Each sender has a quota there: twice
// what a process may have pending, because it also relays.
func (t *TOB) onSignedForward(from process.ID, m Forward) (accepted bool) {
	if !valid(m.Frames) {
		return true
	}
	for s := scanRuns(m.Frames); s.next(); {
		r := &s.run
		if held := t.pool.heldFor(from); held.bytes >= 2*t.Limits.PendingBytes ||
			held.messages >= 2*t.Limits.Pending {
			return false
		}
		q := t.pool.queueOf(r.client)
		overlaps := q != nil && q.overlaps(r)
		// A client that signs overlapping runs lies. The run whose turn has come must win, or it stays late.
		displaces := overlaps && t.inTurn(r.client, r.first, r.last()) &&
			!t.pool.has(r.client, t.clients.last(r.client)+1)
		if r.last() <= t.clients.last(r.client) || r.client == t.own || overlaps && !displaces {
			continue
		}
		// A run from sequence 0 would seem to be in turn, and no instance would ever deliver it.
		if r.signed == 0 || r.first == 0 || r.last() < r.first || len(r.frame) > t.longestFrame() {
			return true
		}
		statement, signature := r.signature()
		if !t.Wary.Signer.Check(r.client.Process, statement, signature) {
			return true
		}
		if displaces {
			t.discard(q)
			t.callDone()
		}
		frame := r.frame
		if len(frame) < len(m.Frames)/2 {
			frame = bytes.Clone(frame) // The quota counts it alone, so it must not keep the FORWARD alive.
		}
		t.pool.add(r.client, entry{
			first: r.first, count: r.count, frame: frame, forwarded: true, from: from, signed: r.signed,
		})
	}
	return true
}

// overlaps reports whether a queue has one of the messages of a run.
func (q *queue) overlaps(r *run) bool {
	i := q.find(r.first)
	return i < len(q.entries) && q.entries[i].first <= r.last()
}

// holds reports whether the frame of a run is in the pool, byte for byte.
func (p *pool) holds(r *run) bool {
	q := p.queueOf(r.client)
	return q != nil && q.overlaps(r) && bytes.Equal(q.entries[q.find(r.first)].frame, r.frame)
}

// heldFor is how much the pool holds from the FORWARDs of a process. Only Parts.Wary counts it.
func (p *pool) heldFor(from process.ID) *usage {
	if int(from) >= len(p.held) {
		p.held = append(p.held, make([]usage, int(from)+1-len(p.held))...)
	}
	return &p.held[from]
}
