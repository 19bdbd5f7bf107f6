package node

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"paxon/node/internal/greeting"
	"paxon/node/link"
	"paxon/node/storage"
	"paxon/process"
	"paxon/seasons"
)

// startTime is how long a greeting waits for the event loop, which begins once the log is read. After that
// the peer tries again.
const startTime = 4 * time.Second

// LostDirectoryError is why a process has stopped: its directory does not hold all promises that it has made.
// It is another one than a peer has first seen, or an older copy than a peer has last heard from. With a
// Byzantine variant, more peers must say so than may lie.
type LostDirectoryError struct {
	// Directory is the name of the directory that the process has now.
	Directory string
	// Err says what the peer knows, and what to do. It is a *link.RefusedError if the peer has refused this
	// process.
	Err error
}

func (e *LostDirectoryError) Error() string {
	return fmt.Sprintf("%v; delete no directory before you have read %s", e.Err, stopsManual)
}

// Unwrap returns the underlying error.
func (e *LostDirectoryError) Unwrap() error { return e.Err }

// strangerError is why a peer is refused: it has another directory than when it was first seen.
type strangerError struct {
	process process.ID
	// came is the name of the directory that the peer has, and expected of the one that it had.
	came, expected string
	do             string // What to do.
}

func (e *strangerError) Error() string {
	return fmt.Sprintf("node: %v has come with the directory %q: expected %q, as when it was first seen: "+
		"a process must not forget what it has promised: %s", e.process, e.came, e.expected, e.do)
}

// Is makes the error a link.ErrUnknown.
func (e *strangerError) Is(target error) bool { return target == link.ErrUnknown }

// MembersError is why two processes refuse each other: their lists of peers differ.
type MembersError struct {
	// Process is the process that has found it out, and Peer the other one.
	Process, Peer process.ID
	// Members are the peers that Process lists, and Came those that Peer lists.
	Members, Came string
}

func (e *MembersError) Error() string {
	return fmt.Sprintf("node: %v is in a cluster of %s, %v in one of %s: the members that a cluster began "+
		"with do not change: set peers back to the founders where it was edited, and keep all directories "+
		"of members; only a process that was never a member takes \"join: true\" and an empty directory",
		e.Process, e.Members, e.Peer, e.Came)
}

// directoryRules returns the rules of a greeting that all processes have. They refuse a peer with the wrong
// directory, and stop this process if its own is outdated. The errors say what to do.
func (r *running) directoryRules(of plan) (rules greeting.Rules) {
	do := func(p process.ID) string {
		if !of.variant.Recovers {
			return "leave it down: a crash-stop process never comes back, and the others go on without it"
		}
		return restore(of.otherwise(p))
	}
	recognize := func(p process.ID, directory string) error {
		first, _ := r.storage.Seen(p)
		if first == "" || first == directory {
			return nil
		}
		return &strangerError{process: p, came: directory, expected: first, do: do(p)}
	}
	rules.Directory = greeting.Rule{
		Recognize: recognize,
		Remember: func(p process.ID, directory string, s link.Start) error {
			if first, err := r.storage.Recognize(p, directory); err != nil || first != directory {
				return errors.Join(err, recognize(p, directory))
			}
			return r.storage.Meet(p, storage.Start(s))
		},
	}
	rules.Copy = greeting.Rule{
		Tell:  r.remind,
		Judge: func(p process.ID, i link.Introduction) error { return r.judgeCopy(p, i, do(r.id)) },
	}
	return rules
}

// foundersRule refuses a peer with other founders. A process that has joined knows none.
func foundersRule(self process.ID, founders string) greeting.Rule {
	return greeting.Rule{
		Tell: func(_ process.ID, i *link.Introduction) { i.Members = founders },
		Judge: func(p process.ID, i link.Introduction) error {
			if founders != "" && i.Members != "" && i.Members != founders {
				return &MembersError{Process: self, Peer: p, Members: founders, Came: i.Members}
			}
			return nil
		},
	}
}

// replaceOrLeave returns the advice for a process of total order broadcast that has lost its directory.
func (c Config) replaceOrLeave(variant seasons.Variant) func(process.ID) string {
	return func(p process.ID) string {
		if variant.Fixed != "" {
			return "leave it down: the members do not change here, and the others go on without it"
		}
		return replaceBy(c.membersCommand(), p)
	}
}

func replaceBy(command string, p process.ID) string {
	return fmt.Sprintf("replace it by a process with another id: %s replace %d ID=HOST:PORT", command, p)
}

// restore says what to do about a wrong directory.
func restore(otherwise string) string {
	return "correct dir or the mount, so that it has the directory that it used last (never a backup or " +
		"an older copy of it), or " + otherwise
}

// names returns processes in ascending order as text to compare.
func names(ids []process.ID) string {
	all := make([]string, len(ids))
	for i, id := range ids {
		all[i] = id.String()
	}
	return strings.Join(all, ", ")
}
