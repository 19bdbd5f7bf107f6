package bench

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"paxon/process"
	"paxon/tob"
)

// DiedError reports that a process of the operating system ended during a run.
type DiedError struct {
	Processes []process.ID // The processes of the cluster that it ran.
	Err       error
}

// Error names the processes and quotes the last output.
func (e *DiedError) Error() string {
	names := make([]string, len(e.Processes))
	for i, id := range e.Processes {
		names[i] = id.String()
	}
	return fmt.Sprintf("%s died: %v", cmp.Or(strings.Join(names, ", "), "the program"), e.Err)
}

// Unwrap returns the reason.
func (e *DiedError) Unwrap() error { return e.Err }

// StallError reports that an expected event did not happen in time.
type StallError struct {
	What  string
	After time.Duration
}

// Error names the event, and says what to do.
func (e *StallError) Error() string {
	return fmt.Sprintf("%s did not come within %v: measure with fewer processes or less load, or look "+
		"after the disk", e.What, e.After)
}

// AnswerError reports that a process answered a broadcast wrongly.
type AnswerError struct {
	Process        process.ID
	Came, Expected string
}

// Error names the process, its answer and the expected one.
func (e *AnswerError) Error() string {
	return fmt.Sprintf("%v answered %s, expected %s", e.Process, e.Came, e.Expected)
}

// DeliveryError reports a delivery that violates B3.
type DeliveryError struct {
	Process        process.ID
	Position       tob.Position
	Came, Expected string
}

// Error names the process, the position, and what was delivered and expected there.
func (e *DeliveryError) Error() string {
	return fmt.Sprintf("%v delivered %s at %v, expected %s", e.Process, e.Came, e.Position, e.Expected)
}

// DigestError reports that two processes delivered different sequences.
type DigestError struct {
	Process, Other process.ID
	Came, Expected string // xxh3.
}

// Error names both processes and digests.
func (e *DigestError) Error() string {
	return fmt.Sprintf("%v delivered a sequence with digest %s, expected %s as %v",
		e.Process, e.Came, e.Expected, e.Other)
}
