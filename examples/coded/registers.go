package coded

import (
	"maps"
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
)

// read has the shares that the last read of this process in an instance has collected.
type read struct {
	round  register.Round
	shares []reported // At most one of each copy.
}

// reported is a share, with the round that wrote it.
type reported struct {
	share
	written register.Round
}

// coding is what the registers of a process share with their links.
type coding struct {
	needed  int
	members func(l register.Instance) []process.ID
	reads   map[register.Instance]*read // Of the instances that are not settled.
}

// x is the position of a copy among the members, from 1 on. An id may not fit a byte.
func (c coding) x(l register.Instance, p process.ID) byte {
	return byte(slices.Index(c.members(l), p) + 1)
}

// links carry the messages of the regular registers, which know nothing of shares.
type links struct {
	retransmit.Net[register.Message]
	coding
}

func (n links) Send(to process.ID, m register.Message) { n.Net.Send(to, n.leaving(to, m)) }

func (n links) SSend(to process.ID, m register.Message) retransmit.Ticket {
	return n.Net.SSend(to, n.leaving(to, m))
}

// leaving is RS2. It also notes each read that begins.
func (n links) leaving(to process.ID, message register.Message) register.Message {
	switch m := message.(type) {
	case register.Write:
		m.Value = split(m.Value, n.needed, n.x(m.Instance, to)).bytes()
		return m
	case register.Read:
		if r := n.reads[m.Instance]; r == nil || r.round != m.Round {
			n.reads[m.Instance] = &read{round: m.Round}
		}
	}
	return message
}

// registers wrap the regular ones, whose copies store a share like any value.
type registers struct {
	register.Array
	coding
}

// Receive is RS3. An ackREAD goes on with the value of its share, or with ⊥ while that value lacks shares.
// The regular read then takes the value of the highest round, as always.
func (r registers) Receive(from process.ID, message register.Message) bool {
	m, is := message.(register.AckRead)
	if !is {
		return r.Array.Receive(from, message)
	}
	reading := r.reads[m.Instance]
	if reading == nil || reading.round != m.Round {
		return true // The answer is to an earlier read.
	}
	if !m.Written.IsZero() {
		s, intact := parseShare(m.Value, r.needed, r.x(m.Instance, from))
		if !intact {
			return true // The answer must not count as ⊥: the copy may have had a share of the decision.
		}
		m.Written, m.Value = reading.add(s, m.Written, r.needed)
	}
	return r.Array.Receive(from, m)
}

// add collects a share that a round has written. With enough shares of that value, it returns their highest
// round and the value. A share that comes again replaces itself: the regular read may not have counted it.
func (r *read) add(s share, written register.Round, needed int) (register.Round, register.Value) {
	r.shares = slices.DeleteFunc(r.shares, func(other reported) bool { return other.x == s.x })
	r.shares = append(r.shares, reported{s, written})
	var same []share
	var highest register.Round
	for _, other := range r.shares {
		if other.of == s.of {
			same, highest = append(same, other.share), highest.Max(other.written)
		}
	}
	if len(same) < needed {
		return register.Round{}, nil
	}
	return highest, join(same[:needed])
}

// Written finds no value: the copy has only a share.
func (registers) Written(register.Instance, register.Round) (register.Value, bool) { return nil, false }

func (r registers) Settle(next register.Instance) {
	r.Array.Settle(next)
	r.drop(next)
}

func (r registers) Forget(below register.Instance) {
	r.Array.Forget(below)
	r.drop(below)
}

func (r registers) drop(below register.Instance) {
	maps.DeleteFunc(r.reads, func(l register.Instance, _ *read) bool { return l < below })
}
