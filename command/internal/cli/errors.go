package cli

import (
	"fmt"
	"time"
)

// UsageError is a mistake in the command line or in a configuration. The program ends with status 2 for it,
// and with 1 for most other errors.
type UsageError struct{ Err error }

// Usagef makes a UsageError of a text.
func Usagef(format string, args ...any) error { return &UsageError{fmt.Errorf(format, args...)} }

func (e *UsageError) Error() string { return e.Err.Error() }

// Unwrap gives the mistake.
func (e *UsageError) Unwrap() error { return e.Err }

// OnlyTrace refuses flags beside the one that names a schedule, other than --trace: the schedule has values
// for them. Given names the flags that the command line has.
func OnlyTrace(given []string, schedule string) error {
	for _, flag := range given {
		if flag != schedule && flag != "trace" {
			return Usagef("--%s with --%s: expected no other flag but --trace", schedule, flag)
		}
	}
	return nil
}

// CheckPositive refuses the value of a flag unless it is above 0.
func CheckPositive(flag string, value time.Duration) error {
	if value <= 0 {
		return Usagef("--%s %v: expected above 0", flag, value)
	}
	return nil
}

// ResumableError ended a command that can go on where it stopped.
type ResumableError struct {
	Err error
	How string // The flags to continue with.
}

func (e *ResumableError) Error() string { return e.Err.Error() + ": " + e.How }

// Unwrap gives the reason.
func (e *ResumableError) Unwrap() error { return e.Err }

// StatusError is a failure with an exit status of its own, which the help of its command explains.
type StatusError struct {
	Err    error
	Status int
}

func (e *StatusError) Error() string { return e.Err.Error() }

// Unwrap gives the failure.
func (e *StatusError) Unwrap() error { return e.Err }

// EndedError is the exit status of a program that this one ran in its place. That program has said why.
type EndedError struct{ Status int }

func (e *EndedError) Error() string { return fmt.Sprintf("exit status %d", e.Status) }
