package pool

import (
	"bytes"
	"cmp"
	"slices"

	"paxon/process"
	"paxon/tob/frame"
)

// Pool has all messages that were broadcast here, or forwarded here, and are not delivered yet. In the
// paper's words these are the messages in Received that are not in TO_delivered. Each client has a queue.
//
// For example, p1 has broadcast messages 1 to 3 of client a in one call, and message 4 by itself. p2
// has forwarded message 1 of client b:
//
//	a   entry 1–3 with the done of its caller · entry 4 with that of another caller
//	b   entry 1, forwarded
//
// The leader puts entries into batches, each client's in order (ToPropose). Any other process sends the
// entries of its own callers to the leader (ToForward). Either way an entry stays in the pool until it
// is delivered. The queue remembers by its field Sent how far it has got, and Rewind makes everything
// go out again.
type Pool struct {
	queues map[frame.Client]*Queue
	recent process.Derived[*Queue]  // The queue that was looked up last.
	spare  process.Derived[[]Entry] // The memory of a queue that was emptied, for the next new one.
	All    []*Queue                 // The queues with entries.
	Ready  []*Queue                 // The queues that may have something to send, in turn.
	// passed is false if no queue is passedOver. It spares Waits and ToPropose a look at all queues.
	passed process.Derived[bool]

	Own, Others Usage
	held        []Usage // By the ID of the process that has forwarded the entries: see HeldFor.
}

// Usage is how much the pool holds: for callers at this process, or only for other processes.
type Usage struct{ Messages, Bytes int }

// Queue is the entries of one client, in ascending order of their sequences. No message is in two of them.
type Queue struct {
	Client  frame.Client
	Entries []Entry
	Sent    uint64 // The highest sequence that was forwarded or proposed since the last rewind.
	ready   bool   // The queue is in Pool.Ready.
	Age     int    // For how many ticks the first entry has been due (TOB.Overdue).
	index   int    // The queue's index in Pool.All, −1 before it is there.
	// Dubious says that the client may be forged. A process without a history hears of no such refusal.
	Dubious process.Derived[bool]
	// memory is the whole slice that Entries is the end of.
	memory process.Derived[[]Entry]
}

// Entry is a run of messages that waits for its delivery.
type Entry struct {
	First     uint64 // The sequence of the first message.
	Count     uint64 // The number of messages, at least 1.
	Frame     []byte
	Done      frame.Done // The callers at this process, nil if there are none. Index 0 is the first message.
	Waits     int        // How many outcomes Done owes them. A message that was broadcast twice counts twice.
	Forwarded bool       // Another process has forwarded the messages here, and waits for them.

	// These three are for signed frames.
	Signed uint8      // As in frame.Run.
	From   process.ID // The process whose quota the entry counts against, 0 for none.
	// Statement is the text that the signature of Frame signs. It spares hashing the frame again.
	Statement process.Derived[[]byte]
}

// Last is the sequence of the last message.
func (e *Entry) Last() uint64 { return e.First + e.Count - 1 }

// New makes an empty pool.
func New() *Pool { return &Pool{queues: map[frame.Client]*Queue{}} }

func (p *Pool) usage(e Entry) *Usage {
	if e.Done != nil {
		return &p.Own
	}
	return &p.Others
}

// count adds an entry to the usage, or takes it away with a sign of −1. Each call of Broadcast counts,
// so that a caller who tries again without end is told that the pool is full.
func (p *Pool) count(e Entry, sign int) {
	u := p.usage(e)
	u.Messages += sign * max(int(e.Count), e.Waits)
	u.Bytes += sign * (len(e.Frame) - int(e.Signed))
	if e.From != 0 {
		u = p.HeldFor(e.From)
		u.Messages, u.Bytes = u.Messages+sign*int(e.Count), u.Bytes+sign*len(e.Frame)
	}
}

// Add puts an entry into the queue of its client, or merges it with an entry that has the same messages.
//
// The process that broadcasts a run frames it, once. Only BroadcastAs can broadcast a message again, and
// it frames that message alone. So two entries overlap in two cases only: the same run came twice, or
// BroadcastAs repeated one message of a run, such as 6 of 5–7. 5–7 and 6–8 cannot meet. The longer one
// stays, with the callers of both.
func (p *Pool) Add(client frame.Client, e Entry) {
	q := p.QueueOf(client)
	if q == nil {
		q = p.newQueue(client)
	}
	i := len(q.Entries)
	if i > 0 && q.Entries[i-1].Last() >= e.First {
		i = q.Find(e.First)
		for i < len(q.Entries) && q.Entries[i].First <= e.Last() {
			x := q.Entries[i]
			if x.Count >= e.Count {
				p.merge(q, &q.Entries[i], e)
				return
			}
			p.count(x, -1)
			e.merge(x)
			q.Entries = slices.Delete(q.Entries, i, i+1)
		}
		q.Sent = min(q.Sent, e.First-1)
	}
	q.insert(i, e)
	p.count(e, 1)
	if q.index < 0 {
		q.index = len(p.All)
		p.All = append(p.All, q)
	}
	p.Enqueue(q)
}

// QueueOf is the queue of a client, nil if no message of it is here.
func (p *Pool) QueueOf(client frame.Client) *Queue {
	if q := p.recent.Value; q != nil && q.Client == client {
		return q
	}
	if len(p.queues) == 0 {
		return nil
	}
	q := p.queues[client]
	if q != nil {
		p.recent.Value = q
	}
	return q
}

// newQueue gives a client a queue. The caller must add an entry to it.
func (p *Pool) newQueue(client frame.Client) *Queue {
	q := &Queue{Client: client, index: -1, memory: p.spare}
	p.spare.Value = nil
	p.queues[client] = q
	return q
}

// keptEntries is the largest capacity, in entries, of a queue's memory that is used again.
const keptEntries = 1 << 14

// insert puts an entry at an index.
func (q *Queue) insert(i int, e Entry) {
	q.Entries = process.Push(q.Entries, &q.memory, e)
	if last := len(q.Entries) - 1; i < last {
		copy(q.Entries[i+1:], q.Entries[i:last])
		q.Entries[i] = e
	}
}

// merge adds the callers of other to an entry of a queue. A process forwards only entries that have
// callers of its own. If these are the first ones, the entry was not forwarded yet, and the queue is
// ready again.
func (p *Pool) merge(q *Queue, e *Entry, other Entry) {
	p.count(*e, -1)
	if e.Done == nil && other.Done != nil {
		p.Enqueue(q)
	}
	e.merge(other)
	p.count(*e, 1)
}

// merge adds the callers of another entry, whose messages e has, too.
func (e *Entry) merge(other Entry) {
	e.Forwarded = e.Forwarded || other.Forwarded
	if other.Done != nil {
		e.Done = Both(e.Done, other.Done, int(other.First-e.First), int(other.Count))
		e.Waits += other.Waits
	}
}

// Both is the Done of an entry with two callers. Whole gets all outcomes; it may be nil. Part waits
// only for size messages, from index start on, and gets their outcomes counted from 0.
//
// For example, an entry has messages 5 to 8, which were broadcast together, and message 6 was broadcast
// once more by itself: start is 1, and size is 1. When the entry is delivered from position 9/3 on,
// Both(whole, part, 1, 1) is called with (0, 4, Delivered at 9/3). It calls
//
//	whole(0, 4, Delivered at 9/3)     // messages 5 to 8, as they come
//	part(0, 1, Delivered at 9/4)      // message 6
func Both(whole, part frame.Done, start, size int) frame.Done {
	return func(first, count int, o frame.Outcome) {
		if whole != nil {
			whole(first, count, o)
		}
		from, end := max(first, start), min(first+count, start+size)
		if from < end {
			part(from-start, end-from, o.After(from-first))
		}
	}
}

// Find is the index of the entry that has a message, or the index where its entry belongs.
func (q *Queue) Find(sequence uint64) int {
	i, _ := slices.BinarySearchFunc(q.Entries, sequence, func(e Entry, s uint64) int {
		return cmp.Compare(e.Last(), s)
	})
	return i
}

// Enqueue gives a queue its turn behind the others that are ready.
func (p *Pool) Enqueue(q *Queue) {
	if !q.ready {
		q.ready = true
		p.Ready = append(p.Ready, q)
	}
}

// dequeue ends the turn of the first queue that is ready.
func (p *Pool) dequeue() {
	p.Ready[0].ready, p.Ready[0] = false, nil
	if len(p.Ready) == 1 {
		p.Ready = p.Ready[:0] // Its memory is used again.
		return
	}
	p.Ready = p.Ready[1:]
}

// Remove takes the first entry out of a queue and returns it. A queue that is empty then leaves the pool.
func (p *Pool) Remove(q *Queue) Entry { return p.removeAt(q, 0) }

func (p *Pool) removeAt(q *Queue, i int) Entry {
	e := q.Entries[i]
	p.count(e, -1)
	if i == 0 {
		q.Entries[0] = Entry{}
		q.Entries = q.Entries[1:]
	} else {
		q.Entries = slices.Delete(q.Entries, i, i+1)
	}
	if len(q.Entries) > 0 {
		return e
	}
	last := p.All[len(p.All)-1]
	p.All[q.index], last.index = last, q.index
	p.All[len(p.All)-1] = nil
	p.All = p.All[:len(p.All)-1]
	if cap(q.memory.Value) <= keptEntries {
		p.spare = q.memory
	}
	q.Entries, q.memory.Value = nil, nil
	if p.recent.Value == q {
		p.recent.Value = nil
	}
	delete(p.queues, q.Client)
	return e
}

// Disown removes the callers at this process from a queue, and returns the entries that had some.
// Entries that no other process has forwarded leave the queue.
func (p *Pool) Disown(q *Queue) []Entry { return p.DisownFrom(q, 0) }

// DisownFrom is Disown for the entries from an index on.
func (p *Pool) DisownFrom(q *Queue, from int) []Entry {
	var owned []Entry
	for i := len(q.Entries) - 1; i >= from; i-- { // In this order no entry that leaves is moved.
		e := &q.Entries[i]
		if e.Done != nil {
			owned = append(owned, *e)
		}
		if !e.Forwarded {
			p.removeAt(q, i)
			continue
		}
		p.count(*e, -1)
		e.Done, e.Waits = nil, 0
		p.count(*e, 1)
	}
	slices.Reverse(owned)
	return owned
}

// Gap finds the first message that keeps callers at this process from going out. A message that only another
// process has forwarded is such a gap too, because that process may have crashed.
func (q *Queue) Gap(known *Table) (missing uint64, found bool) {
	missing = max(q.Sent, known.Last(q.Client)) + 1
	rest := q.Entries[q.Find(missing):]
	for len(rest) > 0 && rest[0].First <= missing && rest[0].Done != nil {
		missing, rest = rest[0].Last()+1, rest[1:]
	}
	owned := slices.ContainsFunc(rest, func(e Entry) bool { return e.Done != nil })
	return missing, owned && !known.Forgotten(q.Client)
}

// Rewind makes all entries of a queue go out again.
func (p *Pool) Rewind(q *Queue) {
	q.Sent = 0
	p.Enqueue(q)
}

// RewindAll makes everything go out again: to a new leader, or by this process if it is the new leader.
func (p *Pool) RewindAll() {
	p.Ready, p.passed.Value = p.Ready[:0], false
	for _, q := range p.All {
		q.ready = false
		p.Rewind(q)
	}
}

// Waits reports whether ToPropose may find an entry.
func (p *Pool) Waits(known *Table) bool {
	return len(p.Ready) > 0 ||
		p.passed.Value && slices.ContainsFunc(p.All, func(q *Queue) bool { return q.passedOver(known) })
}

// passedOver reports whether the next entry of a queue may go out, and has no caller at this process.
// ToForward ends the turn of such a queue, and ToPropose gives it another.
func (q *Queue) passedOver(known *Table) bool {
	i := q.Find(q.Sent + 1)
	return i < len(q.Entries) && q.Entries[i].Done == nil && q.follows(&q.Entries[i], known)
}

// ToPropose makes a batch of the entries that the leader may propose now, up to maxBytes. Of each
// client these are the entries that follow without a gap on what is delivered or proposed. Entries of a
// forgotten client go as well: all processes skip them, and that tells the process whose caller waits.
// An entry that is longer than maxBytes goes alone. Hint is the expected length of the batch.
func (p *Pool) ToPropose(maxBytes, hint int, known *Table) []byte {
	if p.passed.Value {
		p.passed.Value = false
		for _, q := range p.All {
			if q.passedOver(known) {
				p.Enqueue(q)
			}
		}
	}
	b := batchBuilder{hint: min(hint, maxBytes)}
	for full := false; len(p.Ready) > 0 && !full; {
		q := p.Ready[0]
		full = p.addEntries(q, &b, maxBytes, known)
		p.dequeue()
		if full {
			p.Enqueue(q) // Behind the others.
		}
	}
	return b.done()
}

// addEntries adds those entries of one client, and reports whether the batch is full.
func (p *Pool) addEntries(q *Queue, b *batchBuilder, maxBytes int, known *Table) (full bool) {
	for i := q.Find(q.Sent + 1); i < len(q.Entries); i++ {
		e := &q.Entries[i]
		if !q.follows(e, known) {
			return false
		}
		if !b.fits(e.Frame, maxBytes) {
			return true
		}
		b.add(e.Frame)
		q.Sent = e.Last()
	}
	return false
}

// follows reports whether an entry may go out now: each message before it is delivered or has gone out,
// or the client is forgotten.
func (q *Queue) follows(e *Entry, known *Table) bool {
	next := max(q.Sent, known.Last(q.Client)) + 1
	return e.First <= next && next <= e.Last() || known.Forgotten(q.Client)
}

// Has reports whether a message of a client is here.
func (p *Pool) Has(client frame.Client, sequence uint64) bool {
	q := p.QueueOf(client)
	if q == nil {
		return false
	}
	i := q.Find(sequence)
	return i < len(q.Entries) && q.Entries[i].First <= sequence
}

// ToForward makes the frames of a FORWARD, up to maxBytes: the entries with callers at this process
// that were not forwarded yet. Say message 4 of a client was broadcast at another process, and 5 here. Then
// 5 stays here until 4 is delivered, or the leader would have to hold it meanwhile.
func (p *Pool) ToForward(maxBytes, hint int, known *Table) []byte {
	b := batchBuilder{hint: min(hint, maxBytes)}
	for len(p.Ready) > 0 {
		q := p.Ready[0]
		for i := q.Find(q.Sent + 1); i < len(q.Entries); i++ {
			e := &q.Entries[i]
			if e.Done == nil || !q.follows(e, known) {
				p.passed.Value = p.passed.Value || e.Done == nil
				break
			}
			if !b.fits(e.Frame, maxBytes) {
				return b.done()
			}
			b.add(e.Frame)
			q.Sent = e.Last()
		}
		p.dequeue()
	}
	return b.done()
}

// Overlaps reports whether a queue has one of the messages of a run.
func (q *Queue) Overlaps(r *frame.Run) bool {
	i := q.Find(r.First)
	return i < len(q.Entries) && q.Entries[i].First <= r.Last()
}

// Holds reports whether the frame of a run is in the pool, byte for byte. If so, it also returns
// Entry.Statement.
func (p *Pool) Holds(r *frame.Run) (statement []byte, holds bool) {
	if q := p.QueueOf(r.Client); q != nil && q.Overlaps(r) {
		if e := &q.Entries[q.Find(r.First)]; bytes.Equal(e.Frame, r.Frame) {
			return e.Statement.Value, true
		}
	}
	return nil, false
}

// HeldFor is how much the pool holds from the FORWARDs of a process. It counts the entries with a From.
func (p *Pool) HeldFor(from process.ID) *Usage {
	if int(from) >= len(p.held) {
		p.held = append(p.held, make([]Usage, int(from)+1-len(p.held))...)
	}
	return &p.held[from]
}
