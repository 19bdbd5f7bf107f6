package sim

import (
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
)

// Why a message has no effect at its receiver: the reasons of a receive in a trace.
const (
	stale     = "stale"     // Its sender has crashed since, and was heard of again.
	duplicate = "duplicate" // The receiver has it already.
	cancelled = "cancelled" // Its sender no longer needs it: for instance, enough others have answered.
	rejected  = "rejected"  // It came too early. The sender sends it again.
)

// inbox is what a traced run knows of the messages from one process to another. It follows package
// retransmit, which does not say which messages it ignores.
type inbox struct {
	life int                 // Of the receiver.
	from process.Incarnation // The latest of the sender that this life has heard of.
	base uint64              // The lowest number that it may still send.
	got  map[numbered]int    // The life that took each message last.
}

// numbered names a message among all from one process to another.
type numbered struct {
	from process.Incarnation
	seq  uint64
}

// number is that of an s-sent message. It is 0 for all other packets, also for a probe or its echo.
func number(packet retransmit.Packet) uint64 {
	if packet.Body == nil {
		return 0
	}
	return packet.Seq
}

// ignores says why a packet has no effect in a life of the receiver, "" if its message is handed over.
func (i *inbox) ignores(packet retransmit.Packet, life int) string {
	if i.life != life {
		i.life, i.from, i.base = life, 0, 0
	}
	if packet.From < i.from {
		return stale
	}
	if packet.From > i.from {
		i.from, i.base = packet.From, 0
	}
	i.base = max(i.base, packet.Base)
	taken, known := i.got[numbered{packet.From, packet.Seq}]
	switch {
	case number(packet) == 0:
		return ""
	case known && (taken == life || packet.Seq < i.base):
		return duplicate
	case packet.Seq < i.base:
		return cancelled
	}
	return ""
}

// take has a process receive a message, and says why it had no effect, "" if it was handed over.
func (w *World) take(h *Host, e *event) (ignored string) {
	link := [2]process.ID{e.from, e.to}
	if w.inboxes[link] == nil {
		if w.inboxes == nil {
			w.inboxes = map[[2]process.ID]*inbox{}
		}
		w.inboxes[link] = &inbox{got: map[numbered]int{}}
	}
	i, actor, before := w.inboxes[link], h.actor, refusedBy(h.actor)
	ignored = i.ignores(e.packet, h.life)
	actor.Receive(e.from, e.packet)
	switch {
	case refusedBy(actor) > before:
		return rejected
	case ignored == "" && number(e.packet) > 0:
		i.got[numbered{e.packet.From, e.packet.Seq}] = i.life
	}
	return ignored
}

// refusedBy is how many messages a process has rejected so far.
func refusedBy(a Actor) uint64 {
	if p, ok := a.(*seasons.Process); ok {
		return p.Refused()
	}
	return 0
}
