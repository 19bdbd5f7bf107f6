package retransmittest

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"paxon/process"
	"paxon/retransmit"
	"paxon/sim"
)

// Rig lets a sim.Session run links under the checks of this suite. It is for sim.Subject.Rig.
//
// The call "send" s-sends the next message: m1, m2 and so on. The call "cancel" takes the oldest one that
// waits. After the call "reject", a process rejects the next message that it gets.
//
// The call "repeat" s-sends a new message with the content of the last one to that process. Calls does not
// list it, so a sim.Adversary never draws it.
//
// In the trace, packets are DATA(m1 #1) and ack(#1), with their numbers. An accepted message is an event
// "deliver". A rejected one is an event "hand", such as "p2 rejects m1".
func Rig(f Factory) func(w *sim.World) sim.Rig {
	return func(w *sim.World) sim.Rig {
		return rig{watch(func(
			net process.Net[retransmit.Packet], c process.Clock, i process.Incarnation,
		) Links {
			a := net.(*actor) // Function watch passes it.
			a.net = labelled{a.net}
			return &shown{Links: f(a, c, i), world: w, self: a.Self()}
		}, w)}
	}
}

type rig struct{ *cluster }

func (rig) Calls() []sim.Call {
	return []sim.Call{{Name: "send", To: true}, {Name: "cancel"}, {Name: "reject"}}
}

func (r rig) Prepare(i sim.Intervention) (func(), error) {
	switch {
	case i.Message == "cancel":
		return func() { r.cancel(i.Process, 0) }, nil
	case i.Message == "reject":
		return func() { r.at(i.Process).links.(*shown).rejects = true }, nil
	case i.Message == "repeat":
		return r.prepareRepeat(i.Process, i.To)
	case i.Message != "send":
		return nil, fmt.Errorf("the call %.20q: expected send, repeat, cancel or reject", i.Message)
	case i.To == 0 || i.To == i.Process:
		return nil, fmt.Errorf("a message from %v to %v: expected another process", i.Process, i.To)
	}
	return func() { r.ssend(i.Process, i.To) }, nil
}

func (r rig) prepareRepeat(from, to process.ID) (func(), error) {
	for _, m := range slices.Backward(r.order) {
		if m.from == from && m.to == to {
			return func() { r.ssendAs(m.name, from, to) }, nil
		}
	}
	return nil, fmt.Errorf("%v has no message to %v that it could repeat: send one first", from, to)
}

func (rig) Properties() (always, eventually []string) {
	return []string{Duplication, NoCreation, Cancel, Asynchronous, Silent}, []string{Delivery, Bounded}
}

func (r rig) Owed() []sim.Violation {
	trial := rig{&cluster{world: r.world, messages: r.messages}} // Its failure does not count.
	for _, m := range r.order {
		trial.demand(m)
	}
	return trial.Violations()
}

// data and receipt are packets with a text for traces.
type (
	data    retransmit.Packet
	receipt retransmit.Packet
)

func (d data) String() string    { return fmt.Sprintf("DATA(%s #%d)", shortName(d.Body), d.Seq) }
func (r receipt) String() string { return fmt.Sprintf("ack(#%d)", r.Ack) }

func shortName(m process.Message) string {
	name, _, _ := strings.Cut(fmt.Sprint(m), " ")
	return name
}

// labelled wraps each packet. The simulator then does not interpret its numbers.
type labelled struct{ process.Net[retransmit.Packet] }

func (l labelled) Send(to process.ID, packet retransmit.Packet) {
	var body process.Message = data(packet)
	if packet.Body == nil {
		body = receipt(packet)
	}
	l.Net.Send(to, retransmit.Packet{Body: body})
}

// shown unwraps packets, and writes deliveries into the trace.
type shown struct {
	Links
	world   *sim.World
	self    process.ID
	rejects bool
}

func (s *shown) Receive(from process.ID, packet retransmit.Packet) {
	switch body := packet.Body.(type) {
	case data:
		s.Links.Receive(from, retransmit.Packet(body))
	case receipt:
		s.Links.Receive(from, retransmit.Packet(body))
	}
}

func (s *shown) Deliver(receive func(process.ID, process.Message) bool, restarted func(process.ID)) {
	s.Links.Deliver(func(from process.ID, m process.Message) bool {
		w, name := s.world, shortName(m)
		if s.rejects {
			s.rejects = false
			w.Trace.Event(w.Now(), sim.TraceEvent{Event: "hand", Text: s.self.String() + " rejects " + name})
			return false
		}
		w.Trace.Event(w.Now(), sim.TraceEvent{Event: "deliver", Process: s.self, Text: strconv.Quote(name)})
		return receive(from, m)
	}, restarted)
}
