package epaxos

import (
	"fmt"
	"slices"
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// phase is how far a command has come at one process.
type phase uint8

const (
	isInitial phase = iota
	isPreAccepted
	isAccepted
	isCommitted
)

func (p phase) String() string {
	return [...]string{"initial", "preaccepted", "accepted", "committed"}[p]
}

// record is what a process stores of one command.
type record struct {
	ID       id
	Promised register.Round // The paper's bal.
	Voted    register.Round // Its abal: the round of the last ACCEPT.
	Phase    phase
	Batch    register.Value // The command, if it was ever seen here. A no-op does not erase it.
	Initial  prefix         // The owner's dependencies, empty if they are not known.
	Deps     prefix
	Nop      bool
}

func (r record) value() value {
	if r.Nop {
		return value{}
	}
	return value{r.Batch, r.Deps}
}

func (r record) String() string {
	return fmt.Sprintf("%v %v in %v: %v, promised %v", r.ID, r.Phase, r.Voted, r.value(), r.Promised)
}

// command is a record with what a crash may lose.
type command struct {
	record
	key     uint64 // On the disk, 0 if it is not stored.
	learned bool   // It is committed, and no crash can undo that.
	waits   int    // The most votes in a WAITING for it.
}

// replica is EPaxos* at one process.
type replica struct {
	self        process.ID
	all         []process.ID
	f, e        int
	conflict    func(a, b register.Value) bool // Of two batches.
	order       func(a, b *command) int        // Within a cycle.
	incarnation process.Incarnation
	suspects    func(p process.ID) bool
	clock       process.Clock
	interval    time.Duration // Of a tick.
	out         process.Outbox[message]
	disk        process.Disk[record]
	broadcast   *tob.TOB

	commands map[id]*command
	known    prefix // All commands that are known to exist.
	key      uint64 // The next one on the disk.
	heads    []head // By ID − 1.
	ticking  bool
	patience int // See tick.
	executed progress
	forgetting
}

// at is nil for a command that all processes have executed, and this one has forgotten.
func (r *replica) at(c id) *command {
	if r.commands[c] == nil && !r.base.Executed.Done.has(c) {
		r.commands[c] = &command{ID: c}
		r.known[c.Owner-1] = max(r.known[c.Owner-1], c.Index)
	}
	return r.commands[c]
}

// store puts a record. All later messages wait until it is durable.
func (r *replica) store(c *command) {
	if c.key == 0 {
		c.key = r.key
		r.key++
	}
	r.disk.Put(c.key, c.record, r.out.Hold())
}

// enter stores that a command has reached a phase.
func (r *replica) enter(c *command, p phase, v value) {
	if c.Phase, c.Deps, c.Nop = p, v.Deps, v.nop(); !c.Nop {
		c.Batch = v.Batch
	}
	r.store(c)
}

func (r *replica) sendToAll(m message) {
	for _, p := range r.all {
		r.out.Send(p, m)
	}
}

// congested reports whether so much waits for the disk that the replica does nothing more.
func (r *replica) congested() bool { return r.out.Len() >= 4096 }

// Receive is seasons.Receiver.
func (r *replica) Receive(from process.ID, m message) (taken bool) {
	b := m.about()
	c := r.at(b.ID)
	if c == nil || r.congested() {
		return true // As if it were lost.
	}
	switch m := m.(type) {
	case preAccept, accept, recovery, validate:
		switch {
		case c.Phase == isCommitted:
			r.tell(from, c.ID, 1)
		case b.Round.Less(c.Promised):
			r.out.Send(from, refuse{ballot{c.ID, c.Promised}})
		default:
			r.onRequest(from, c, m)
		}
	case commit:
		r.onCommit(c, m.Value)
	case waiting:
		c.waits = max(c.waits, m.Votes)
	case ask:
		r.tell(from, c.ID, min(m.Most, mostAsked))
	default:
		r.onAnswer(from, c, m)
	}
	return true
}

// Restarted does nothing: tick repeats each request.
func (*replica) Restarted(process.ID) {}

// onRequest answers a request whose ballot is not below the promised one.
func (r *replica) onRequest(from process.ID, c *command, m message) {
	switch m := m.(type) {
	case preAccept:
		if c.Phase == isInitial {
			c.Initial = m.Value.Deps
			r.enter(c, isPreAccepted, r.withConflicts(m.B.ID, m.Value))
		}
		if c.Phase == isPreAccepted {
			r.out.Send(from, preAccepted{m.B, c.Deps})
		}
	case accept:
		if c.Phase != isAccepted || c.Voted != m.B.Round {
			c.Promised, c.Voted = m.B.Round, m.B.Round
			r.enter(c, isAccepted, m.Value)
		}
		r.out.Send(from, accepted{m.B})
	case recovery:
		if c.Promised != m.B.Round {
			c.Promised = m.B.Round
			r.store(c)
		}
		fast := c.Phase == isPreAccepted && slices.Equal(c.Deps, c.Initial)
		r.out.Send(from, recovered{m.B, c.Phase, c.Voted, c.value(), fast})
	case validate:
		if len(c.Initial) == 0 { // From now on, conflicting commands depend on this one.
			c.Batch, c.Initial = m.Value.Batch, m.Value.Deps
			r.store(c)
		}
		r.out.Send(from, r.validate(m.B, c))
	}
}

// withConflicts adds to the dependencies of a command all known ones that conflict with it. A no-op conflicts
// with all, and so does a command that is forgotten.
func (r *replica) withConflicts(c id, v value) value {
	deps := slices.Clone(v.Deps)
	for _, p := range r.all {
		for other := (id{p, r.known[p-1]}); p != c.Owner && !deps.has(other); other.Index-- {
			o := r.commands[other]
			if o == nil && r.base.Executed.Done.has(other) || o != nil && (o.Nop || r.conflicts(o, v.Batch)) {
				deps[p-1] = other.Index
				break
			}
		}
	}
	return value{v.Batch, deps}
}

func (r *replica) conflicts(c *command, batch register.Value) bool {
	return len(c.Batch) > 0 && r.conflict(c.Batch, batch)
}

// validate finds the conflicting commands that c does not depend on, and that do not depend on c. It may miss
// a forgotten one: every process has executed that before c.
func (r *replica) validate(b ballot, c *command) validated {
	answer := validated{B: b}
	for _, p := range r.all {
		for other := (id{p, c.Initial[p-1] + 1}); p != c.ID.Owner && r.known.has(other); other.Index++ {
			switch o := r.commands[other]; {
			case o == nil || !r.conflicts(o, c.Batch):
			case o.Phase == isCommitted:
				answer.Invalid = answer.Invalid || o.ignores(c.ID)
			case len(o.Initial) > 0 && !o.Initial.has(c.ID):
				answer.Rivals = append(answer.Rivals, other)
			}
		}
	}
	return answer
}

// ignores reports whether a committed command may be executed without another.
func (c *command) ignores(other id) bool { return !c.Nop && !c.Deps.has(other) }

func (r *replica) onCommit(c *command, v value) {
	if c.Phase != isCommitted {
		r.enter(c, isCommitted, v)
	}
	c.learned, r.known = true, r.known.union(v.Deps)
	if h := &r.heads[c.ID.Owner-1]; h.index == c.ID.Index {
		h.attempt = nil
	}
}

// mostAsked is how many commits may answer an ASK.
const mostAsked = 32

// tell sends the commits of an owner from one command on.
func (r *replica) tell(to process.ID, first id, most uint64) {
	for i := range most {
		c := r.commands[id{first.Owner, first.Index + i}]
		if c == nil || c.Phase != isCommitted {
			return
		}
		r.out.Send(to, commit{ballot{ID: c.ID}, c.value()})
	}
}
