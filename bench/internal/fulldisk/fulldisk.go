package fulldisk

import (
	"errors"
	"strings"
	"syscall"
)

// Error reports that a benchmark has filled a disk.
type Error struct {
	Hosts []string // The other machines whose disks are full. It is empty for this machine.
	Fixed bool     // The benchmark takes no --storage.
	Err   error    // What has failed. Its text is left out, because of its advice.
}

// Error names the hosts and the flags.
func (e *Error) Error() string {
	where := ""
	room := "a --dir with more room"
	if len(e.Hosts) > 0 {
		where = "on " + strings.Join(e.Hosts, ", ") + ": "
		room += " (for a host, that is dir in the file of --hosts)"
	}
	text := where + "the disk is full: give a shorter --duration, or " + room
	if e.Fixed {
		return text
	}
	return text + "; Paxon keeps all messages of a run, unless it has --storage tuned"
}

// Unwrap returns what has failed.
func (e *Error) Unwrap() error { return e.Err }

// Shown reports whether a text tells of a full disk or an exhausted quota. The error of another process
// arrives as text alone.
func Shown(text string) bool {
	return strings.Contains(text, syscall.ENOSPC.Error()) || strings.Contains(text, syscall.EDQUOT.Error())
}

// Explain returns an *Error if err tells of a full disk on this machine, and else err.
func Explain(err error) error {
	if err == nil || !Shown(err.Error()) {
		return err
	}
	return &Error{Err: err}
}

// ExplainFixed is Explain for a table or a figure. These run on this machine, and take no --storage.
func ExplainFixed(err error) error {
	if _, full := errors.AsType[*Error](Explain(err)); full {
		return &Error{Fixed: true, Err: err}
	}
	return err
}
