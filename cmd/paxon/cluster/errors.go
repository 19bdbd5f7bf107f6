package cluster

import (
	"fmt"
	"strings"
	"time"

	"paxon/process"
	"paxon/tob"
)

// InputError is an input that cannot be read, or cannot be broadcast.
type InputError struct {
	Name string // Of the file, "-" for standard input, or empty for all inputs together.
	Line uint64 // From 1; 0 if it is about the input as a whole.
	What string
}

// Error names the file and the line, and says what was expected.
func (e *InputError) Error() string {
	switch {
	case e.Name == "":
		return e.What
	case e.Line == 0:
		return fmt.Sprintf("%s: %s", e.Name, e.What)
	}
	return fmt.Sprintf("%s:%d: %s", e.Name, e.Line, e.What)
}

// crashError is a crash that the cluster would not survive, or that is not possible.
type crashError struct {
	Came, Expected string
}

// Error says both sides.
func (e *crashError) Error() string { return fmt.Sprintf("crash %s: expected %s", e.Came, e.Expected) }

// orderError is a message that a process has delivered out of order: a message of the same client is lost,
// duplicated or swapped with another.
type orderError struct {
	Process        process.ID
	Client         tob.Client
	Came, Expected uint64 // Sequence numbers.
	Position       tob.Position
}

// Error names the process, the position and both sequence numbers.
func (e *orderError) Error() string {
	return fmt.Sprintf("%v delivered message %d of client %v at %v, expected message %d: "+
		"one is lost, duplicated or out of order", e.Process, e.Came, e.Client, e.Position, e.Expected)
}

// contentError is a process that has not delivered the lines that were broadcast.
type contentError struct {
	Process        process.ID
	What           string
	Came, Expected string
}

// Error names the process and both sides.
func (e *contentError) Error() string {
	return fmt.Sprintf("%v delivered %s %s, expected %s", e.Process, e.What, e.Came, e.Expected)
}

// answerError is a wrong answer of a process to a broadcast.
type answerError struct {
	Process        process.ID
	Came, Expected string
}

// Error names the process and both sides.
func (e *answerError) Error() string {
	return fmt.Sprintf("%v answered %s, expected %s", e.Process, e.Came, e.Expected)
}

// DiedError is a process that ended although it was not killed.
type DiedError struct {
	Process process.ID
	Err     error
}

// Error names the process, with the reason and the end of its log.
func (e *DiedError) Error() string { return fmt.Sprintf("%v died: %v", e.Process, e.Err) }

// Unwrap returns the reason.
func (e *DiedError) Unwrap() error { return e.Err }

// stallError is a cluster in which no process has delivered anything for too long.
type stallError struct {
	After time.Duration
	Lines uint64   // Broadcast so far.
	State []string // Status of each process.
}

// Error gives the status of each process.
func (e *stallError) Error() string {
	return fmt.Sprintf("no process delivered anything for %v, with %d lines broadcast:\n  %s",
		e.After, e.Lines, strings.Join(e.State, "\n  "))
}
