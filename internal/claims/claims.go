package claims

import (
	"maps"
	"slices"

	"paxon/register"
	"paxon/tob"
	"paxon/tob/frame"
)

// Host is what Claims needs of its process.
type Host struct {
	// Digest hashes a payload. Two payloads with one digest count as the same.
	Digest func(payload []byte) uint64
	// Last is TOB.Last.
	Last func(c tob.Client) tob.ClientState
	// Next is TOB.Next.
	Next func() register.Instance
	// KeepsHistory reports whether the process delivers.
	KeepsHistory func() bool
	// Beside runs work outside of the event loop, and afterwards done on it.
	Beside func(work, done func())
	// Read returns a few batches of the history from an instance on, or none. Only work calls it.
	Read func(from register.Instance) []register.Value
}

// Claims judges the claims at one incarnation of a process. It belongs to the event loop.
type Claims struct {
	host    Host
	pending int // The claims for which the broadcast has no outcome yet.

	newest  register.Instance // The instance that was delivered last.
	digests []digest          // Of its messages, by offset. Those that no claim can wait for are left out.

	last    map[tob.Client]lastMessage
	sweepAt int // At this size, last drops the clients that the broadcast has forgotten.

	waiting map[tob.Client][]claim // In the order of their outcomes. The first of each is being looked up.
	waiters int                    // How many claims that is in all.
	paused  reader                 // Of the last lookup. The next one of its client may read on there.
}

// digest is the hash of a payload. It is 0 only if the payload is not known.
type digest uint64

func (h *Host) digestOf(payload []byte) digest { return digest(h.Digest(payload) | 1) }

// lastMessage is the last delivered message of a client.
type lastMessage struct {
	sequence uint64
	digest   digest
}

// fewestSwept keeps sweeps of a small map rare.
const fewestSwept = 1024

// New makes Claims for an incarnation.
func New(h Host) *Claims {
	return &Claims{
		host: h, last: map[tob.Client]lastMessage{}, sweepAt: fewestSwept, waiting: map[tob.Client][]claim{},
	}
}

// Deliver takes each batch that the process delivers, before the broadcast tells its outcomes.
func (cs *Claims) Deliver(l register.Instance, batch register.Value) {
	cs.newest = l
	cs.digests = cs.digests[:0]
	var (
		before tob.Broadcast // The last message of a named client so far.
		offset int
	)
	for s := frame.ScanRuns(batch); s.Next(); offset += int(s.Run.Count) {
		if !mayBeNamed(&s.Run) {
			continue
		}
		if s.Run.Client != before.Client {
			cs.remember(&before)
			before.Client = s.Run.Client
		}
		before.Sequence = s.Run.First
		before.Payload = s.Run.FirstPayload()
		if cs.pending > 0 {
			cs.noteDigest(offset, before.Payload)
		}
	}
	cs.remember(&before)
}

// mayBeNamed reports whether a run looks like a claim. Each of those has a frame of its own, and the first
// client of an incarnation is that of the process. Any other claim is found in the history.
func mayBeNamed(r *frame.Run) bool { return r.Count == 1 && r.Client.Number != 0 }

func (cs *Claims) noteDigest(offset int, payload []byte) {
	if skipped := offset - len(cs.digests); skipped > 0 {
		cs.digests = append(cs.digests, make([]digest, skipped)...)
	}
	cs.digests = append(cs.digests, cs.host.digestOf(payload))
}

// remember notes the last message of a client. It ignores the zero message.
func (cs *Claims) remember(m *tob.Broadcast) {
	if m.Sequence > 0 {
		cs.noteLast(m.Client, lastMessage{m.Sequence, cs.host.digestOf(m.Payload)})
	}
}

func (cs *Claims) noteLast(c tob.Client, m lastMessage) {
	cs.last[c] = m
	if len(cs.last) < cs.sweepAt {
		return
	}
	maps.DeleteFunc(cs.last, func(c tob.Client, _ lastMessage) bool { return cs.host.Last(c).Sequence == 0 })
	cs.sweepAt = 2*len(cs.last) + fewestSwept
}

// Waiting returns how many claims wait for a lookup, or behind one.
func (cs *Claims) Waiting() int { return cs.waiters }

// Call is consecutive messages of one client that a caller has submitted together.
type Call struct {
	claims *Claims
	client tob.Client
	first  uint64            // The sequence of the message with index 0.
	begun  register.Instance // All instances below were decided before the call.
	gone   func() bool
	done   tob.Done
}

// Call begins a call whose first message has a sequence. Done gets the outcome of each message, once it is
// judged. The outcomes of one client keep their order.
//
// Gone reports whether the caller has left. From then on, the history is not searched for the call, and its
// retries end as tob.Forgotten. Gone may be nil, and must be safe for concurrent use.
func (cs *Claims) Call(c tob.Client, sequence uint64, gone func() bool, done tob.Done) *Call {
	return &Call{cs, c, sequence, cs.host.Next(), gone, done}
}

// Claim notes the payload of the message with an index. Its result is the done for TOB.BroadcastOne. The
// caller must also pass it the outcome of that call, unless that is Pending.
func (c *Call) Claim(index int, payload []byte) tob.Done {
	c.claims.pending++
	own := c.claims.host.digestOf(payload)
	return func(_, _ int, o tob.Outcome) { c.claims.end(&claim{call: c, index: index, own: own, outcome: o}) }
}

// Single is Call and Claim for a message that comes alone. Its result is the done for TOB.BroadcastAs.
func (cs *Claims) Single(m tob.Broadcast, gone func() bool, done tob.Done) func(tob.Outcome) {
	end := cs.Call(m.Client, m.Sequence, gone, done).Claim(0, m.Payload)
	return func(o tob.Outcome) { end(0, 1, o) }
}

// claim is a message with the outcome that the broadcast has given it.
type claim struct {
	call    *Call
	index   int
	own     digest // Of the caller's payload.
	outcome tob.Outcome
	open    bool // The history must tell the outcome.
}

func (c *claim) sequence() uint64 { return c.call.first + uint64(c.index) }

// compare closes a claim, whose sequence the message at a position has used.
func (c *claim) compare(delivered digest, at tob.Position) {
	c.open = false
	if delivered == c.own {
		c.outcome = tob.Outcome{Status: tob.Delivered, Position: at}
	} else {
		c.outcome = tob.Outcome{Status: tob.Taken}
	}
}

// forget closes a claim that cannot be compared.
func (c *claim) forget() { c.open, c.outcome = false, tob.Outcome{Status: tob.Forgotten} }

func (c *claim) abandoned() bool { return c.call.gone != nil && c.call.gone() }

func (c *claim) tell() { c.call.done(c.index, 1, c.outcome) }

// end takes an outcome from the broadcast.
func (cs *Claims) end(c *claim) {
	cs.pending--
	if c.outcome.Status == tob.Delivered || c.outcome.Status == tob.Forgotten {
		cs.judge(c)
	}
	client := c.call.client
	busy := len(cs.waiting) > 0 && cs.waiting[client] != nil
	if !c.open && !busy {
		c.tell()
		return
	}
	cs.waiting[client] = append(cs.waiting[client], *c)
	cs.waiters++
	if !busy {
		cs.resume(client)
	}
}

// judge compares a claim with what is in memory, or else opens it.
func (cs *Claims) judge(c *claim) {
	if !cs.host.KeepsHistory() {
		cs.judgeUnseen(c)
	} else if delivered := cs.recall(c); delivered != 0 {
		c.compare(delivered, c.outcome.Position)
	} else {
		c.open = true
	}
}

// judgeUnseen judges a claim at a process that never sees a delivered payload. The first claim of a sequence
// there counts as the delivered message, unless its instance was decided before the call.
func (cs *Claims) judgeUnseen(c *claim) {
	own, last := lastMessage{c.sequence(), c.own}, cs.last[c.call.client]
	switch {
	case c.outcome.Status != tob.Delivered, own == last:
	case own.sequence <= last.sequence, c.outcome.Position.Instance < c.call.begun:
		c.forget()
	default:
		cs.noteLast(c.call.client, own)
	}
}

// recall returns the digest of the message that has used the sequence of a claim, or 0.
func (cs *Claims) recall(c *claim) digest {
	if c.outcome.Status != tob.Delivered {
		return 0
	}
	at := c.outcome.Position
	if at.Instance == cs.newest && int(at.Offset) < len(cs.digests) {
		return cs.digests[at.Offset]
	}
	if last := cs.last[c.call.client]; last.sequence == c.sequence() {
		return last.digest
	}
	return 0
}

// resume tells the first outcomes of a client, up to an open claim. It has the open ones looked up.
func (cs *Claims) resume(client tob.Client) {
	for len(cs.waiting[client]) > 0 && !cs.waiting[client][0].open {
		c := cs.waiting[client][0]
		cs.waiting[client] = cs.waiting[client][1:]
		cs.waiters--
		c.tell()
	}
	if len(cs.waiting[client]) == 0 {
		delete(cs.waiting, client)
		return
	}
	some := slices.Clone(cs.waiting[client]) // More may come during the work.
	last := cs.host.Last(client).Position.Instance
	r := cs.paused
	cs.host.Beside(func() { r.lookUp(&cs.host, some, last) }, func() {
		cs.paused = r
		copy(cs.waiting[client], some)
		cs.resume(client)
	})
}
