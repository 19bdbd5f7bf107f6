package tob

import (
	"bytes"
	"slices"

	"paxon/process"
	"paxon/tob/frame"
	"paxon/tob/internal/pool"
)

// A leader that lies may pass over a client. With Parts.Wary, a process whose message is late relays it to
// all. Each of them relays it to the leader, and suspects the leader if the message stays late. Only a
// message whose turn has come can be late. Otherwise a gap in a liar's sequences would depose every leader.

// Overdue ages the messages whose turn has come by one tick, and returns the greatest age. It relays each
// message whose age is a multiple of patience, which is at least 1.
func (t *TOB) Overdue(patience int) (ticks int) {
	var own, held []*pool.Queue
	for _, q := range slices.Clone(t.pool.All) {
		if t.clients.Forgotten(q.Client) {
			t.discard(q)
			continue
		}
		e := &q.Entries[0]
		if !t.inTurn(q.Client, e.First, e.Last()) {
			continue
		}
		q.Age++
		switch ticks = max(ticks, q.Age); {
		case q.Age%patience != 0:
		case e.Done != nil:
			own = append(own, q)
		default:
			held = append(held, q)
		}
	}
	toAll, toLeader := t.lateFrames(own), t.lateFrames(held)
	t.callDone()
	if len(toAll)+len(toLeader) == 0 {
		return ticks
	}
	to := slices.DeleteFunc(slices.Clone(t.Configurations.All()), t.relaying)
	if t.relay(toAll, to...); slices.Contains(to, t.leader) {
		t.relay(toLeader, t.leader)
	}
	return ticks
}

// mostAlong bounds the bytes of the successors in a relay. A full link also makes frames late, and relays add
// to its load.
const mostAlong = 16 << 10

// lateFrames lists the first frame of each client, and then some that follow these without a gap. Otherwise
// each would have to be late in its turn, and the backlog of a process without a link to the leader would
// grow under a light load. The successors may be a liar's, so those of one list take at most half of the
// receiver's quota. The clients take turns.
func (t *TOB) lateFrames(late []*pool.Queue) (frames [][]byte) {
	for _, q := range late {
		frames = append(frames, q.Entries[0].Frame)
	}
	room, messages := min(mostAlong, t.Limits.PendingBytes), uint64(t.Limits.Pending)
	for i := 1; len(late) > 0; i++ {
		var longer []*pool.Queue
		for _, q := range late {
			if i == len(q.Entries) {
				continue
			}
			e := &q.Entries[i]
			if e.First == q.Entries[i-1].Last()+1 && len(e.Frame) <= room && e.Count <= messages {
				frames, room, messages = append(frames, e.Frame), room-len(e.Frame), messages-e.Count
				longer = append(longer, q)
			}
		}
		late = longer
	}
	return frames
}

// relaying reports whether the last relay to a process may still wait in a pipe. Further ones would fill it.
func (t *TOB) relaying(to process.ID) bool { return t.onTheWay(to, t.peer(to).relayed) }

// inTurn reports whether the next instance would deliver some of a client's messages.
func (t *TOB) inTurn(c Client, first, last uint64) bool {
	next := t.clients.Last(c) + 1
	return first <= next && next <= last && c.Born <= t.next && !t.clients.Forgotten(c)
}

// relay sends frames once, in FORWARDs of up to Limits.Batch bytes.
func (t *TOB) relay(frames [][]byte, to ...process.ID) {
	for len(frames) > 0 {
		var m Forward
		m.Frames, frames = pool.Join(frames, t.Limits.Batch)
		for _, p := range to {
			if p != t.self && p != 0 {
				t.Net.Send(p, m)
				if pipe := t.pipe(p); pipe != nil {
					t.peer(p).relayed = pipe.Mark()
					t.relaying(p) // It sends the probe.
				}
			}
		}
	}
}

// onSignedForward puts the signed frames of a FORWARD into the pool. Each sender has a quota there: twice
// what a process may have pending, because it also relays.
func (t *TOB) onSignedForward(from process.ID, m Forward) (accepted bool) {
	if !frame.Whole(m.Frames) {
		return true
	}
	for s := frame.ScanRuns(m.Frames); s.Next(); {
		r := &s.Run
		if held := t.pool.HeldFor(from); held.Bytes >= 2*t.Limits.PendingBytes ||
			held.Messages >= 2*t.Limits.Pending {
			return false
		}
		q := t.pool.QueueOf(r.Client)
		overlaps := q != nil && q.Overlaps(r)
		// A client that signs overlapping runs lies. The run whose turn has come must win, or it stays late.
		displaces := overlaps && t.inTurn(r.Client, r.First, r.Last()) &&
			!t.pool.Has(r.Client, t.clients.Last(r.Client)+1)
		if r.Last() <= t.clients.Last(r.Client) || r.Client == t.own || overlaps && !displaces {
			continue
		}
		// A run from sequence 0 would seem to be in turn, and no instance would ever deliver it.
		if r.Signed == 0 || r.First == 0 || r.Last() < r.First || len(r.Frame) > t.longestFrame() {
			return true
		}
		statement, signature := r.Signature()
		if !t.Wary.Signer.Check(r.Client.Process, statement, signature) {
			return true
		}
		if displaces {
			t.discard(q)
			t.callDone()
		}
		frame := r.Frame
		if len(frame) < len(m.Frames)/2 {
			frame = bytes.Clone(frame) // The quota counts it alone, so it must not keep the FORWARD alive.
		}
		t.pool.Add(r.Client, pool.Entry{
			First: r.First, Count: r.Count, Frame: frame, Forwarded: true, From: from, Signed: r.Signed,
			Statement: process.Derived[[]byte]{Value: statement},
		})
	}
	return true
}
