package report

import (
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// Report is the condition of one process. It is sent between processes, so its fields cannot change once
// they are released.
type Report struct {
	Leader process.ID        // The leader that it knows, 0 if none.
	Next   register.Instance // It has delivered all instances below.
	State  State
}

// State is the condition of the application. Without a machine, Applied is Report.Next, and the rest is zero.
type State struct {
	// Applied is the first instance that is not applied, 0 without a valid state.
	Applied register.Instance
	// Fetched counts the bytes of snapshots that this incarnation has received.
	Fetched int64
	// Version is the highest version that the machine can run. InForce is the one that it has reached.
	Version, InForce uint32
	// Stalled says that the machine is too far behind to serve. Its oldest unapplied instance is older than
	// its patience, or than this incarnation. An instance counts from its delivery here or at a peer.
	Stalled bool
}

// Works reports whether the process can serve now.
func (r Report) Works() bool { return r.Leader != 0 && r.State.Applied > 0 && !r.State.Stalled }

// Machine is the part of a replica that knows the State.
type Machine interface {
	// State is that of this process.
	State() State
	// StateOf is what the messages of a replica tell of it. A build without reports sends only these.
	StateOf(p process.ID) (s State, known bool)
}

// Source is where the parts of one incarnation find the machine.
type Source struct {
	Machine Machine // Nil without one.
	// Mixed says that peers may run without a machine, as beside a machine.Follower.
	Mixed bool
}

// Of returns the Source of an incarnation.
func Of(h seasons.Host) *Source { return seasons.Meet[Source](h) }

// Report returns the report of this process, whose broadcast is t.
func (s *Source) Report(t *tob.TOB) Report {
	r := Report{Next: t.Next(), State: State{Applied: t.Next()}}
	r.Leader, _ = t.Leader.Leader()
	if s.Machine != nil {
		r.State = s.Machine.State()
	}
	return r
}

// Receiving is RECEIVING, which hosts exchange: the bytes of a long packet keep arriving at the sender.
type Receiving struct{}

// WireTag makes Receiving an added type, which earlier builds are not sent (docs/formats.md).
func (Receiving) WireTag() uint16 { return 3002 }

// Durable is DURABLE, which hosts exchange: the sender's log is durable up to the byte End of a segment.
type Durable struct {
	Segment uint32
	End     int64
}

// WireTag makes Durable an added type, which earlier builds are not sent (docs/formats.md).
func (Durable) WireTag() uint16 { return 3020 }
