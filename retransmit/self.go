package retransmit

import (
	"slices"

	"paxon/process"
)

// stubborn is the Packet.Base of a message that a process s-sends to itself. Such a message has no number.
const stubborn = 1

// ssendToSelf is lines 10–11 of Fig. 11. The message cannot be lost, so it is kept only if it is rejected.
func (r *Links) ssendToSelf(m process.Message) {
	r.net.Send(r.net.Self(), Packet{From: r.incarnation, To: r.incarnation, Base: stubborn, Body: m})
}

// receiveFromSelf keeps an s-sent message that its part rejects. The sender cannot cancel such a message, so
// the oldest one gives way once Config.Window are kept.
func (r *Links) receiveFromSelf(packet Packet) {
	if r.receive(r.net.Self(), packet.Body) || packet.Base != stubborn {
		return
	}
	if len(r.rejected) == 0 {
		r.clock.After(r.config.Interval, r.repeatToSelf)
	}
	r.rejected = append(r.rejected, packet.Body)
	if len(r.rejected) > r.config.Window {
		r.rejected = slices.Delete(r.rejected, 0, 1)
	}
}

func (r *Links) repeatToSelf() {
	rejected := r.rejected
	r.rejected = nil
	for _, m := range rejected {
		r.ssendToSelf(m)
	}
}
