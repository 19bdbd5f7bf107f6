package dirguard

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/sirupsen/logrus"

	"paxon/node/internal/greeting"
	"paxon/node/link"
	"paxon/node/storage"
	"paxon/process"
)

// Host is what a Guard needs of its process.
type Host struct {
	Self     process.ID
	Cluster  string
	Liars    int  // How many processes may lie.
	Joins    bool // The process is no founder.
	Sole     bool // It is the only founder.
	Recovers bool // Its storage outlasts a start.
	Durable  bool // Its log has votes, and a crash loses nothing before a watermark.
	// Otherwise says what to do about a process whose directory is lost.
	Otherwise func(p process.ID) string

	Log     logrus.FieldLogger
	Dir     Dir
	Storage *storage.Storage
	Send    func(to process.ID, m process.Message)
	Peers   func() map[process.ID]link.PeerStats

	AwaitsFounding func() bool
	Cleared        func()          // Is called when an accuser accepts the directory.
	Stopped        context.Context // Ends with the process.
	Fail           func(why error)
	Post           func(call func()) bool // Runs a call on the event loop.
}

// Guard watches the directory of one process. Any goroutine may call its methods, except as noted.
type Guard struct {
	Host
	voters   atomic.Pointer[[]process.ID] // The newest ones, nil until the parts are built.
	gone     atomic.Pointer[error]        // See Gone.
	toldMark chan struct{}                // Has an element when a greeting has told a watermark.

	// These belong to the event loop.
	told    map[process.ID]storage.Mark // The watermark that each peer was told on its present connection.
	doubted []process.ID                // The peers whose refusal is logged, and not believed.

	mu       sync.Mutex
	accusers map[process.ID]error // The peers that say that the directory is lost, and the reason of each.
}

// New returns the Guard of a process whose storage is open.
func New(h Host) *Guard {
	return &Guard{
		Host: h, toldMark: make(chan struct{}, 1),
		told: map[process.ID]storage.Mark{}, accusers: map[process.ID]error{},
	}
}

// LostDirectoryError is why a process stops whose directory lacks promises. Package node exports it.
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

// Rules returns the rules of a greeting that all processes have. They refuse a peer with the wrong
// directory, and stop this process if its own is outdated. The errors say what to do.
func (g *Guard) Rules() (rules greeting.Rules) {
	recognize := func(p process.ID, directory string) error {
		first, _ := g.Storage.Seen(p)
		return g.Compare(p, directory, first)
	}
	rules.Directory = greeting.Rule{
		Recognize: recognize,
		Remember: func(p process.ID, directory string, s link.Start) error {
			if first, err := g.Storage.Recognize(p, directory); err != nil || first != directory {
				return errors.Join(err, recognize(p, directory))
			}
			return g.Storage.Meet(p, storage.Start(s))
		},
	}
	rules.Copy = greeting.Rule{Tell: g.tellSeen, Judge: g.judgeCopy}
	return rules
}

// Compare returns a link.ErrUnknown if a process has come with another directory than the expected one,
// which is empty if none is known.
func (g *Guard) Compare(p process.ID, came, expected string) error {
	if expected == "" || expected == came {
		return nil
	}
	return &strangerError{process: p, came: came, expected: expected, do: g.advice(p)}
}

// advice says what to do about a process with a wrong directory.
func (g *Guard) advice(p process.ID) string {
	if !g.Recovers {
		return "leave it down: a crash-stop process never comes back, and the others go on without it"
	}
	return Remedy(g.Otherwise(p))
}

// Remedy says what to do about a wrong directory, and otherwise, if the right one is lost.
func Remedy(otherwise string) string {
	return "correct dir or the mount, so that it has the directory that it used last (never a backup or " +
		"an older copy of it), or " + otherwise
}
