package explore

import (
	"paxon/process"
	"paxon/register"
	"paxon/sim"
)

// Part is what runs as one incarnation of a process. All of its state must be in fields: a search compares
// states by these.
type Part interface {
	// Receive takes a message, or returns false to get it again later.
	Receive(from process.ID, m process.Message) (accepted bool)
	// Restarted says that another process runs as a new incarnation.
	Restarted(p process.ID)
	// Turn is called after each input, as at the end of an iteration of the event loop.
	Turn()
}

// Properties check observations. Their state must be a function of the observations, in fields.
type Properties interface {
	See(o sim.Observation)
	// Violation is the first that was seen, nil if none was.
	Violation() *sim.Violation
}

// Call is a request from the user of a process.
type Call struct {
	Name string // Shown in schedules. No two calls of a process share it.
	Do   func(h *Host)
}

// Model is what is searched: the parts of the processes, and all that may happen to them.
type Model struct {
	Processes int
	// Build makes the part of one incarnation. It is called at each start of a process, the first included.
	Build func(h *Host) Part
	// Volatile says that a crash erases what the process has stored.
	Volatile bool
	// Disks is the number of disks that the processes share.
	Disks int
	// Calls are the requests that the users of each process may make, by ID − 1; a process without any has
	// an empty list. Each is made at most once, by whatever incarnation, unless Anew is set. Calls may be
	// left out, but not reordered.
	Calls [][]Call
	// Anew gives each incarnation all Calls of its process again. Registers and Consensus set it.
	Anew bool
	// Crashes and Recoveries are how many crashes and restarts there may be, of all processes together.
	Crashes, Recoveries int
	// Crashing is how many different processes may ever crash; negative for all.
	Crashing int
	// Fragile are the only processes that may crash; nil for all.
	Fragile []process.ID
	// Leaders is how often each process may be told of another leader, by ID − 1. Candidates are the
	// processes that may be named. Until then a process has no leader.
	Leaders    []int
	Candidates []process.ID
	// Suspicions is how often processes may begin or cease to suspect another one, all together. It is a
	// choice only for a process whose part has asked Host.Suspects about that one.
	Suspicions int
	// FixedRand gives each incarnation one fixed sequence as Host.Rand. The search tries no other numbers.
	FixedRand bool
	// Timers says that a timer may fire at any time after it was set; otherwise timers never fire. Fires is
	// how often they may, of all processes together; 0 for no bound.
	Timers bool
	Fires  int
	// Raw makes the links deliver every message, also those of a sender's earlier incarnations, and tell no
	// process that another has restarted. Otherwise the links do as package retransmit does.
	Raw bool
	// Sometimes are the marks: each must be seen in some run.
	Sometimes []Mark
	// Symmetric are processes that differ in nothing but their names.
	Symmetric []process.ID
	// Prologue is a script that leads to the first state of the search. Epilogue is a script that the search
	// plays from each state, after all messages in flight are lost. It shows that no state is a dead end.
	// Both may be empty. They need a model without Symmetric and Disks.
	Prologue, Epilogue []Act
	// Tangled says that a part has many pointers to the same values. A fingerprint then has each value once.
	// That is faster, but tells two pointers to one value from pointers to two equal ones.
	Tangled bool

	// The functions that follow may all be nil. Each must return the same for the same arguments. None may
	// change a part.

	// Inspect is called with the part of a process after each of its steps. It returns the violation that
	// this part alone shows, or nil. A nil Inspect finds none.
	Inspect func(p Part) *sim.Violation
	// Busy is called with the part of a process after each of its steps. It returns true if the user of the
	// process makes no call now. A nil Busy says that calls are made at any time.
	Busy func(p Part) bool
	// Properties is called for properties that have seen nothing yet, many times in a search. It returns
	// them, and they check the property named only, or all if that is empty. Nil is for those of package sim.
	Properties func(only string) Properties
	// Lost is called with each message when it is sent. It returns true if the message never arrives. This
	// bounds a search in which something grows for ever, such as rounds. With a nil Lost each may arrive.
	Lost func(m process.Message) bool
	// Cut is like Lost, but knows both ends of the message, and does not hold in scripts.
	Cut func(from, to process.ID, m process.Message) bool
	// Dead is called with each message that may still arrive, after each step of its receiver, if
	// Reductions.Dead is set. The operations given are all that the receiver has under way. It returns true
	// if the message can have no effect there, now or later: the search drops it. It may return false
	// whenever it cannot tell. A nil Dead drops nothing. Run checks this premise: see Result.Heeded.
	Dead func(m process.Message, underWay []Operation) bool
	// Past is called with the part of a process after each of its steps. It returns a filter for messages to
	// the process, as Dead is one, or nil for none. The filter must hold as well after a restart from what
	// the process has stored: it is used only while no Put is in flight. It is called later, when the part
	// has changed, so it must not refer to the part. A nil Past drops nothing.
	Past func(p Part) func(m process.Message) bool

	liar *liarModel // Nil unless Lying has made the model.
}

// unfiltered is the model without its filters of dead messages.
func (m Model) unfiltered() Model {
	m.Dead, m.Past = nil, nil
	return m
}

// Operation is an operation on a register that is under way at a process.
type Operation struct {
	Kind     sim.Kind // InvokeRead or InvokeWrite.
	Instance register.Instance
	Round    register.Round
}

// Mark is something that must happen in some run of a complete search.
type Mark struct {
	Name string
	// Seen is called with each observation until it has returned true once. It returns whether the
	// observation is what must happen. Recovered says that some process had restarted before.
	Seen func(o sim.Observation, recovered bool) bool
}

// Reductions are what a search leaves out, so that it has fewer states. Each is off if false.
type Reductions struct {
	// Self makes a process receive its messages to itself before any other input. A real process may
	// handle other inputs first, so this can hide a violation. Without Self, these messages arrive at any
	// time, like those of others. So does an s-sent one after its rejection.
	Self bool
	// Dead drops the messages that Model.Dead and Model.Past report, unless one of them has an effect.
	// It also drops those of an earlier incarnation to a process that has heard of a later one and cannot
	// forget it.
	Dead bool
	// Storage makes what a process stores durable before its next input, unless the process crashes first.
	// A slow fsync then shows as messages that arrive late. But answers during an fsync are not searched:
	// neither a nack, nor the acknowledgement that a broken part sends too early.
	Storage bool
	// Symmetry takes states for one that differ only in the names of Model.Symmetric.
	Symmetry bool
}

// AllReductions is every reduction.
func AllReductions() Reductions {
	return Reductions{Self: true, Dead: true, Storage: true, Symmetry: true}
}
