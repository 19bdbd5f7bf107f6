package model

import (
	"fmt"
	"math"
	"slices"
	"time"

	"paxon/process"
	"paxon/tob"
)

// Never is the time of a message that does not come.
const Never = time.Duration(math.MaxInt64)

// Load is the messages of one client.
type Load struct {
	Size int // Of a payload, in bytes.
	Room int // The most messages in flight.
	// Next returns when the next message is due, counted from the beginning of the load. Without it the loop
	// is closed: a message is due as soon as there is room.
	Next func() time.Duration
	// Make returns the message that is due. Without it, all are zero Requests. An error ends the run.
	Make func() (Request, error)
	// OwnClient broadcasts under a tob.Client of the load, and not under that of the process. The messages of
	// one client all conflict.
	OwnClient bool
	// Call, if not nil, carries out a write in place of a broadcast, inside the process. An error ends the
	// run. It is for Config.Other.
	Call func(done func(error))
	// Away is how long a message takes between the client and a process. It is nil for a load that runs
	// inside its process, and dies with it.
	Away func(p process.ID) time.Duration

	// Answered is called when writes are delivered at their process, with the time since they were due.
	Answered func(latency time.Duration, messages int)
	// Read is the same for reads, which need Config.Reads.
	Read func(latency time.Duration, messages int)
	// Stable is the same for writes that become stable, if the variant has a partial order, or with
	// Config.Free. Otherwise it must be nil.
	Stable func(latency time.Duration, messages int)
}

// Request is a message of a load.
type Request struct {
	Payload []byte // Nil for Load.Size bytes of 0.
	Read    bool   // It is a linearizable read, and no write.
	Key     string // That of a read.
	Skip    bool   // It is nothing, and gets no answer.
}

// sender submits a load. It runs at the machine, where it learns of each step of a client that is away as
// much later as a message takes.
type sender struct {
	Load
	machine  *machine
	away     time.Duration // See Load.Away.
	begun    time.Duration
	next     time.Duration // When the next message of an open loop is due, since begun.
	zeros    []byte
	payloads [][]byte
	inFlight int
	posted   bool // A call of submit is in the mail, or a timer will post one.
	ended    bool
	own      tob.Broadcast // With OwnClient: the last message.

	writes, reads queue
	keyed         []*keyedRead
}

// queue has the requests that have no answer yet. They are answered in their order.
type queue struct {
	all   []pending
	begun int // The parts have taken so many,
	done  int // and have answered so many in this iteration.
}

type pending struct {
	due     time.Duration
	payload []byte
}

// Offer begins a load at a process. After a call of end, its client is gone.
func (c *Cluster) Offer(p process.ID, load Load) (end func()) {
	s := &sender{Load: load, begun: c.Now(), zeros: make([]byte, load.Size)}
	s.connect(c.machines[p-1])
	if load.Next != nil {
		s.next = load.Next()
	}
	s.plan()
	return s.end
}

func (s *sender) connect(to *machine) {
	s.machine, to.loads = to, append(to.loads, s)
	if s.Away != nil {
		s.away = s.Away(to.id)
	}
}

func (s *sender) end() {
	s.machine.cluster.inFlight -= s.inFlight
	s.inFlight, s.ended = 0, true
}

// now is when a message has left the client that reaches the machine now.
func (s *sender) now() time.Duration { return s.machine.Now() - s.away }

// plan has submit called when there is something to submit.
func (s *sender) plan() {
	m := s.machine
	switch {
	case s.posted || s.ended:
	case s.writes.begun < len(s.writes.all): // The broadcast is full.
		s.posted = true
		m.After(time.Millisecond, s.submit)
	case s.inFlight == s.Room || s.next == Never:
	case s.begun+s.next <= s.now():
		s.posted = true
		m.post(s.submit)
	default:
		s.posted = true
		m.After(s.begun+s.next-s.now(), s.submit)
	}
}

// submit hands all to the parts that is due and has room.
func (s *sender) submit() {
	s.take()
	s.broadcast()
	s.read()
	s.posted = false
	s.plan()
}

// take puts all into the queues that is due and has room.
func (s *sender) take() {
	c := s.machine.cluster
	if c.inFlight == 0 {
		c.answered = c.Now()
	}
	room := s.Room
	if plain := c.config.Plain; plain != nil {
		room = min(room, s.inFlight-len(s.writes.all)+s.writes.begun+plain.Calls)
	}
	for s.inFlight < room && s.next <= s.now()-s.begun && !s.ended {
		r, due := s.request(), s.now()
		if s.Next != nil {
			due, s.next = s.begun+s.next, s.Next()
		}
		if r.Skip {
			continue
		}
		switch taken := (pending{due, r.Payload}); {
		case !r.Read:
			s.writes.all = append(s.writes.all, taken)
		case !s.readKey(taken, r.Key):
			s.reads.all = append(s.reads.all, taken)
		}
		s.inFlight++
		c.inFlight++
	}
}

func (s *sender) request() (r Request) {
	if s.Make != nil {
		var err error
		r, err = s.Make()
		s.machine.cluster.fail(err)
	}
	if r.Payload == nil {
		r.Payload = s.zeros
	}
	return r
}

func (s *sender) broadcast() {
	m, waiting := s.machine, s.writes.all[s.writes.begun:]
	s.payloads = s.payloads[:0]
	for _, w := range waiting {
		s.payloads = append(s.payloads, w.payload)
	}
	taken, o := s.broadcastAll(s.payloads, func(_, count int, o tob.Outcome) {
		if o.Status != tob.Delivered {
			s.reject(o)
		}
		s.writes.done += count
		if m.cluster.config.Free && s.Next == nil { // A closed loop costs nothing, not even an iteration.
			s.posted = true
			s.tell()
			s.submit()
		}
	})
	if o.Status != tob.Pending && o.Status != tob.Full {
		s.reject(o)
	}
	m.charge(time.Duration(taken) * m.costs.Broadcast)
	m.waiting += taken
	s.writes.begun += taken
	if s.Stable == nil || !m.keepsHistory() {
		return
	}
	for _, w := range waiting[:taken] {
		tell := func() { s.Stable(m.Now()+m.spent+s.away-w.due, 1) }
		m.unstable[s.own.Client] = append(m.unstable[s.own.Client], tell)
	}
}

// broadcastAll is tob.TOB.BroadcastAll under the client of the load.
func (s *sender) broadcastAll(payloads [][]byte, done tob.Done) (taken int, o tob.Outcome) {
	if s.Call != nil {
		for range payloads {
			s.Call(func(err error) {
				s.machine.cluster.fail(err)
				s.writes.done++
			})
		}
		return len(payloads), tob.Outcome{Status: tob.Pending}
	}
	at := s.machine.parts.TOB()
	if !s.OwnClient {
		return at.BroadcastAll(payloads, done)
	}
	if s.own.Sequence == 0 {
		s.own.Client = at.Client()
	}
	for i, payload := range payloads {
		next := tob.Broadcast{Client: s.own.Client, Sequence: s.own.Sequence + 1, Payload: payload}
		if o := at.BroadcastOne(next, done); o.Status != tob.Pending {
			return i, o
		}
		s.own = next
	}
	return len(payloads), tob.Outcome{Status: tob.Pending}
}

// Burst is a Load.Next for so many messages that are all due at the beginning.
func Burst(messages int) func() time.Duration {
	return func() time.Duration {
		if messages <= 0 {
			return Never
		}
		messages--
		return 0
	}
}

func (s *sender) reject(o tob.Outcome) {
	s.machine.cluster.fail(fmt.Errorf(
		"%v answers that a message is %v: expected that it delivers all messages", s.machine.id, o.Status))
}

// tell passes on the answers of an iteration that has ended. A client that is away gets them later, and its
// next messages need as long again.
func (s *sender) tell() {
	const messagesInEffort = 16
	keyed := s.popKeyed()
	if s.writes.done+s.reads.done+len(keyed) == 0 {
		return
	}
	c := s.machine.cluster
	writes, reads := s.writes.pop(), slices.Concat(keyed, s.reads.pop())
	answers := len(writes) + len(reads)
	c.effort += uint64(answers / messagesInEffort)
	c.answered = c.Now()
	// Reads without a packet would turn a closed loop in no time.
	if m := s.machine; m.costless && s.Next == nil && len(reads) > 0 {
		m.charge(m.costs.Wake + time.Duration(len(reads))*m.costs.Broadcast)
	}
	s.after(s.away, func() {
		report(writes, c.Now(), s.Answered)
		report(reads, c.Now(), s.Read)
	})
	s.after(2*s.away, func() {
		s.inFlight -= answers
		c.inFlight -= answers
		if s.machine.dead {
			s.take() // The client does not know yet.
		}
		s.plan()
	})
}

// after calls do after a delay, unless the client is gone by then.
func (s *sender) after(delay time.Duration, do func()) {
	if delay > 0 {
		s.machine.world.At(delay, func() { s.after(0, do) })
	} else if !s.ended {
		do()
	}
}

// pop takes those requests away that are done.
func (q *queue) pop() []pending {
	done := q.all[:q.done]
	*q = queue{all: q.all[q.done:], begun: q.begun - q.done}
	return done
}

// report tells the latencies of answers, once for those that were due together.
func report(answers []pending, now time.Duration, to func(latency time.Duration, messages int)) {
	first := 0
	for i, a := range answers {
		if i+1 == len(answers) || answers[i+1].due != a.due {
			to(now-a.due, i+1-first)
			first = i + 1
		}
	}
}
