package hash

import (
	"bytes"
	"fmt"
	"maps"
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
)

// registers applies HS1 to HS3 to the messages for the registers below, which store a hash like any value.
type registers struct {
	register.Array
	config register.Config
	writes map[register.Instance]*write // The last one of this process in each instance that is not settled.
}

// write has the votes of one round.
type write struct {
	round   register.Round
	holders []process.ID                     // In ascending order.
	acks    map[process.ID]register.AckWrite // Those that wait for more holders.
}

// links notes the writes that the registers begin.
type links struct {
	retransmit.Net[register.Message]
	writes map[register.Instance]*write
}

func (n links) SSend(to process.ID, message register.Message) retransmit.Ticket {
	m, ok := message.(register.Write)
	if !ok {
		return n.Net.SSend(to, message)
	}
	if Is(m.Value) {
		panic(fmt.Sprintf("hash: the value %v has the form of a hash: expected any other; add a prefix",
			m.Value))
	}
	if w := n.writes[m.Instance]; w == nil || w.round != m.Round {
		n.writes[m.Instance] = &write{round: m.Round, acks: map[process.ID]register.AckWrite{}}
	}
	m.Attempt = ForValue
	return n.Net.SSend(to, m)
}

func (r registers) Receive(from process.ID, message register.Message) bool {
	switch m := message.(type) {
	case register.Write:
		message = r.keepValue(m)
	case register.AckRead:
		if Is(m.Value) { // HS3. The round goes as well, or it would hide the vote of a holder.
			m.Written, m.Value = register.Round{}, nil
			message = m
		}
	case register.AckWrite:
		r.onAck(from, m)
		return true
	case register.NackWrite:
		m.Attempt = 0 // The operation below knows of one attempt.
		message = m
	}
	return r.Array.Receive(from, message)
}

// onAck is HS1. It withholds all acknowledgements until there are enough holders.
func (r registers) onAck(from process.ID, m register.AckWrite) {
	w := r.writes[m.Instance]
	if w == nil || w.round != m.Round {
		return
	}
	if i, known := slices.BinarySearch(w.holders, from); m.Attempt == ForValue && !known {
		w.holders = slices.Insert(w.holders, i, from)
	}
	m.Attempt = 0
	w.acks[from] = m
	if meetEveryRead(r.config, m.Instance, w.holders) {
		for _, p := range slices.Sorted(maps.Keys(w.acks)) {
			r.Array.Receive(p, w.acks[p])
		}
		clear(w.acks)
	}
}

// withAllVotes wraps register.Config.Counted, which may be nil. The registers below commit with the first
// votes that onAck releases, but the write has waited for the others too.
func withAllVotes(counted func(register.Count), writes map[register.Instance]*write) func(register.Count) {
	if counted == nil {
		return nil
	}
	return func(c register.Count) {
		if w := writes[c.Instance]; w != nil && !c.Reading {
			all := slices.Concat(c.Acked, slices.Sorted(maps.Keys(w.acks)))
			slices.Sort(all)
			c.Acked = slices.Compact(all)
		}
		counted(c)
	}
}

// keepValue is HS2. It replaces a hash by its value, if the copy holds that.
func (r registers) keepValue(m register.Write) register.Write {
	lowest := register.Round{Incarnation: 1}
	if v, ok := r.Written(m.Instance, lowest); ok && Is(m.Value) && bytes.Equal(Of(v), m.Value) {
		m.Value = v
	}
	return m
}

// Written never returns a hash.
func (r registers) Written(l register.Instance, k register.Round) (register.Value, bool) {
	if v, ok := r.Array.Written(l, k); !Is(v) {
		return v, ok
	}
	return nil, false
}

func (r registers) Settle(next register.Instance) {
	r.Array.Settle(next)
	r.drop(next)
}

func (r registers) Forget(below register.Instance) {
	r.Array.Forget(below)
	r.drop(below)
}

func (r registers) drop(below register.Instance) {
	maps.DeleteFunc(r.writes, func(l register.Instance, _ *write) bool { return l < below })
}
