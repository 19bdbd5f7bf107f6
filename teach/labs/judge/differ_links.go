package judge

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"paxon/internal/prose"
	"paxon/retransmit/retransmittest"
	"paxon/sim"
	"paxon/sim/tell"
)

// differInLinks compares the fate of each message in two runs. Intervals and the number of attempts are free.
func differInLinks(yours, sound *played) *difference {
	sends := slices.DeleteFunc(slices.Clone(yours.Done()), func(i sim.Intervention) bool {
		return i.Message != "send"
	})
	for n, call := range sends {
		name := fmt.Sprint("m", n+1)
		if d := fateOf(yours, name, call).differ(fateOf(sound, name, call)); d != nil {
			return d
		}
	}
	return nil
}

// fate is the lines of a trace of retransmittest.Rig that concern one message.
type fate struct {
	run                                      *played
	name                                     string
	call                                     sim.Intervention
	sent, lost, arrived, delivered, rejected []line
}

func fateOf(p *played, name string, call sim.Intervention) fate {
	carries := func(l line) bool { return strings.HasPrefix(l.Text, "DATA("+name+" ") }
	return fate{
		p, name, call, p.where("send", carries), p.where("lost", carries), p.where("receive", carries),
		p.where("deliver", func(l line) bool { return l.Text == strconv.Quote(name) }),
		p.where("hand", func(l line) bool { return strings.HasSuffix(l.Text, " rejects "+name) }),
	}
}

// broke says whether a property has fallen for this message.
func (f fate) broke(property string) bool {
	return slices.ContainsFunc(f.run.Fallen(), func(p sim.Property) bool {
		return p.Property == property && strings.Contains(p.Detail, f.name+" ")
	})
}

// acks lists the acknowledgements of the message that were sent, or received, from an event on.
func (f fate) acks(kind string, since int) []line {
	_, number, _ := strings.Cut(f.sent[0].Text, "#")
	return f.run.where(kind, func(l line) bool {
		return l.number >= since && l.From == f.call.To && tell.Name(l.Text) == "ack" &&
			strings.HasSuffix(l.Text, "#"+number)
	})
}

func (f fate) differ(sound fate) *difference {
	p, q := f.call.Process, f.call.To
	switch {
	case f.isRepeated():
		return f.confused()
	case f.broke(retransmittest.Duplication):
		return differs(f.run.Events(),
			fmt.Sprintf("%v delivers %s a second time. A sound part drops the duplicate.",
				q, f.name), fmt.Sprintf("How can %v tell a repeated packet from a new message?", q),
			"All packets of one message have the same number.", "The receiver needs a memory, too.")
	case f.broke(retransmittest.Cancel):
		return differs(f.run.Events(),
			fmt.Sprintf("%v keeps %s after Cancel. A sound part forgets it.", p, f.name),
			"What does your timer know about the time since it was set?",
			"A timer fires unless it is cancelled.")
	case f.broke(retransmittest.Delivery), !f.run.Healed() && len(f.run.Done()) == 1 &&
		len(f.delivered) < len(sound.delivered):
		return f.undelivered(sound)
	case len(f.sent) == 0 || len(f.delivered) == 0:
		return nil
	}
	acked := f.acks("receive", f.sent[0].number)
	if len(acked) > 0 && (f.broke(retransmittest.Bounded) || f.sent[len(f.sent)-1].number > acked[0].number) {
		return differs(acked[0].number,
			fmt.Sprintf("%v receives the acknowledgement of %s, but keeps the message. "+
				"A sound part stops sending it.", p, f.name), "When may a sender forget a message?",
			"Follow the number from OnAck to Waits, and to the next attempt.")
	}
	if f.broke(retransmittest.Bounded) {
		return f.unacknowledged()
	}
	return nil
}

// isRepeated says whether a call "repeat" has sent the content of the message again.
func (f fate) isRepeated() bool {
	sends, isLast := 0, false
	for _, i := range f.run.Done() {
		onLink := i.Process == f.call.Process && i.To == f.call.To
		if i.Message == "send" {
			sends++
		}
		switch {
		case onLink && i.Message == "send":
			isLast = f.name == fmt.Sprint("m", sends)
		case onLink && i.Message == "repeat" && isLast:
			return true
		}
	}
	return false
}

// confused explains the failure of a message that has the content of another.
func (f fate) confused() *difference {
	var mistake string
	switch {
	case f.broke(retransmittest.Delivery):
		mistake = fmt.Sprintf("%v never delivers one of them", f.call.To)
	case f.broke(retransmittest.Duplication):
		mistake = fmt.Sprintf("%v delivers one of them twice", f.call.To)
	case f.broke(retransmittest.Bounded), f.broke(retransmittest.Cancel):
		mistake = "keeps one of them too long"
	default:
		return nil
	}
	event := f.run.Events()
	switch {
	case len(f.arrived) > 0: // The first arrival that was not delivered, or else the last one.
		event = f.arrived[min(len(f.delivered), len(f.arrived)-1)].number
	case len(f.sent) > 0:
		event = f.sent[len(f.sent)-1].number
	}
	return differs(event,
		fmt.Sprintf("%v sends several messages with the content %s, and %s. A sound part tells them apart.",
			f.call.Process, f.name, mistake),
		"What tells a duplicate from a new message with the same content?",
		"Each call of SSend is a message of its own.",
		"Only the number names a message, and only within one incarnation of its sender.")
}

func (f fate) unacknowledged() *difference {
	for n, l := range f.arrived {
		other := f.run.where("send", func(o line) bool {
			return o.number == l.number && tell.Name(o.Text) == "ack"
		})
		switch {
		case len(f.acks("send", l.number)) > 0:
		case len(other) > 0:
			return differs(l.number, fmt.Sprintf("%v answers %s with %s. A sound part repeats the number.",
				l.To, l.Text, other[0].Text),
				fmt.Sprintf("How does %v know which message has arrived?", l.From),
				"An acknowledgement has the number of its message.")
		default:
			return differs(l.number, fmt.Sprintf("%v does not acknowledge %s. A sound part does.",
				l.To, []string{f.name, "the duplicate of " + f.name}[min(n, 1)]),
				fmt.Sprintf("Why does %v send the message again, and what would stop it?", l.From),
				"An acknowledgement can be lost, too.",
				"Delivery and acknowledgement have different conditions.")
		}
	}
	return f.abandoned(f.arrived[len(f.arrived)-1])
}

func (f fate) undelivered(sound fate) *difference {
	p, q := f.call.Process, f.call.To
	switch {
	case len(f.sent) == 0 && len(sound.sent) > 0:
		return differs(f.run.near(sound.run, sound.sent[0].number),
			fmt.Sprintf("%v never sends %s. A sound part sends it at once.", p, f.name),
			"Which of your lines puts a packet on the wire?", "SSend makes the first attempt.")
	case len(f.rejected) > 0 && len(f.acks("send", f.rejected[0].number)) > 0:
		return differs(f.acks("send", f.rejected[0].number)[0].number,
			fmt.Sprintf("%v acknowledges %s, although it was rejected. A sound part offers it again.", q,
				f.name),
			"What does an acknowledgement allow the sender to do?", "Deliver has a result.",
			"A rejected message must leave no trace at the receiver.")
	case len(f.arrived) > len(f.rejected):
		l, after := f.arrived[len(f.rejected)], ""
		if f.run.World().Host(p).Incarnation() > 1 {
			after = " after the recovery of " + p.String()
		}
		return differs(l.number,
			fmt.Sprintf("%v drops the new message %s%s. A sound part delivers it.", q, f.name, after),
			fmt.Sprintf("What does %v conclude from the number of this packet?", q),
			"Packets may arrive in any order.", "Each incarnation numbers its messages from 1.")
	case len(f.lost)+len(f.rejected) > 0:
		return f.abandoned(slices.MaxFunc(slices.Concat(f.lost, f.rejected), func(a, b line) int {
			return a.number - b.number
		}))
	}
	return nil
}

func (f fate) abandoned(last line) *difference {
	return differs(last.number, fmt.Sprintf("%v gives up %s after %s, without an acknowledgement. "+
		"A sound part sends it again.", f.call.Process, f.name, prose.Counted(len(f.sent), "attempt")),
		"How many packets may a link lose?", "A timer fires only once.",
		"Only Cancel or its own acknowledgement ends the sending of a message.")
}
