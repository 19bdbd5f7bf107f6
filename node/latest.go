package node

import (
	"context"

	"paxon/machine/survey"
	"paxon/node/internal/host"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// featureSurveys says that a process answers the surveys of survey.Retrofit.
const featureSurveys = "surveys"

// AwaitLatest waits until the history of this process has every message that any process had delivered, and
// so every one that was acknowledged, before the call. It needs a quorum. A Cursor then finds these messages
// without a Wait.
//
// It is a linearizable read (docs/reads.md), which needs one round trip and writes nothing. It costs one
// instance, as CatchUp does, if the variant allows no surveys, or while a member's build answers none.
// Concurrent calls share that cost.
//
// The error is ctx's, a *NotLearnerError, ErrClosed or the failure of the process.
func (n *Node) AwaitLatest(ctx context.Context) error {
	if err := n.checkLearner(); err != nil {
		return err
	}
	if ctx.Err() != nil {
		return n.host.Cause(ctx)
	}
	if err := n.AwaitFounding(ctx); err != nil {
		return err
	}
	read, err := host.Ask(ctx, n.host, n.latest.join)
	if err != nil {
		return err
	}
	if _, err := host.Await(ctx, n.host, read.done); err != nil {
		return err
	}
	if read.next <= 1 {
		return nil
	}
	return n.Cursor(tob.Position{Instance: read.next - 1}).Wait(ctx)
}

// latest runs the reads of AwaitLatest, one at a time. A read cannot be cancelled, and its result may be
// older than a later call. So all later calls share the next read, and callers that give up leave at most
// two behind. The type belongs to the event loop.
type latest struct {
	reads    *survey.Reads
	inFlight bool
	waiting  *sharedRead // It begins after the one in flight. It may be nil.
}

// sharedRead is one read, for any number of callers.
type sharedRead struct {
	done chan struct{}
	next register.Instance // The first that the callers do not need. It is set before done is closed.
}

// join returns a read that begins now or later.
func (l *latest) join() *sharedRead {
	if l.waiting == nil {
		l.waiting = &sharedRead{done: make(chan struct{})}
	}
	read := l.waiting
	l.begin()
	return read
}

// begin starts the read that waits, unless another one is in flight.
func (l *latest) begin() {
	if l.inFlight || l.waiting == nil {
		return
	}
	read := l.waiting
	l.waiting = nil
	l.inFlight = true
	l.reads.Read(func(next register.Instance) {
		read.next = next
		close(read.done)
		l.inFlight = false
		l.begin()
	})
}

// lacksSurveys reports whether the last greeting of a process has shown that it answers no surveys.
func (n *Node) lacksSurveys(p process.ID) bool {
	knows, met := n.host.Links.Knows(p, featureSurveys)
	return met && !knows
}

// noOpBytes exceeds the frame of a message without a payload, also of a signed one.
const noOpBytes = 256

// withRoomForRead returns options with one more pending message than the room admits: the no-op of a read.
func withRoomForRead(o seasons.Options) seasons.Options {
	o.Limits.Pending = max(o.Limits.Pending, o.Limits.Pending+1) // A sum may overflow.
	o.Limits.PendingBytes = max(o.Limits.PendingBytes, o.Limits.PendingBytes+noOpBytes)
	return o
}
