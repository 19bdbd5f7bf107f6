package machine

import (
	"paxon/machine/state"
	"paxon/tob"
)

type (
	// Machine is the state of a program. [state.Machine] has the whole contract:
	//
	//	Apply(c Command) (result []byte)   depends only on the state and the command
	//	Snapshot() (Image, error)          captures the state; the Image writes it later
	//	Restore(r io.Reader) error         replaces the whole state
	Machine = state.Machine
	// Durable is a Machine that stores its state itself. [state.Durable] has the whole contract:
	//
	//	Open() (mark []byte, err error)   returns the last applied position, or mark, that has survived
	//	ApplyAll(b *Batch)                stores the effects of commands and a mark in one atomic write
	//	Sync() error                      makes the earlier writes durable
	Durable = state.Durable
	// Replier is a Machine that also hands any Go value to the caller of a command, as Result.Local:
	//
	//	ApplyAndReply(c Command) (result []byte, local any)   is called instead of Apply
	Replier = state.Replier
	// Digester is a Machine that hashes its own state, for Config.DigestEvery.
	Digester = state.Digester
	// Abridger is a Machine that shortens the results of an earlier build, and still agrees with that build.
	Abridger = state.Abridger
	// Command is the bytes of a command, with its position, time, version and term.
	Command = state.Command
	// Image is a snapshot: it writes a state that the method Snapshot has captured.
	Image = state.Image
	// Snapshot is Image under its usual name.
	Snapshot = state.Image
	// Batch is the commands of one instance, for a Durable machine.
	Batch = state.Batch
)

// Result is the result of a command.
type Result struct {
	// Value is a copy of what Apply has returned. It belongs to the caller.
	Value []byte
	// At is Command.At.
	At tob.Position
	// Local is the local result of a Replier or of Batch.Reply, and otherwise nil. A session does not keep
	// it, so a retry of a command that was applied before gets none.
	Local any
}
