package brokenretransmit

import (
	"time"

	"paxon/process"
	"paxon/retransmit"
	"paxon/retransmit/retransmittest"
)

// Sound are the links of package retransmit. The others wrap them, and break them.
func Sound(
	net process.Net[retransmit.Packet], clock process.Clock, incarnation process.Incarnation,
) retransmittest.Links {
	return retransmit.New(net, clock, incarnation, retransmit.Config{
		Interval: 10 * time.Millisecond, MaxInterval: 80 * time.Millisecond,
		AckDelay: 3 * time.Millisecond, Burst: 4, Window: retransmittest.Window,
	})
}

// over makes sound links behind a flaw.
func over(flaw func(process.ID, retransmittest.Links) retransmittest.Links) retransmittest.Factory {
	return func(
		net process.Net[retransmit.Packet], clock process.Clock, incarnation process.Incarnation,
	) retransmittest.Links {
		return flaw(net.Self(), Sound(net, clock, incarnation))
	}
}

// below changes the packets that sound links send. If sent is false, a packet is dropped.
type below struct {
	process.Net[retransmit.Packet]
	change func(to process.ID, packet retransmit.Packet) (changed retransmit.Packet, sent bool)
}

func (b below) Send(to process.ID, packet retransmit.Packet) {
	if changed, sent := b.change(to, packet); sent {
		b.Net.Send(to, changed)
	}
}

// handler is the receive of Links.Deliver.
type handler = func(from process.ID, m process.Message) (accepted bool)

// above changes the messages that sound links hand to their owner.
type above struct {
	retransmittest.Links
	change func(receive handler) handler
}

func (a above) Deliver(receive handler, restarted func(p process.ID)) {
	a.Links.Deliver(a.change(receive), restarted)
}

// givesUp sends each message at most so many times.
func givesUp(times int) retransmittest.Factory {
	return func(
		net process.Net[retransmit.Packet], clock process.Clock, incarnation process.Incarnation,
	) retransmittest.Links {
		sent := map[process.ID]map[uint64]int{}
		return Sound(below{net, func(to process.ID, p retransmit.Packet) (retransmit.Packet, bool) {
			if sent[to] == nil {
				sent[to] = map[uint64]int{}
			}
			sent[to][p.Seq]++
			return p, p.Seq == 0 || sent[to][p.Seq] <= times
		}}, clock, incarnation)
	}
}

// neverAcknowledges acknowledges nothing, so that the others send everything again for ever (trap 7:
// retransmission without end; docs/traps.md).
func neverAcknowledges(
	net process.Net[retransmit.Packet], clock process.Clock, incarnation process.Incarnation,
) retransmittest.Links {
	return Sound(below{net, func(_ process.ID, p retransmit.Packet) (retransmit.Packet, bool) {
		p.Ack = 0
		return p, true
	}}, clock, incarnation)
}

// acknowledgesAnything acknowledges messages that the receiver has rejected. They never come again.
func acknowledgesAnything(_ process.ID, sound retransmittest.Links) retransmittest.Links {
	return above{sound, func(receive handler) handler {
		return func(from process.ID, m process.Message) bool {
			receive(from, m)
			return true
		}
	}}
}

// invents receives one more message with every tenth, which no process has sent.
func invents(_ process.ID, sound retransmittest.Links) retransmittest.Links {
	return above{sound, func(receive handler) handler {
		received := 0
		return func(from process.ID, m process.Message) bool {
			if received++; received%10 == 0 {
				receive(from, "invented")
			}
			return receive(from, m)
		}
	}}
}

// misattributes says that all messages come from the process itself.
func misattributes(self process.ID, sound retransmittest.Links) retransmittest.Links {
	return above{sound, func(receive handler) handler {
		return func(_ process.ID, m process.Message) bool { return receive(self, m) }
	}}
}

// ignoresCancel goes on sending cancelled messages (trap 7).
func ignoresCancel(_ process.ID, sound retransmittest.Links) retransmittest.Links {
	return uncancelled{sound}
}

type uncancelled struct{ retransmittest.Links }

func (uncancelled) Cancel(retransmit.Ticket) {}

// repeats receives duplicates.
func repeats(_ process.ID, sound retransmittest.Links) retransmittest.Links {
	return &repeating{Links: sound}
}

type repeating struct {
	retransmittest.Links
	receive  handler
	received bool // The sound links have handed on the message of the current packet.
}

func (r *repeating) Deliver(receive handler, restarted func(p process.ID)) {
	r.receive = receive
	r.Links.Deliver(func(from process.ID, m process.Message) bool {
		r.received = true
		return receive(from, m)
	}, restarted)
}

func (r *repeating) Receive(from process.ID, packet retransmit.Packet) {
	r.received = false
	r.Links.Receive(from, packet)
	if !r.received && packet.Body != nil {
		r.receive(from, packet.Body)
	}
}

// sameIncarnation runs every incarnation as the first. After a crash, the process uses message numbers
// again that the others have seen (trap 11: incarnations that are not unique).
func sameIncarnation(
	net process.Net[retransmit.Packet], clock process.Clock, _ process.Incarnation,
) retransmittest.Links {
	return Sound(net, clock, 1)
}

// hidesRestarts does not report that another process has restarted.
func hidesRestarts(_ process.ID, sound retransmittest.Links) retransmittest.Links {
	return discreet{sound}
}

type discreet struct{ retransmittest.Links }

func (d discreet) Deliver(receive handler, _ func(p process.ID)) {
	d.Links.Deliver(receive, func(process.ID) {})
}

// Hasty delivers a message that a process sends to itself before Send has returned.
func Hasty(self process.ID, sound retransmittest.Links) retransmittest.Links {
	return &hasty{Links: sound, self: self}
}

type hasty struct {
	retransmittest.Links
	self    process.ID
	receive handler
}

func (h *hasty) Deliver(receive handler, restarted func(p process.ID)) {
	h.receive = receive
	h.Links.Deliver(receive, restarted)
}

func (h *hasty) Send(to process.ID, m process.Message) {
	if to == h.self {
		h.receive(to, m)
		return
	}
	h.Links.Send(to, m)
}

// Greets sends packets from the constructor.
func Greets(
	net process.Net[retransmit.Packet], clock process.Clock, incarnation process.Incarnation,
) retransmittest.Links {
	for _, p := range net.All() {
		if p != net.Self() {
			net.Send(p, retransmit.Packet{From: incarnation})
		}
	}
	return Sound(net, clock, incarnation)
}

// OnlyStubborn drops plain sends.
func OnlyStubborn(_ process.ID, sound retransmittest.Links) retransmittest.Links {
	return onlyStubborn{sound}
}

type onlyStubborn struct{ retransmittest.Links }

func (onlyStubborn) Send(process.ID, process.Message) {}
