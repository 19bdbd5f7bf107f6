package tob

import (
	"cmp"
	"slices"

	"paxon/process"
)

// pool has all messages that were broadcast here, or forwarded here, and are not delivered yet. In the
// paper's words these are the messages in Received that are not in TO_delivered. Each client has a queue.
//
// For example, p1 has broadcast messages 1 to 3 of client a in one call, and message 4 by itself. p2
// has forwarded message 1 of client b:
//
//	a   entry 1–3 with the done of its caller · entry 4 with that of another caller
//	b   entry 1, forwarded
//
// The leader puts entries into batches, each client's in order (toPropose). Any other process sends the
// entries of its own callers to the leader (toForward). Either way an entry stays in the pool until it
// is delivered. The queue remembers by its field sent how far it has got, and rewind makes everything
// go out again.
type pool struct {
	queues map[Client]*queue
	recent process.Derived[*queue]  // The queue that was looked up last.
	spare  process.Derived[[]entry] // The memory of a queue that was emptied, for the next new one.
	all    []*queue                 // The queues with entries.
	ready  []*queue                 // The queues that may have something to send, in turn.

	own, others usage
	held        []usage // By the ID of the process that has forwarded the entries: see heldFor.
}

// usage is how much the pool holds: for callers at this process, or only for other processes.
type usage struct{ messages, bytes int }

// queue is the entries of one client, in ascending order of their sequences. No message is in two of them.
type queue struct {
	client  Client
	entries []entry
	sent    uint64 // The highest sequence that was forwarded or proposed since the last rewind.
	ready   bool   // The queue is in pool.ready.
	age     int    // For how many ticks the first entry has been due (overdue.go).
	index   int    // The queue's index in pool.all, −1 before it is there.
	// memory is the whole slice that entries is the end of.
	memory process.Derived[[]entry]
}

// entry is a run of messages that waits for its delivery.
type entry struct {
	first     uint64 // The sequence of the first message.
	count     uint64 // The number of messages, at least 1.
	frame     []byte
	done      Done // The callers at this process, nil if there are none. Index 0 is the first message.
	waits     int  // How many outcomes done owes them. A message that was broadcast twice counts twice.
	forwarded bool // Another process has forwarded the messages here, and waits for them.

	// These two are for Parts.Wary.
	signed uint8      // As in run.
	from   process.ID // The process whose quota the entry counts against, 0 for none.
}

// last is the sequence of the last message.
func (e *entry) last() uint64 { return e.first + e.count - 1 }

func newPool() *pool { return &pool{queues: map[Client]*queue{}} }

func (p *pool) usage(e entry) *usage {
	if e.done != nil {
		return &p.own
	}
	return &p.others
}

// count adds an entry to the usage, or takes it away with a sign of −1. Each call of Broadcast counts,
// so that a caller who tries again without end is told that the pool is full.
func (p *pool) count(e entry, sign int) {
	u := p.usage(e)
	u.messages += sign * max(int(e.count), e.waits)
	u.bytes += sign * (len(e.frame) - int(e.signed))
	if e.from != 0 {
		u = p.heldFor(e.from)
		u.messages, u.bytes = u.messages+sign*int(e.count), u.bytes+sign*len(e.frame)
	}
}

// add puts an entry into the queue of its client, or merges it with an entry that has the same messages.
//
// The process that broadcasts a run frames it, once. Only BroadcastAs can broadcast a message again, and
// it frames that message alone. So two entries overlap in two cases only: the same run came twice, or
// BroadcastAs repeated one message of a run, such as 6 of 5–7. 5–7 and 6–8 cannot meet. The longer one
// stays, with the callers of both.
func (p *pool) add(client Client, e entry) {
	q := p.queueOf(client)
	if q == nil {
		q = p.newQueue(client)
	}
	i := len(q.entries)
	if i > 0 && q.entries[i-1].last() >= e.first {
		i = q.find(e.first)
		for i < len(q.entries) && q.entries[i].first <= e.last() {
			x := q.entries[i]
			if x.count >= e.count {
				p.merge(q, &q.entries[i], e)
				return
			}
			p.count(x, -1)
			e.merge(x)
			q.entries = slices.Delete(q.entries, i, i+1)
		}
		q.sent = min(q.sent, e.first-1)
	}
	q.insert(i, e)
	p.count(e, 1)
	if q.index < 0 {
		q.index = len(p.all)
		p.all = append(p.all, q)
	}
	p.enqueue(q)
}

// queueOf is the queue of a client, nil if no message of it is here.
func (p *pool) queueOf(client Client) *queue {
	if q := p.recent.Value; q != nil && q.client == client {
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
func (p *pool) newQueue(client Client) *queue {
	q := &queue{client: client, index: -1, memory: p.spare}
	p.spare.Value = nil
	p.queues[client] = q
	return q
}

// keptEntries is the largest capacity, in entries, of a queue's memory that is used again.
const keptEntries = 1 << 14

// insert puts an entry at an index.
func (q *queue) insert(i int, e entry) {
	q.entries = process.Push(q.entries, &q.memory, e)
	if last := len(q.entries) - 1; i < last {
		copy(q.entries[i+1:], q.entries[i:last])
		q.entries[i] = e
	}
}

// merge adds the callers of other to an entry of a queue. A process forwards only entries that have
// callers of its own. If these are the first ones, the entry was not forwarded yet, and the queue is
// ready again.
func (p *pool) merge(q *queue, e *entry, other entry) {
	p.count(*e, -1)
	if e.done == nil && other.done != nil {
		p.enqueue(q)
	}
	e.merge(other)
	p.count(*e, 1)
}

// merge adds the callers of another entry, whose messages e has, too.
func (e *entry) merge(other entry) {
	e.forwarded = e.forwarded || other.forwarded
	if other.done != nil {
		e.done = both(e.done, other.done, int(other.first-e.first), int(other.count))
		e.waits += other.waits
	}
}

// both is the Done of an entry with two callers. Whole gets all outcomes; it may be nil. Part waits
// only for size messages, from index start on, and gets their outcomes counted from 0.
//
// For example, an entry has messages 5 to 8, which were broadcast together, and message 6 was broadcast
// once more by itself: start is 1, and size is 1. When the entry is delivered from position 9/3 on,
// both(whole, part, 1, 1) is called with (0, 4, Delivered at 9/3). It calls
//
//	whole(0, 4, Delivered at 9/3)     // messages 5 to 8, as they come
//	part(0, 1, Delivered at 9/4)      // message 6
func both(whole, part Done, start, size int) Done {
	return func(first, count int, o Outcome) {
		if whole != nil {
			whole(first, count, o)
		}
		from, end := max(first, start), min(first+count, start+size)
		if from < end {
			part(from-start, end-from, o.After(from-first))
		}
	}
}

// find is the index of the entry that has a message, or the index where its entry belongs.
func (q *queue) find(sequence uint64) int {
	i, _ := slices.BinarySearchFunc(q.entries, sequence, func(e entry, s uint64) int {
		return cmp.Compare(e.last(), s)
	})
	return i
}

// enqueue gives a queue its turn behind the others that are ready.
func (p *pool) enqueue(q *queue) {
	if !q.ready {
		q.ready = true
		p.ready = append(p.ready, q)
	}
}

// dequeue ends the turn of the first queue that is ready.
func (p *pool) dequeue() {
	p.ready[0].ready, p.ready[0] = false, nil
	if len(p.ready) == 1 {
		p.ready = p.ready[:0] // Its memory is used again.
		return
	}
	p.ready = p.ready[1:]
}

// remove takes the first entry out of a queue and returns it. A queue that is empty then leaves the pool.
func (p *pool) remove(q *queue) entry { return p.removeAt(q, 0) }

func (p *pool) removeAt(q *queue, i int) entry {
	e := q.entries[i]
	p.count(e, -1)
	if i == 0 {
		q.entries[0] = entry{}
		q.entries = q.entries[1:]
	} else {
		q.entries = slices.Delete(q.entries, i, i+1)
	}
	if len(q.entries) > 0 {
		return e
	}
	last := p.all[len(p.all)-1]
	p.all[q.index], last.index = last, q.index
	p.all[len(p.all)-1] = nil
	p.all = p.all[:len(p.all)-1]
	if cap(q.memory.Value) <= keptEntries {
		p.spare = q.memory
	}
	q.entries, q.memory.Value = nil, nil
	if p.recent.Value == q {
		p.recent.Value = nil
	}
	delete(p.queues, q.client)
	return e
}

// disown removes the callers at this process from a queue, and returns the entries that had some.
// Entries that no other process has forwarded leave the queue.
func (p *pool) disown(q *queue) []entry {
	var owned []entry
	for i := 0; i < len(q.entries); {
		e := &q.entries[i]
		if e.done != nil {
			owned = append(owned, *e)
		}
		if !e.forwarded {
			p.removeAt(q, i)
			continue
		}
		p.count(*e, -1)
		e.done, e.waits = nil, 0
		p.count(*e, 1)
		i++
	}
	return owned
}

// rewind makes all entries of a queue go out again.
func (p *pool) rewind(q *queue) {
	q.sent = 0
	p.enqueue(q)
}

// rewindAll makes everything go out again: to a new leader, or by this process if it is the new leader.
func (p *pool) rewindAll() {
	p.ready = p.ready[:0]
	for _, q := range p.all {
		q.ready = false
		p.rewind(q)
	}
}

// toPropose makes a batch of the entries that the leader may propose now, up to maxBytes. Of each
// client these are the entries that follow without a gap on what is delivered or proposed. Entries of a
// forgotten client go as well: all processes skip them, and that tells the process whose caller waits.
// An entry that is longer than maxBytes goes alone. Hint is the expected length of the batch.
func (p *pool) toPropose(maxBytes, hint int, known *clients) []byte {
	b := batchBuilder{hint: min(hint, maxBytes)}
	for full := false; len(p.ready) > 0 && !full; {
		q := p.ready[0]
		full = p.addEntries(q, &b, maxBytes, known)
		p.dequeue()
		if full {
			p.enqueue(q) // Behind the others.
		}
	}
	return b.done()
}

// addEntries adds those entries of one client, and reports whether the batch is full.
func (p *pool) addEntries(q *queue, b *batchBuilder, maxBytes int, known *clients) (full bool) {
	for i := q.find(q.sent + 1); i < len(q.entries); i++ {
		e := &q.entries[i]
		if !q.follows(e, known) {
			return false
		}
		if n := len(b.batch); n > 0 && n+len(e.frame) > maxBytes {
			return true
		}
		b.add(e.frame)
		q.sent = e.last()
	}
	return false
}

// follows reports whether an entry may go out now: each message before it is delivered or has gone out,
// or the client is forgotten.
func (q *queue) follows(e *entry, known *clients) bool {
	next := max(q.sent, known.last(q.client)) + 1
	return e.first <= next && next <= e.last() || known.forgotten(q.client)
}

// has reports whether a message of a client is here.
func (p *pool) has(client Client, sequence uint64) bool {
	q := p.queueOf(client)
	if q == nil {
		return false
	}
	i := q.find(sequence)
	return i < len(q.entries) && q.entries[i].first <= sequence
}

// toForward makes the frames of a FORWARD, up to maxBytes: the entries with callers at this process
// that were not forwarded yet. Say message 4 of a client was broadcast at another process, and 5 here. Then
// 5 stays here until 4 is delivered, or the leader would have to hold it meanwhile.
func (p *pool) toForward(maxBytes, hint int, known *clients) []byte {
	b := batchBuilder{hint: min(hint, maxBytes)}
	for len(p.ready) > 0 {
		q := p.ready[0]
		for i := q.find(q.sent + 1); i < len(q.entries); i++ {
			e := &q.entries[i]
			if e.done == nil || !q.follows(e, known) {
				break
			}
			if n := len(b.batch); n > 0 && n+len(e.frame) > maxBytes {
				return b.done()
			}
			b.add(e.frame)
			q.sent = e.last()
		}
		p.dequeue()
	}
	return b.done()
}
