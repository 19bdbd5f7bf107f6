package node

import (
	"context"
	"math/bits"
	"slices"
	"sync"
	"sync/atomic"

	"golang.org/x/sync/semaphore"

	"paxon/internal/budget"
	"paxon/internal/wait"
	"paxon/process"
	"paxon/tob"
)

// submission is one or several broadcasts in progress. It is used again after the last outcome.
type submission struct {
	loop *broadcasts
	// message is used for a single message with a client of its own, and payloads for messages of the
	// process's client. With both, message has the client and the sequence of the first payload.
	message  tob.Broadcast
	payloads [][]byte
	copies   *[]byte // The memory of the payloads, until the loop has framed them.
	room     int64
	left     int         // How many outcomes are still to come.
	each     []recipient // Get the outcomes of messages that were submitted one by one.
	open     int         // How many more bytes of such messages may join.
	many     tob.Done    // Gets the outcomes of messages that were submitted together. Nil otherwise.
	first    int         // The index of the first message, for many.
	ended    tob.Done    // The method end. It is made a value once, to save allocations.
	gone     func() bool // Reports whether nobody awaits the outcomes any more. It may be nil.
	proof
}

type (
	caller    = wait.Caller[tob.Outcome] // Of Broadcast or its siblings.
	recipient = wait.Recipient[tob.Outcome, func(tob.Outcome)]
)

// tell gives the recipients of some messages their outcomes, in order. The first message has the outcome o.
func (s *submission) tell(first, end int, o tob.Outcome) {
	for i := first; i < end; {
		count := 1
		r := s.each[i]
		if r.Group != nil {
			count = min(r.Group.End(), end) - i
			r.Group.Answer(i, count, o.After(i-first))
		} else if r.Done != nil {
			r.Done(o.After(i - first))
		}
		i += count
	}
}

// proof is the signature that a message came with.
type proof struct {
	signed    bool
	signature process.Signature
}

// Begin starts the broadcasts. It runs on the loop. The parts copy each payload into a frame, so the next
// submission can have the memory while that is still in the cache.
func (s *submission) Begin() {
	if len(s.payloads) > 0 && s.message.Client != (tob.Client{}) {
		s.loop.broadcastAs(s)
	} else {
		s.loop.broadcast(s)
	}
	s.loop.pools.release(s.copies)
	s.message.Payload, s.payloads, s.copies = nil, budget.Emptied(s.payloads), nil
}

// end reports the outcome of count messages, from the i-th on. It runs on the loop.
func (s *submission) end(i, count int, o tob.Outcome) {
	switch {
	case s.gone != nil && s.gone(): // The lookup has ended too, so the outcome may say too little.
	case s.many != nil:
		s.many(s.first+i, count, o)
	default:
		s.tell(i, i+count, o)
	}
	s.left -= count
	if s.left == 0 {
		s.loop.done += s.room
		s.message, s.each, s.many = tob.Broadcast{}, budget.Emptied(s.each), nil
		s.proof, s.room, s.open, s.gone = proof{}, 0, 0, nil
		s.loop.over = append(s.loop.over, s)
	}
}

// pools keep objects to use them again, so that a broadcast allocates nothing here. They are safe for
// concurrent use.
type pools struct {
	loop *broadcasts
	mu   sync.Mutex
	free []*submission
	// copies[i] has *[]byte with room for 2^i bytes, but not for twice that. So a short payload holds no
	// large memory. The collector frees those that are idle.
	copies [bits.UintSize]sync.Pool
}

// memory returns empty memory with room for so many bytes.
func (p *pools) memory(size int) *[]byte {
	class := bits.Len(uint(max(size, 1) - 1))
	m, is := p.copies[class].Get().(*[]byte)
	if !is {
		return new(make([]byte, 0, 1<<class))
	}
	*m = (*m)[:0]
	return m
}

// release returns memory to its class. It may have grown meanwhile.
func (p *pools) release(m *[]byte) { p.copies[bits.Len(uint(cap(*m)))-1].Put(m) }

// copyTo appends a payload to some memory, and returns the copy.
func copyTo(memory *[]byte, payload []byte) []byte {
	at := len(*memory)
	*memory = append(*memory, payload...)
	return slices.Clip((*memory)[at:])
}

// keptSubmissions is the most submissions that are kept. Only keptLong of them keep memory for many payloads.
const keptSubmissions, keptLong = 1 << 14, 256

// take returns a submission that is not in use.
func (p *pools) take() *submission {
	p.mu.Lock()
	defer p.mu.Unlock()
	if last := len(p.free) - 1; last >= 0 {
		s := p.free[last]
		p.free[last], p.free = nil, p.free[:last]
		return s
	}
	s := &submission{loop: p.loop}
	s.ended = s.end
	return s
}

// give returns submissions that have ended to the pool.
func (p *pools) give(list []*submission) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, s := range list[:min(len(list), keptSubmissions-len(p.free))] {
		// The end of the list is taken next, so its submissions keep their memory.
		if i := len(p.free) - keptLong; i >= 0 && cap(p.free[i].payloads) > 1 {
			p.free[i].payloads, p.free[i].each = nil, nil
		}
		p.free = append(p.free, s)
	}
}

// alone returns a submission with a copy of one message. No other can join it.
func (p *pools) alone(m *tob.Broadcast, with *proof) *submission {
	s := p.take()
	s.copies = p.memory(len(m.Payload))
	payload := copyTo(s.copies, m.Payload)
	if isOwn(m, with) {
		s.payloads = append(s.payloads, payload)
		return s
	}
	s.message = *m
	s.message.Payload = payload
	s.proof = proof{with.signed, slices.Clone(with.signature)}
	return s
}

// room limits the pending broadcasts of this process to what total order broadcast can hold. Each needs as
// much room as it has bytes, but at least so much that no more than Limits.Pending fit. Those that wait get
// room in their order.
type room struct {
	size, least int64
	free        *semaphore.Weighted
	waiting     atomic.Int64 // How many callers wait.
}

// frameBytes is the most bytes that a message takes besides its payload.
const frameBytes = 64

func newRoom(l tob.Limits) *room {
	size, most := int64(l.PendingBytes), int64(l.Pending)
	size = max(size, most)
	return &room{size: size, least: (size + most - 1) / most, free: semaphore.NewWeighted(size)}
}

// needs returns how much room a message needs. One that needs more than there is gets all of it.
func (r *room) needs(payload int) int64 {
	return min(max(int64(payload)+frameBytes, r.least), r.size)
}

// fits returns how many of the first messages to accept together, at least one, and the room that they need.
// That is at most a fourth of all room, so that other callers get some.
func (r *room) fits(payloads [][]byte) (count int, needs int64) {
	for _, p := range payloads {
		more := r.needs(len(p))
		if count > 0 && needs+more > r.size/4 {
			break
		}
		count, needs = count+1, needs+more
	}
	return count, needs
}

// take waits until n of the room is free. The error is that of ctx or stop, whichever ends first.
func (r *room) take(ctx, stop context.Context, n int64) error {
	if r.free.TryAcquire(n) {
		return nil
	}
	stopped := func() error { return context.Cause(stop) } //nolint:forbidigo // It is no caller's.
	if ctx.Err() != nil {
		return wait.CauseAt(ctx, stopped())
	}
	r.waiting.Add(1)
	defer r.waiting.Add(-1)
	waiting, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	defer context.AfterFunc(stop, func() { cancel(stopped()) })()
	if r.free.Acquire(waiting, n) != nil {
		return wait.CauseAt(waiting, stopped())
	}
	return nil
}

// wanted reports whether a caller waits for room.
func (r *room) wanted() bool { return r.waiting.Load() > 0 }

// give returns room, of one or of several messages.
func (r *room) give(n int64) { r.free.Release(n) }

// drain waits until no broadcast is pending, and takes all the room.
func (r *room) drain(ctx context.Context) error { return r.take(ctx, ctx, r.size) }
