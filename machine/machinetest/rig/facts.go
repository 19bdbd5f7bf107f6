package rig

import (
	"fmt"

	"github.com/zeebo/xxh3"

	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// Executes is the fact that a machine gets a command, as its Number-th.
type Executes struct {
	Command  string
	At       tob.Position
	Number   int
	Deviates bool
}

// Origin is where a state comes from.
type Origin string

// The origins.
const (
	FromHistory Origin = "the history"
	FromImage   Origin = "an image"
	FromMark    Origin = "its mark"
)

// Reaches is the state of a replica before an instance.
type Reaches struct {
	Next   register.Instance
	From   Origin
	Ledger Ledger
	Head   uint64 // A hash of the clients, the sessions with their results, and the sum.
}

// Clients is a hash of the table of clients before an instance, at a broadcast or at an applier.
type Clients struct {
	Next register.Instance
	Hash uint64
}

func clientsOf(c tob.Checkpoint) Clients {
	return Clients{c.Next, xxh3.Hash(state.Head{Order: c}.Encode())}
}

// Starts is the fact that a replica has recovered all below Next, with a history from First on.
type Starts struct{ Next, First register.Instance }

// Harmed is the fact that files of a replica are deleted or damaged from outside.
type Harmed struct{}

// Answers is the outcome that a caller gets.
type Answers struct {
	Command string
	Status  state.Status
	Result  string
	At      tob.Position
}

// ReadID names a read.
type ReadID struct {
	Process     process.ID
	Incarnation process.Incarnation
	Number      uint64
}

// Reads is the call of a read.
type Reads struct{ ID ReadID }

// Sees is the return of a read.
type Sees struct {
	ID       ReadID
	Commands int
}

// Keeps is the fact that a history begins at First, when it must begin at Least or later.
type Keeps struct {
	First, Least register.Instance
	Images       int
}

// Differs is a replica.DiffersError.
type Differs struct {
	At              tob.Position
	Exact, Majority bool
	Peers           int
}

// Disputes is a replica.DisputeError that is certain.
type Disputes struct{ Cut register.Instance }

func (f Disputes) String() string { return fmt.Sprintf("finds other images of L%d", f.Cut) }
func (f Executes) String() string { return fmt.Sprintf("executes %s at %v", f.Command, f.At) }
func (f Reaches) String() string  { return fmt.Sprintf("reaches L%d by %s", f.Next, f.From) }
func (f Clients) String() string  { return fmt.Sprintf("clients(L%d,%016x)", f.Next, f.Hash) }
func (f Starts) String() string {
	return fmt.Sprintf("starts at L%d, history from L%d", f.Next, f.First)
}
func (Harmed) String() string    { return "loses files" }
func (f Answers) String() string { return fmt.Sprintf("answers %s with %q", f.Command, f.Result) }
func (f Reads) String() string   { return fmt.Sprintf("read %d begins", f.ID.Number) }
func (f Sees) String() string {
	return fmt.Sprintf("read %d sees %d commands", f.ID.Number, f.Commands)
}

func (f Keeps) String() string {
	return fmt.Sprintf("keeps %d images, history from L%d", f.Images, f.First)
}

func (f Differs) String() string { return fmt.Sprintf("differs from %d peers at %v", f.Peers, f.At) }

// Judge is process.Fact.
func (Executes) Judge() process.Judge { return &judge{} }

// Judge is process.Fact.
func (Reaches) Judge() process.Judge { return &judge{} }

// Judge is process.Fact.
func (Clients) Judge() process.Judge { return &judge{} }

// Judge is process.Fact.
func (Starts) Judge() process.Judge { return &judge{} }

// Judge is process.Fact.
func (Harmed) Judge() process.Judge { return &judge{} }

// Judge is process.Fact.
func (Answers) Judge() process.Judge { return &judge{} }

// Judge is process.Fact.
func (Reads) Judge() process.Judge { return &judge{} }

// Judge is process.Fact.
func (Sees) Judge() process.Judge { return &judge{} }

// Judge is process.Fact.
func (Keeps) Judge() process.Judge { return &judge{} }

// Judge is process.Fact.
func (Differs) Judge() process.Judge { return &judge{} }

// Judge is process.Fact.
func (Disputes) Judge() process.Judge { return &judge{} }
