package retransmit

import "paxon/process"

// How a message is sent only once over a full link. Silence does not show that a message is lost: it may wait
// in a queue for seconds. On a link that keeps the order of packets, a probe finds out:
//
//	p → q   WRITE, number 7   4 MiB, which take a second
//	p → q   probe 1           in place of a repetition
//	q → p   echo 1, Ack=7     q has got all that was sent before the probe
//
// Only a message that the echo does not acknowledge is sent again. A lost probe or echo is made up for at the
// next tick. On a link that reorders, a probe may overtake a message, which is then sent once too often.
//
// Both packets have no Body. The Seq of probe n is 2n, and that of its echo 2n+1.

// Pipe is the link to a process that keeps the order of packets, and answers probes.
type Pipe peer

// probing is the state of a Pipe.
type probing struct {
	sent, echoed uint64 // The numbers of the last probe, and of the last one that was answered.
	due          int    // So many messages may be sent again at the next echo.
	asked        uint64 // The echo of this probe ends that.
	repeated     uint64 // The Mark of the last messages that were sent again.
	holds        func(m process.Message) bool
}

// Piped reports that Order makes pipes, on which a probe precedes each repetition.
func (*Links) Piped() bool { return true }

// Order names the processes whose links are pipes. Without a call, or with nil, there are none.
func (r *Links) Order(ordered func(p process.ID) bool) { r.ordered = ordered }

// Pipe is the link to another process, or nil if that is no pipe.
func (r *Links) Pipe(to process.ID) *Pipe {
	if r.ordered == nil || to == r.net.Self() || !r.ordered(to) {
		return nil
	}
	return (*Pipe)(r.peer(to))
}

// Mark stands for all packets that were sent so far. It is above 0.
func (p *Pipe) Mark() uint64 { return p.probing.sent + 1 }

// Passed reports whether each packet of a Mark is known to have arrived, or to be lost. If not, it sends a
// probe, so that a later call may know.
func (p *Pipe) Passed(mark uint64) bool {
	if p.probing.echoed < mark {
		p.probe()
	}
	return p.probing.echoed >= mark
}

// Hold keeps those s-sent messages off the link for which a function is true. RT3 does not hold for them
// before Release.
func (p *Pipe) Hold(which func(m process.Message) bool) { p.probing.holds = which }

// Release ends Hold. It sends the held messages that still wait, and repeats those that were rejected or
// lost. That is done when the returned Mark has passed. The Mark is 0 if they must wait for a tick.
func (p *Pipe) Release() (repeated uint64) {
	p.probing.holds = nil
	if (*peer)(p).drained() {
		repeated = p.Mark()
		(*peer)(p).repeat(p.links.config.Window)
	}
	for i := range p.queue {
		if e := &p.queue[i]; e.body != nil && e.held {
			(*peer)(p).transmit(e)
		}
	}
	return repeated
}

func (p *Pipe) probe() {
	p.probing.sent++
	(*peer)(p).send(2*p.probing.sent, nil)
}

// transmit sends a message that waits, unless it is held.
func (p *peer) transmit(e *entry) {
	if e.held = p.probing.holds != nil && p.probing.holds(e.body); !e.held {
		e.probes = p.probing.sent
		p.send(e.seq, e.body)
	}
}

// repeat sends the oldest messages again, up to a number of them. A pipe is probed first.
func (p *peer) repeat(most int) {
	if p.live == 0 {
		return
	}
	pipe := p.links.Pipe(p.id)
	if pipe == nil {
		p.resend(most, p.probing.sent+1)
		return
	}
	p.probing.due, p.probing.asked = max(p.probing.due, most), pipe.Mark()
	pipe.probe()
}

// drained reports whether the last repetitions have left the link. The next ones wait for a later tick.
// Otherwise rejected messages could keep the queue full, and shut out the packet that ends the rejection.
func (p *peer) drained() bool {
	pipe := p.links.Pipe(p.id)
	return pipe == nil || pipe.Passed(p.probing.repeated)
}

// receiveProbe takes a probe or an echo. An echo counts only if it answers a probe of this incarnation.
func (p *peer) receiveProbe(packet Packet) {
	s := &p.probing
	switch n := packet.Seq / 2; {
	case packet.Seq%2 == 0:
		p.send(packet.Seq+1, nil)
	case packet.To == p.links.incarnation && s.echoed < n && n <= s.sent:
		s.echoed = n
		count := p.resend(s.due, n)
		if count > 0 {
			s.repeated = (*Pipe)(p).Mark()
			(*Pipe)(p).probe() // So the next loss finds the pipe drained.
		}
		if s.due -= count; n >= s.asked {
			s.due = 0
		}
	}
}
