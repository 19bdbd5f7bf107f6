package claims

import (
	"cmp"
	"math"
	"slices"

	"paxon/register"
	"paxon/tob"
	"paxon/tob/frame"
)

// lookUp closes the open claims of a client by the history. Last is the instance of the client's last
// message, or 0 if the broadcast has forgotten the client.
func (h *Host) lookUp(client tob.Client, all []claim, last register.Instance) {
	var open []*claim
	for i := range all {
		if all[i].open {
			open = append(open, &all[i])
			last = max(last, all[i].outcome.Position.Instance)
		}
	}
	slices.SortFunc(open, func(a, b *claim) int { return cmp.Compare(a.sequence(), b.sequence()) })
	var at cursor
	from := max(client.Born, 1) // No instance below has a message for the remaining claims.
	for _, c := range open {
		if !at.seek(client, c.sequence()) {
			from = max(from, c.outcome.Position.Instance)
			s := search{read: h.Read, client: client, sequence: c.sequence(), from: from, to: last}
			at, from = s.run()
			at.seek(client, c.sequence())
		}
		if at.message.Client == client && at.message.Sequence == c.sequence() {
			c.compare(h.digestOf(at.message.Payload), at.position)
		} else {
			c.open = false
			c.outcome = tob.Outcome{Status: tob.Forgotten}
		}
	}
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
type search struct {
	read     func(from register.Instance) []register.Value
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
		if front < back {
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

// readOn reads some batches at the lower end, and returns their cost.
func (s *search) readOn() (cost int) {
	batches := s.read(s.from)
	if len(batches) == 0 {
		return math.MaxInt / 2 // That end is truncated or damaged, so only the other one goes on.
	}
	for _, batch := range batches {
		if s.from > s.to {
			break
		}
		cost += costOf(batch)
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
		for _, batch := range batches[:min(register.Instance(len(batches)), s.to-l+1)] {
			cost += costOf(batch)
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

// costOf is the bytes of a batch. An empty one costs something too.
func costOf(batch register.Value) int { return len(batch) + 1 }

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
