package claims

import (
	"cmp"
	"math"
	"slices"

	"paxon/register"
	"paxon/tob"
	"paxon/tob/frame"
)

// lookupCost is how many bytes one lookup reads before it ends, with the claim that it is at. Its client then
// gets some answers, and other clients get a turn.
const lookupCost = 16 << 20

// reader goes through the history for the ascending sequences of one client.
type reader struct {
	client   tob.Client
	sequence uint64            // The last one that was looked up.
	at       cursor            // At that message or a later one.
	from     register.Instance // No instance below has a later message, except that of at.
	ahead    window
}

// lookUp closes open claims of one client by the history, at least one. Last is the instance of the client's
// last message, or 0 if the broadcast has forgotten the client.
func (r *reader) lookUp(h *Host, all []claim, last register.Instance) {
	var open []*claim
	for i := range all {
		if all[i].open {
			open = append(open, &all[i])
			last = max(last, all[i].outcome.Position.Instance)
		}
	}
	slices.SortFunc(open, func(a, b *claim) int { return cmp.Compare(a.sequence(), b.sequence()) })
	if client := open[0].call.client; client != r.client || open[0].sequence() <= r.sequence {
		*r = reader{client: client, from: max(client.Born, 1)}
	}
	cost := 0
	for _, c := range open {
		cost += r.find(h, c, last)
		if m := &r.at.message; m.Client == r.client && m.Sequence == c.sequence() {
			c.compare(h.digestOf(m.Payload), r.at.position)
		} else {
			c.forget()
		}
		if cost >= lookupCost {
			return
		}
	}
}

// find goes on to the message of a claim, unless the caller leaves first. It returns the cost.
func (r *reader) find(h *Host, c *claim, last register.Instance) (cost int) {
	if c.abandoned() {
		return 0
	}
	if r.sequence = c.sequence(); r.at.seek(r.client, r.sequence) {
		return 0
	}
	read := func(from register.Instance) []register.Value {
		if c.abandoned() {
			return nil // The search then ends as at a truncated history.
		}
		batches := h.Read(from)
		cost += costOf(batches)
		return batches
	}
	s := search{
		read: read, ahead: &r.ahead, client: r.client, sequence: r.sequence,
		from: max(r.from, c.outcome.Position.Instance), to: last,
	}
	if at, from := s.run(); !c.abandoned() { // Otherwise the search may have passed later messages.
		r.at, r.from = at, from
		r.at.seek(r.client, r.sequence)
	}
	return cost
}

// window is the batches of one read.
type window struct {
	first   register.Instance
	batches []register.Value
}

// from returns the batches from an instance on, or none.
func (w *window) from(l register.Instance) []register.Value {
	if l < w.first || l-w.first >= register.Instance(len(w.batches)) {
		return nil
	}
	return w.batches[l-w.first:]
}

// cursor goes through one batch. The zero cursor is at its end.
type cursor struct {
	scan     tob.Scanner
	message  tob.Broadcast // The current one.
	position tob.Position  // Of message.
	passed   uint32        // How many messages were scanned.
}

// seek goes on to the first message of a client with at least a sequence, and reports whether there is one.
func (c *cursor) seek(client tob.Client, sequence uint64) bool {
	for c.message.Client != client || c.message.Sequence < sequence {
		if !c.scan.Next() {
			return false
		}
		c.message = c.scan.Message()
		c.position.Offset = c.passed
		c.passed++
	}
	return true
}

// search finds the first batch in which a client has reached a sequence. The sequences of a client ascend
// through the history, but most batches may lack the client, and so tell nothing. A plain bisection would
// read half of the history for a client that was quiet.
//
// So the search works from both ends, and reads equally many bytes at each. A retry is usually near the
// client's last message: from there it goes back in steps that double, until they bisect. The first message
// of a client is near its birth, and the next one of a stream is near the one before: from there it reads on.
// That end goes first, and keeps its last read for the next search. So a stream reads each batch once.
type search struct {
	read     func(from register.Instance) []register.Value
	ahead    *window // The last read at the lower end.
	client   tob.Client
	sequence uint64
	from, to register.Instance // The instances that may have a better batch than found.
	found    cursor            // Before the best batch so far.
}

// run returns a cursor before the batch, and the instance from which to search for later sequences. The
// cursor is at its end if the history has no such batch.
func (s *search) run() (found cursor, next register.Instance) {
	end := s.to + 1
	var front, back int // The bytes that each end has read.
	for step := register.Instance(1); s.from <= s.to; {
		if front <= back {
			front += s.readOn()
			continue
		}
		step = min(step, (s.to-s.from)/2+1)
		back += s.probe(s.to - step + 1)
		step *= 2
	}
	if l := s.found.position.Instance; l != 0 {
		return s.found, l + 1
	}
	return cursor{}, end
}

// readOn goes through some batches at the lower end, and returns the cost of reading them.
func (s *search) readOn() (cost int) {
	batches := s.ahead.from(s.from)
	if len(batches) == 0 {
		batches = s.read(s.from)
		*s.ahead, cost = window{s.from, batches}, costOf(batches)
	}
	if len(batches) == 0 {
		return math.MaxInt / 2 // That end is truncated or damaged, so only the other one goes on.
	}
	for _, batch := range batches {
		if s.from > s.to {
			break
		}
		if !s.narrow(s.from, s.from, batch) {
			s.from++
		}
	}
	return cost
}

// probe reads from an instance on, up to the first batch with the client. It returns the cost.
func (s *search) probe(start register.Instance) (cost int) {
	for l := start; l <= s.to; {
		batches := s.read(l)
		if len(batches) == 0 {
			s.from = l + 1 // If l is truncated, all before it are too.
			return cost
		}
		cost += costOf(batches)
		for _, batch := range batches[:min(register.Instance(len(batches)), s.to-l+1)] {
			if s.narrow(start, l, batch) {
				return cost
			}
			l++
		}
	}
	s.to = start - 1
	return cost
}

// narrow takes the batch of instance l, and reports whether it has the client. The instances from start up to
// l lack the client.
func (s *search) narrow(start, l register.Instance, batch register.Value) bool {
	lowest, highest := sequencesOf(s.client, batch)
	if highest == 0 {
		return false
	}
	if highest < s.sequence {
		s.from = l + 1
		return true
	}
	s.found = cursor{scan: tob.Scan(batch), position: tob.Position{Instance: l}}
	s.to = start - 1
	if lowest <= s.sequence {
		s.from = start // It has the very message, so the search ends.
	}
	return true
}

// costOf is the bytes of some batches. An empty one costs something too.
func costOf(batches []register.Value) (cost int) {
	for _, batch := range batches {
		cost += len(batch) + 1
	}
	return cost
}

// sequencesOf returns the first and the last sequence of a client in a batch. Both are 0 if it has none.
func sequencesOf(client tob.Client, batch register.Value) (lowest, highest uint64) {
	for s := frame.ScanRuns(batch); s.Next(); {
		if s.Run.Client == client {
			lowest = cmp.Or(lowest, s.Run.First)
			highest = s.Run.Last()
		}
	}
	return lowest, highest
}
