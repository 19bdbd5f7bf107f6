package seasons

import (
	"fmt"
	"slices"

	"paxon/process"
	"paxon/retransmit"
	"paxon/tob"
)

// Owned is the parts of Variant.Own in one incarnation of a process.
type Owned struct {
	parts   []receiver
	turners process.Derived[[]Turner] // Some of the parts.
}

// BuildOwn makes the parts of Variant.Own, for hosts that build the other parts themselves. Host h is the
// result of Needs, which the other constructors must get as well.
func (v Variant) BuildOwn(h Host, net retransmit.Net[process.Message]) *Owned {
	all := &Owned{}
	first := ownSpace
	for _, o := range v.Own {
		offer, spaces := h, len(o.records())
		if h.Store != nil {
			offer.Store = ownStore{h.Store, o.name(), first, spaces}
		}
		first += process.Space(spaces)
		part := o.build(offer, net)
		all.parts = append(all.parts, part)
		if t, turns := part.turner(); turns {
			all.turners.Value = append(all.turners.Value, t)
		}
	}
	return all
}

// Waiting is how many s-sent messages of the parts of Variant.Own may wait for one process.
func (v Variant) Waiting(l tob.Limits) int {
	n := 0
	for _, o := range v.Own {
		n += o.waiting(l)
	}
	return n
}

// Receive hands a message to its part.
func (o *Owned) Receive(from process.ID, m process.Message) (accepted bool) {
	for _, part := range o.parts {
		if own, accepted := part.receive(from, m); own {
			return accepted
		}
	}
	panic(fmt.Sprintf("seasons: a message of type %T, which no part of the composition knows", m))
}

// Turn calls each part that is a Turner.
func (o *Owned) Turn() {
	for _, t := range o.turners.Value {
		t.Turn()
	}
}

// Restarted tells all parts that another process runs as a new incarnation.
func (o *Owned) Restarted(p process.ID) {
	for _, part := range o.parts {
		part.Restarted(p)
	}
}

// MessageError reports that two parts of a composition take messages of the same type.
type MessageError struct {
	First, Second string
	Message       process.Message
}

func (e *MessageError) Error() string {
	return fmt.Sprintf("%s and %s both take messages of type %T: expected types of its own for each: "+
		"a struct, or an interface with a method that no other message has", e.First, e.Second, e.Message)
}

// checkOwn finds parts without a constructor, and messages that two parts would take.
func (v Variant) checkOwn() error {
	for i, o := range v.Own {
		for _, m := range Messages() {
			if o.takes(m) {
				return &MessageError{"the parts that every variant has", o.name(), m}
			}
		}
		for _, other := range v.Own[:i] {
			for _, m := range slices.Concat(other.messages(), o.messages()) {
				if other.takes(m) && o.takes(m) {
					return &MessageError{other.name(), o.name(), m}
				}
			}
		}
	}
	for _, o := range v.Own {
		if o.lacks() {
			return fmt.Errorf("the part %s has no OwnPart.New: expected a function that makes it", o.name())
		}
	}
	return nil
}

// Messages lists all types of message of the variant, for codecs. Those that every variant has come first.
func (v Variant) Messages() []process.Message {
	all := Messages()
	for _, o := range v.Own {
		all = append(all, o.messages()...)
	}
	return all
}

// Records lists all types of record of the variant, for codecs. Those that every variant has come first.
func (v Variant) Records() []process.Record {
	all := Records()
	for _, o := range v.Own {
		all = append(all, o.records()...)
	}
	return all
}
