package sim

import (
	"reflect"
	"slices"
	"strings"

	"paxon/retransmit"
)

// OwnNames makes a schedule know each message by the first word of its own text. Without it, all messages of
// one Go type have the name of the first one that the run sends, as in the schedules of earlier releases.
// That matters only if a type has several names, as when one struct is both an ack and a refusal.
// Record and Session add the switch where it matters.
const OwnNames Switch = "names"

// messageNames gives the messages of one run their names.
type messageNames struct {
	first map[any]string // The name of the first message of each reflect.Type.
	own   bool           // See OwnNames.
	// free reports whether no intervention that is still to come names a message. It is nil, or is asked
	// once, when a type shows its second name. If it says yes, the run goes on with own names.
	free   func() bool
	varied bool // A message has got another name than the first of its type.
}

// of is the name by which the schedule of the run knows a message.
func (n *messageNames) of(packet retransmit.Packet) string {
	if m, is := packet.Body.(namedMessage); is {
		return m.MessageName()
	}
	t := reflect.TypeOf(packet.Body)
	first, known := n.first[t]
	if known && !n.own && n.free == nil {
		return first
	}
	name := ownName(packet)
	if !known {
		if n.first == nil {
			n.first = map[any]string{}
		}
		n.first[t] = name
		return name
	}
	if name == first {
		return name
	}
	if !n.own {
		n.own, n.free = n.free(), nil
	}
	if !n.own {
		return first
	}
	n.varied = true
	return name
}

// namedMessage is a type that stands for many messages, and says their names itself.
type namedMessage interface{ MessageName() string }

// ownName is the text of a message before its parentheses.
func ownName(packet retransmit.Packet) string {
	if m, is := packet.Body.(namedMessage); is {
		return m.MessageName()
	}
	name, _, fields := strings.Cut(printed(packet.Body), "(")
	if !fields && packet.Body != nil { // Messages of one type may differ in all of their text.
		return reflect.TypeOf(packet.Body).Name()
	}
	return name
}

// declare gives the schedule of the run the switch OwnNames, if it would play differently without it.
func (n *messageNames) declare(s Schedule) Schedule {
	if n.varied && !s.ownNames() && slices.ContainsFunc(s.Interventions, Intervention.namesMessage) {
		s.Switches = slices.Concat(s.Switches, []Switch{OwnNames})
	}
	return s
}

func (s Schedule) ownNames() bool { return slices.Contains(s.Switches, OwnNames) }

// namesMessage reports whether the intervention may know a message by its name.
func (i Intervention) namesMessage() bool { return i.aimed() || i.Act == ActDelay }

// namesNoMore reports whether no intervention that is still to come names a message.
func (s *Session) namesNoMore() bool {
	for n, i := range s.schedule.Interventions {
		if i.namesMessage() && !s.player.effective[n] && !s.dropped[n] {
			return false
		}
	}
	return !slices.ContainsFunc(s.plans, Intervention.namesMessage)
}
