package spare

import (
	"fmt"
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// UsableDecision is the name of property SA1.
const UsableDecision = "SA1 Usable decision"

// Watch checks SA1 on the messages that the parts of a variant send. It adds nothing on real hosts.
func Watch(regular seasons.Variant) seasons.Variant {
	v := regular
	v.Properties = append(slices.Clip(v.Properties), UsableDecision)
	v.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		if h.Witness != nil {
			net = watchedWrites{net, h.Witness}
		}
		return regular.Registers(h, net, c)
	}
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		if h.Witness != nil {
			parts.Net = watchedDecisions{parts.Net, h.Witness}
		}
		return regular.Broadcast(h, parts)
	}
	return v
}

type watchedWrites struct {
	retransmit.Net[register.Message]
	witness process.Witness
}

func (n watchedWrites) SSend(to process.ID, m register.Message) retransmit.Ticket {
	if w, ok := m.(register.Write); ok && to != n.Self() {
		n.witness.Note(asks{to, w.Instance, w.Round})
	}
	return n.Net.SSend(to, m)
}

type watchedDecisions struct {
	retransmit.Net[tob.Message]
	witness process.Witness
}

func (n watchedDecisions) Send(to process.ID, m tob.Message) {
	if d, ok := m.(tob.Decision); ok && len(d.Value) == 0 {
		n.witness.Note(refers{to, d.Instance, d.Round})
	}
	n.Net.Send(to, m)
}

// asks is the fact that a WRITE is s-sent.
type asks struct {
	to       process.ID
	instance register.Instance
	round    register.Round
}

// refers is the fact that a DECISION by reference is sent.
type refers asks

func (f asks) String() string   { return fmt.Sprintf("asks(%v,L%d,%v)", f.to, f.instance, f.round) }
func (f refers) String() string { return fmt.Sprintf("refers(%v,L%d,%v)", f.to, f.instance, f.round) }

func (asks) Judge() process.Judge   { return judge{} }
func (refers) Judge() process.Judge { return judge{} }

type judge map[asks]bool

func (judge) Checks(process.Fact) []string { return []string{UsableDecision} }

func (j judge) See(p process.ID, f process.Fact, fail func(property, format string, args ...any)) {
	switch f := f.(type) {
	case asks:
		j[f] = true
	case refers:
		if !j[asks(f)] {
			fail(UsableDecision, "%v sends %v the decision of L%d as a reference to round %v, but has not "+
				"sent it the value", p, f.to, f.instance, f.round)
		}
	}
}
