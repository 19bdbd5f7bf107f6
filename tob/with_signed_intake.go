package tob

import (
	"slices"

	"paxon/internal/pack"
	"paxon/tob/frame"
	"paxon/tob/internal/pool"
)

// A signature costs as much as some hundred messages. So with Parts.Wary the messages of Broadcast wait
// outside of the pool, while enough frames of this process are in flight. Then they share one frame.

// unsigned is the messages of Broadcast that have neither a sequence nor a frame yet.
type unsigned struct {
	payloads []byte // A binary for each.
	calls    []call
}

// call is the messages that one call has broadcast.
type call struct {
	count, bytes int
	done         Done
}

// signing is the intake of Parts.Wary.
type signing struct{ plain }

func (s signing) reframe(e *pool.Entry, r frame.Run) {
	e.Frame, e.Signed, e.Statement.Value = r.SignedBy(s.t.Wary.Signer)
}

// accept keeps messages until flush.
func (s signing) accept(payloads [][]byte, done Done) {
	t, u := s.t, &s.t.unsigned
	size := pack.BinsSize(payloads)
	u.payloads = pack.AppendBins(slices.Grow(u.payloads, size), payloads...)
	u.calls = append(u.calls, call{len(payloads), size, done})
	t.pool.Own.Messages += len(payloads)
	t.pool.Own.Bytes += size
}

// flush signs the messages that wait, if they fill a frame or if few frames are in flight.
func (s signing) flush() {
	t, u := s.t, &s.t.unsigned
	if len(u.calls) > 0 && (t.clients.Forgotten(t.own) || t.fading()) {
		t.renameOwn()
	}
	for len(u.calls) > 0 {
		q := t.pool.QueueOf(t.own)
		if q != nil && uint64(len(q.Entries)) >= max(1, t.Limits.Window/signedShare) &&
			len(u.payloads) < t.runBytes() {
			return
		}
		calls, count, size := 0, 0, 0
		for _, c := range u.calls {
			if calls > 0 && size+c.bytes > t.runBytes() {
				break
			}
			calls, count, size = calls+1, count+c.count, size+c.bytes
		}
		e := pool.Entry{First: t.sequence + 1, Count: uint64(count), Waits: count}
		e.Done = joined(u.calls[:calls])
		s.reframe(&e, frame.Run{Client: t.own, First: e.First, Count: e.Count, Payloads: u.payloads[:size]})
		t.sequence += e.Count
		t.pool.Own.Messages -= count
		t.pool.Own.Bytes -= size
		t.pool.Add(t.own, e)
		if u.calls = u.calls[calls:]; len(u.calls) == 0 && size <= maxRun {
			u.payloads = u.payloads[:0] // Its memory is used again.
		} else {
			u.payloads = u.payloads[size:]
		}
	}
}

// fading reports whether the client of Broadcast has no frame in flight, and has been silent for more than
// half of Limits.ClientIdle. A leader that lies could let it expire with a late message. The other processes
// would then drop that message, and time the one under the new name from the start (with_signed_overdue.go).
func (t *TOB) fading() bool {
	heard := t.own.Born
	if s := t.clients.Get(t.own); s != nil {
		heard = s.Position.Instance
	}
	return t.next > heard+t.clients.Idle/2 && t.pool.QueueOf(t.own) == nil
}

// signedShare divides Limits.Window into the number of short frames that a process has in flight.
const signedShare = 8

// joined is the Done of the messages of several calls, one behind the other.
func joined(calls []call) Done {
	return func(first, count int, o Outcome) {
		start := 0
		for _, c := range calls {
			pool.Both(nil, c.done, start, c.count)(first, count, o)
			start += c.count
		}
	}
}
