package replica

import (
	"encoding/gob"
	"slices"
	"time"

	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
)

// Processes is the number of processes.
const Processes = 3

// Packet is a packet of the links between two processes.
type Packet struct {
	From, To process.ID
	Content  retransmit.Packet
}

// RegisterMessages lets package gob encode packets.
func RegisterMessages() {
	for _, m := range append(register.Messages(), omega.Heartbeat{}, forward{}, entries{}) {
		gob.Register(m)
	}
}

// Input is what has reached a process since its last step.
type Input struct {
	Now     time.Duration
	Packets []Packet
	Lines   []string // For the log.
}

// Output is what a process has done in a step.
type Output struct {
	Packets []Packet
	Events  []Event
	Leader  process.ID    // Zero for none.
	Due     time.Duration // The time of the next timer.
}

// host is the network and the clock of a process.
type host struct {
	self   process.ID
	now    time.Duration
	timers []*timer // By their times.
	inbox  []Packet
	out    Output
}

type timer struct {
	at   time.Duration
	fire func()
}

func (h *host) Self() process.ID { return h.self }
func (*host) All() []process.ID  { return []process.ID{1, 2, 3} }

func (h *host) Send(to process.ID, content retransmit.Packet) {
	if p := (Packet{h.self, to, content}); to == h.self {
		h.inbox = append(h.inbox, p)
	} else {
		h.out.Packets = append(h.out.Packets, p)
	}
}

func (h *host) After(d time.Duration, fire func()) (cancel func()) {
	t := &timer{h.now + d, fire}
	place := len(h.timers)
	for place > 0 && h.timers[place-1].at > t.at {
		place--
	}
	h.timers = slices.Insert(h.timers, place, t)
	return func() { h.timers = slices.DeleteFunc(h.timers, func(o *timer) bool { return o == t }) }
}

// drain handles all packets, and all timers that are due.
func (h *host) drain(receive func(from process.ID, content retransmit.Packet)) {
	for {
		switch {
		case len(h.inbox) > 0:
			p := h.inbox[0]
			h.inbox = h.inbox[1:]
			receive(p.From, p.Content)
		case len(h.timers) > 0 && h.timers[0].at <= h.now:
			t := h.timers[0]
			h.timers = h.timers[1:]
			t.fire()
		default:
			return
		}
	}
}
