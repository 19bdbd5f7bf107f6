package journals

import (
	"fmt"

	"github.com/zeebo/xxh3"

	"paxon/process"
	"paxon/tob"
)

// Entry is a command in a journal. No two commands share a value.
type Entry struct {
	At    tob.Position
	Value string
	// These are the fields of its machine.Command. The time is in microseconds since 1970.
	Time    int64
	Version uint32
	Term    uint64
}

// Job is one job of Replica.Lead. The zero Job stands for none.
type Job struct {
	Term  uint64
	Began int64 // In nanoseconds since 1970. It tells two jobs with one term apart.
	Saw   int   // The length of the journal at its beginning.
	// Leader says that the term comes from AsLeader, for one request. Began is then 0.
	Leader bool
}

// State stands for a journal. The zero State is the empty one.
type State struct {
	Length int
	Sum    uint64
}

// Append returns the state with one more entry.
func (s State) Append(e Entry) State {
	return State{s.Length + 1, xxh3.HashStringSeed(fmt.Sprint(e), s.Sum)}
}

func (s State) String() string { return fmt.Sprintf("%d entries with the sum %016x", s.Length, s.Sum) }

// Kind is the method of the replica that was called.
type Kind string

// The kinds. Several calls of Do with one value are retries in a session.
const (
	Do   Kind = "do"
	Read Kind = "read"
	View Kind = "view"
)

// Outcome is how a call has ended.
type Outcome string

// The outcomes.
const (
	Done     Outcome = "done"
	Gone     Outcome = "result gone" // The command took effect.
	NoEffect Outcome = "no effect"   // Another call with the same value may have one.
	Unknown  Outcome = "unknown"
)

// Answer is the answer of a replica. State, At and Restored count only if the Outcome is Done.
type Answer struct {
	Outcome  Outcome
	State    State
	At       tob.Position // Of the command; for View, the last position that is applied.
	Restored bool         // The replica has restored an image since its start.
	Job      Job          // It ran at the replica when the call arrived.
}

// Operation is one call.
type Operation struct {
	Kind         Kind
	Client       int // The line in the picture.
	Process      process.ID
	Call, Return int64  // On a clock that all callers share.
	Value        string // Of Do.
	InTerm       bool   // Of Do: the job of the replica was to send the command, by Term.Do.
	Answer
}

func (o Operation) String() string {
	text := fmt.Sprintf("%v: %s", o.Process, o.Kind)
	if o.Kind == Do {
		text += fmt.Sprintf(" %q", o.Value)
	}
	switch {
	case o.Outcome != Done:
		return fmt.Sprintf("%s: %s", text, o.Outcome)
	case o.Kind == Read:
		return fmt.Sprintf("%s: %v", text, o.State)
	}
	return fmt.Sprintf("%s: %v at %v", text, o.State, o.At)
}

// History is the calls, and a journal that was read after all of them.
type History struct {
	Operations []Operation
	Final      []Entry
}
