package retransmit

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"paxon/process"
)

// peer is what is kept about one other process. These are the messages that it must still get (xmitmsg
// in Fig. 11), and the numbers of the messages that have come from it.
type peer struct {
	id    process.ID
	links *Links

	// Messages to the peer, in ascending order of their numbers. Cancelled ones stay until they are the
	// majority.
	queue  []entry
	memory process.Derived[[]entry] // The whole slice that queue is the end of.
	live   int                      // How many messages in queue are not cancelled.
	next   uint64                   // The number of the next message, 1 at first.

	pace     time.Duration // The time from the last tick of the timer to the next, 0 while it does not run.
	lastBase uint64        // What base was at the last tick.

	// Messages from the peer. All numbers up to cumulative have come, or were cancelled. Beyond are the
	// higher numbers that have come, in ascending order.
	incarnation process.Incarnation
	cumulative  uint64
	beyond      []uint64
	ackDue      bool // A message has come that no packet has acknowledged yet.
	ackTimer    bool // The timer for an acknowledgement runs.

	probing probing // See pipe.go.

	onTick, onAckDelay func() // The methods tick and sendAck, made function values once.
}

func newPeer(links *Links, id process.ID) *peer {
	p := &peer{id: id, links: links, next: 1}
	p.onTick, p.onAckDelay = p.tick, p.sendAck
	return p
}

type entry struct {
	seq    uint64
	body   process.Message // Nil if it was cancelled.
	probes uint64          // So many probes have preceded its last copy.
	held   bool            // Pipe.Hold has kept its last copy back.
}

// send sends a packet with a message, or with nil. It also acknowledges what has come.
func (p *peer) send(seq uint64, m process.Message) {
	p.ackDue = false
	p.links.net.Send(p.id, Packet{
		From: p.links.incarnation, To: p.incarnation,
		Seq: seq, Base: p.base(), Ack: p.cumulative, Body: m,
	})
}

// base is the lowest number that may be sent again. The first entry of queue is never a cancelled one
// (trim).
func (p *peer) base() uint64 {
	if len(p.queue) > 0 {
		return p.queue[0].seq
	}
	return p.next
}

// keep gives a message a number, keeps it (Fig. 11, lines 5–6) and sends it (line 9).
func (p *peer) keep(m process.Message) Ticket {
	seq := p.next
	p.next++
	p.queue = process.Push(p.queue, &p.memory, entry{seq: seq, body: m})
	p.live++
	p.transmit(&p.queue[len(p.queue)-1])
	if p.pace == 0 {
		p.startTimer()
	}
	return Ticket{p.id, seq}
}

// overflow describes a message that does not fit into the window.
func (p *peer) overflow(m process.Message) string {
	return fmt.Sprintf("retransmit: one more %T for %v, where %d messages wait (the oldest: %T): "+
		"expected at most %d, retransmit.Config.Window: cancel messages that are no longer needed, or send "+
		"them from a seasons.OwnPart, whose Waiting widens the window; the window follows from tob.Limits "+
		"(seasons.RetransmitWindow), and the simulator draws a Limits.Window of only 1 to 4",
		m, p.id, p.live, p.oldest(), p.links.config.Window)
}

// oldest is the first message that waits, nil if none does.
func (p *peer) oldest() process.Message {
	if len(p.queue) == 0 {
		return nil
	}
	return p.queue[0].body
}

// find is the index in queue of the message with a number.
func (p *peer) find(seq uint64) (i int, found bool) {
	return slices.BinarySearchFunc(p.queue, seq, func(e entry, seq uint64) int {
		return cmp.Compare(e.seq, seq)
	})
}

// cancel drops a message, if it still waits.
func (p *peer) cancel(seq uint64) {
	i, found := p.find(seq)
	if !found || p.queue[i].body == nil {
		return
	}
	p.queue[i].body = nil
	p.live--
	p.trim()
}

// removeUpTo removes the messages up to a number, which the peer has acknowledged (Fig. 11, lines 13–15).
func (p *peer) removeUpTo(number uint64) {
	n := 0
	for n < len(p.queue) && p.queue[n].seq <= number {
		if p.queue[n].body != nil {
			p.live--
		}
		n++
	}
	clear(p.queue[:n])
	p.trim()
}

// trim removes cancelled entries from the front of the queue, and all of them once they are the
// majority. So the queue has at most twice as many entries as messages wait.
func (p *peer) trim() {
	for len(p.queue) > 0 && p.queue[0].body == nil {
		p.queue = p.queue[1:]
	}
	if len(p.queue) > 2*p.live {
		p.queue = slices.DeleteFunc(p.queue, func(e entry) bool { return e.body == nil })
	}
}

// startTimer begins the task retransmit (Fig. 11, line 18) for this peer. The task ends when no message
// waits.
func (p *peer) startTimer() {
	p.pace, p.lastBase = p.links.config.Interval, 0
	p.links.clock.After(p.pace, p.onTick)
}

// tick sends messages again if the peer has acknowledged none since the last tick.
func (p *peer) tick() {
	if p.live == 0 {
		p.pace = 0
		return
	}
	if base := p.base(); base == p.lastBase {
		if p.drained() {
			p.repeat(p.links.config.Burst)
		}
		p.pace = min(2*p.pace, p.links.config.MaxInterval)
	} else {
		p.lastBase, p.pace = base, p.links.config.Interval
	}
	p.links.clock.After(p.pace, p.onTick)
}

// resend sends the oldest messages again that have preceded a probe, up to a number of them. It returns how
// many have left.
func (p *peer) resend(most int, probe uint64) (count int) {
	for i := 0; i < len(p.queue) && count < most; i++ {
		if e := &p.queue[i]; e.body != nil && e.probes < probe {
			if p.transmit(e); !e.held {
				count++
			}
		}
	}
	return count
}

// receive takes a packet (Fig. 11, lines 12–17).
func (p *peer) receive(packet Packet) {
	if packet.From < p.incarnation {
		return // The peer has crashed since.
	}
	if packet.From > p.incarnation {
		p.newIncarnation(packet.From)
	}
	if packet.To == p.links.incarnation {
		p.removeUpTo(packet.Ack)
	}
	if packet.Base > 0 && packet.Base-1 > p.cumulative {
		p.advance(packet.Base - 1)
	}
	switch {
	case packet.Body == nil && packet.Seq != 0:
		p.receiveProbe(packet)
	case packet.Body == nil:
	case packet.Seq == 0:
		p.links.receive(p.id, packet.Body)
	case p.received(packet.Seq):
		p.acknowledgeSoon() // The acknowledgement was lost.
	case packet.Seq-p.cumulative > uint64(p.links.config.Window):
		// The peer may not have so many waiting. The message comes again, once the gap before it is filled.
	case p.links.receive(p.id, packet.Body):
		p.markReceived(packet.Seq)
		p.acknowledgeSoon()
	}
}

// newIncarnation notes that the peer runs as a new incarnation. That one numbers its messages from 1,
// and has forgotten what the earlier ones received. The handler restarted is called also if the peer
// crashed before this process first heard of it.
func (p *peer) newIncarnation(incarnation process.Incarnation) {
	known := p.incarnation != 0
	p.incarnation = incarnation
	p.cumulative, p.beyond = 0, nil
	if known {
		p.repeat(p.links.config.Window)
	}
	if incarnation > 1 {
		p.links.restarted(p.id)
	}
}

// received reports whether the message with a number has come.
func (p *peer) received(seq uint64) bool {
	if seq <= p.cumulative {
		return true
	}
	_, found := slices.BinarySearch(p.beyond, seq)
	return found
}

// markReceived notes that the message with a number has come.
func (p *peer) markReceived(seq uint64) {
	if seq == p.cumulative+1 {
		p.advance(seq)
		return
	}
	i, _ := slices.BinarySearch(p.beyond, seq)
	p.beyond = slices.Insert(p.beyond, i, seq)
}

// advance moves cumulative up to a number, and on over the numbers that follow it without a gap.
func (p *peer) advance(to uint64) {
	p.cumulative = to
	n := 0
	for n < len(p.beyond) && p.beyond[n] <= p.cumulative+1 {
		p.cumulative = max(p.cumulative, p.beyond[n])
		n++
	}
	p.beyond = p.beyond[n:]
}

// acknowledgeSoon makes the next packet to the peer acknowledge what has come, or one of its own after
// AckDelay.
func (p *peer) acknowledgeSoon() {
	p.ackDue = true
	if p.ackTimer {
		return
	}
	p.ackTimer = true
	p.links.clock.After(p.links.config.AckDelay, p.onAckDelay)
}

// sendAck sends an acknowledgement, if no other packet has carried it meanwhile.
func (p *peer) sendAck() {
	p.ackTimer = false
	if p.ackDue {
		p.send(0, nil)
	}
}
