package caspaxos

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"paxon/process"
	"paxon/register"
)

// Format is the version of the encoding of a State and of a Configuration in a register.
const Format = 1

// State is what the register of a key holds.
type State struct {
	// Version grows with every change of the key, also when it is deleted and set again. It is 0 if nothing
	// was ever written, or if the key was deleted and collected.
	Version uint64
	// Exists is true for a value, and false for a tombstone (§3.1) and for ∅.
	Exists bool
	// Value is the value, if the key exists. It must not be modified, unless node.Registers has copied it.
	Value []byte
	// marks has one mark for each process that has changed the key: see attempt.
	marks []mark
}

// mark is the turn of the last accept of a process whose changes are in a state. One mark for each process
// is enough, because a process has one accept of a key in flight at a time.
type mark struct {
	by   process.ID
	turn process.Incarnation
}

// Deleted reports whether the state is the tombstone of a deletion. Other tombstones only replace ∅, as
// before the collection of a promise. No change has made those, so they have no marks.
func (s State) Deleted() bool { return !s.Exists && len(s.marks) > 0 }

// Mark is the turn of the last accept of p whose changes are in the state, 0 if there is none. A turn is the
// Incarnation of that accept's round.
func (s State) Mark(p process.ID) process.Incarnation {
	for _, m := range s.marks {
		if m.by == p {
			return m.turn
		}
	}
	return 0
}

// withMark is the marks of the state, with a new one for its process.
func (s State) withMark(m mark) []mark {
	marks := slices.Clone(s.marks)
	if i := slices.IndexFunc(marks, func(o mark) bool { return o.by == m.by }); i >= 0 {
		marks[i] = m
		return marks
	}
	return append(marks, m)
}

// String shows the state in traces.
func (s State) String() string {
	switch {
	case s.Version == 0:
		return "∅"
	case !s.Exists:
		return fmt.Sprintf("tombstone@%d", s.Version)
	}
	return fmt.Sprintf("%v@%d", register.Value(s.Value), s.Version)
}

// The flags of an encoded state.
const (
	flagTombstone = 1
	flagExists    = 2
)

// Encode encodes the state for a register: a flag, the version, the marks, and the value. ∅ is ⊥, no bytes
// at all.
func (s State) Encode() register.Value {
	if s.Version == 0 {
		return nil
	}
	b := make([]byte, 0, headerMost)
	flags := byte(flagTombstone)
	if s.Exists {
		flags = flagExists
	}
	b = append(b, flags)
	b = binary.AppendUvarint(b, s.Version)
	b = binary.AppendUvarint(b, uint64(len(s.marks)))
	for _, m := range s.marks {
		b = binary.AppendUvarint(b, uint64(m.by))
		b = binary.AppendUvarint(b, uint64(m.turn))
	}
	return slices.Concat(b, s.Value) // Without spare capacity, because it is kept for long.
}

// headerMost is how many bytes before the value need no allocation.
const headerMost = 64

var errState = errors.New("caspaxos: not an encoded state: expected a flag, a version, marks and a value")

// Decode reads what Encode wrote. The value shares its memory.
func Decode(v register.Value) (State, error) {
	if len(v) == 0 {
		return State{}, nil
	}
	var s State
	switch v[0] {
	case flagTombstone:
	case flagExists:
		s.Exists = true
	default:
		return State{}, errState
	}
	r := reader{rest: v[1:]}
	s.Version = r.uint()
	for range r.count() {
		by, turn := r.uint(), r.uint()
		if by == 0 || by > 1<<32-1 || turn == 0 {
			return State{}, errState
		}
		s.marks = append(s.marks, mark{process.ID(by), process.Incarnation(turn)})
	}
	if r.bad || s.Version == 0 {
		return State{}, errState
	}
	switch {
	case s.Exists:
		s.Value = r.rest
	case len(r.rest) > 0:
		return State{}, errState
	}
	return s, nil
}
