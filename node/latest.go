package node

import (
	"context"

	"paxon/internal/readers"
	"paxon/machine/survey"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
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
	round, _ := n.latest.queue.Join()
	defer n.latest.queue.Leave(round)
	select { // The round is also done when the process stops.
	case <-round.Done:
	case <-ctx.Done():
		return n.host.Cause(ctx)
	}
	if n.hasBelow(round.Next()) {
		return nil
	}
	return n.host.Until(ctx, &n.grown, func() bool { return n.hasBelow(round.Next()) })
}

// hasBelow reports whether the history has come as far as an instance.
func (n *Node) hasBelow(l register.Instance) bool {
	_, next := n.host.Storage.History.Bounds()
	return l <= max(next, 1)
}

// latest is the linearizable reads of a process.
type latest struct {
	reads *survey.Reads // It belongs to the event loop.
	queue *readers.Queue
}

// followReads takes the reads of the parts that are being built.
func (n *Node) followReads(reads *survey.Reads) {
	reads.Lacks = n.lacksSurveys
	end := func(r *readers.Round) { r.End() }
	n.latest = latest{reads, readers.NewQueue(n.host.Stopped, reads, n.inbox.Post, end)}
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
