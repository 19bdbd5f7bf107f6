package node

import (
	"errors"
	"fmt"
	"strings"
	"time"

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

// recognize makes the links refuse a peer with the wrong directory, or with other founders. Members is empty
// if they are unknown. If this process itself has the wrong directory, it stops. The error says what to do:
// bring back the right directory, or otherwise.
func (r *running) recognize(
	c *link.Config, variant seasons.Variant, members string, otherwise func(process.ID) string,
) {
	do := func(p process.ID) string {
		if !variant.Recovers {
			return "leave it down: a crash-stop process never comes back, and the others go on without it"
		}
		return restore(otherwise(p))
	}
	c.Directory, c.Quorate = r.storage.Directory(), r.quorate
	c.Recognize = func(p process.ID, directory string) error {
		first, _ := r.storage.Seen(p)
		if first == "" || first == directory {
			return nil
		}
		return &strangerError{process: p, came: directory, expected: first, do: do(p)}
	}
	c.Introduce = func(to process.ID) link.Introduction {
		return r.remind(to, link.Introduction{Members: members, Lot: r.storage.Start().Lot})
	}
	c.Judge = func(p process.ID, i link.Introduction) error {
		if members != "" && i.Members != "" && i.Members != members {
			return &MembersError{Process: r.id, Peer: p, Members: members, Came: i.Members}
		}
		return r.judgeCopy(p, i, do(r.id))
	}
	c.Met = func(p process.ID, directory string, s link.Start) error {
		if first, err := r.storage.Recognize(p, directory); err != nil || first != directory {
			return errors.Join(err, c.Recognize(p, directory))
		}
		return r.storage.Meet(p, storage.Start(s))
	}
	c.Disowned = func(err *link.RefusedError) { r.accused(err.Peer, err) }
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
