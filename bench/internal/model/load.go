package model

import (
	"fmt"
	"math"
	"time"

	"paxon/process"
	"paxon/tob"
)

// Never is the time of a message that does not come.
const Never = time.Duration(math.MaxInt64)

// Load is the messages that one process broadcasts.
type Load struct {
	Size int // Of a payload, in bytes.
	Room int // The most messages in flight.
	// Next returns when the next message is due, counted from the beginning of the load. Without it the loop
	// is closed: a message is due as soon as there is room.
	Next func() time.Duration
	// Answered is called when messages are delivered at their process, with the time since they were due.
	Answered func(latency time.Duration, messages int)
}

// sender submits a load.
type sender struct {
	Load
	machine  *machine
	begun    time.Duration
	next     time.Duration // When the next message of an open loop is due, since begun.
	payload  []byte
	payloads [][]byte
	waiting  []time.Duration // When each message was due that the broadcast has not taken yet.
	inFlight int             // With those that wait.
	answers  []time.Duration // When each message was due that this iteration has delivered.
	posted   bool            // A call of submit is in the mail, or a timer will post one.
}

// Offer begins the load of a process.
func (c *Cluster) Offer(p process.ID, load Load) {
	m := c.machines[p-1]
	m.load = &sender{Load: load, machine: m, begun: c.Now(), payload: make([]byte, load.Size)}
	if load.Next != nil {
		m.load.next = load.Next()
	}
	m.load.plan()
}

// plan has submit called when there is something to submit.
func (s *sender) plan() {
	m := s.machine
	switch delay := s.next - (m.Now() - s.begun); {
	case s.posted:
	case len(s.waiting) > 0: // The broadcast is full.
		s.posted = true
		m.After(time.Millisecond, s.submit)
	case s.inFlight == s.Room || s.next == Never:
	case delay <= 0:
		s.posted = true
		m.post(s.submit)
	default:
		s.posted = true
		m.After(delay, s.submit)
	}
}

// submit broadcasts all that is due and has room.
func (s *sender) submit() {
	m, c := s.machine, s.machine.cluster
	if c.inFlight == 0 {
		c.answered = m.Now()
	}
	room := s.Room
	if plain := c.config.Plain; plain != nil {
		room = min(room, s.inFlight-len(s.waiting)+plain.Calls)
	}
	for ; s.inFlight < room && s.next <= m.Now()-s.begun; s.inFlight++ {
		due := m.Now()
		if s.Next != nil {
			due, s.next = s.begun+s.next, s.Next()
		}
		s.waiting = append(s.waiting, due)
		c.inFlight++
	}
	due := s.waiting
	for len(s.payloads) < len(due) {
		s.payloads = append(s.payloads, s.payload)
	}
	taken, o := m.parts.TOB().BroadcastAll(s.payloads[:len(due)], func(first, count int, o tob.Outcome) {
		if o.Status != tob.Delivered {
			s.reject(o)
		}
		s.answers = append(s.answers, due[first:first+count]...)
	})
	if o.Status != tob.Pending && o.Status != tob.Full {
		s.reject(o)
	}
	m.charge(time.Duration(taken) * m.costs.Broadcast)
	m.waiting += taken
	s.waiting, s.posted = due[taken:], false
	s.plan()
}

func (s *sender) reject(o tob.Outcome) {
	s.machine.cluster.fail(fmt.Errorf(
		"%v answers that a message is %v: expected that it delivers all messages", s.machine.id, o.Status))
}

// tell passes on the answers of an iteration that has ended.
func (s *sender) tell() {
	const messagesInEffort = 16
	if len(s.answers) == 0 {
		return
	}
	c := s.machine.cluster
	first := 0
	for i, due := range s.answers {
		if i+1 == len(s.answers) || s.answers[i+1] != due {
			s.Answered(c.Now()-due, i+1-first)
			first = i + 1
		}
	}
	s.inFlight -= len(s.answers)
	c.inFlight -= len(s.answers)
	c.effort += uint64(len(s.answers) / messagesInEffort)
	c.answered, s.answers = c.Now(), s.answers[:0]
	s.plan()
}
