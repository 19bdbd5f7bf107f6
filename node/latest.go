package node

import (
	"context"
	"math"

	"paxon/internal/readers"
	"paxon/machine/survey"
	"paxon/node/internal/host"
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
// Concurrent calls share that cost. While more than 32 do, one may notice a cancellation up to 10 ms late.
//
// The error is ctx's, a *NotLearnerError, ErrClosed or the failure of the process.
func (n *Node) AwaitLatest(ctx context.Context) error {
	if err := n.admitRead(ctx); err != nil {
		return err
	}
	next, done := n.latest.queue.Await(ctx)
	if !done {
		return n.host.Cause(ctx)
	}
	return n.awaitBelow(ctx, next)
}

// AwaitKey is AwaitLatest for the messages that may write one key, as survey.Writes judges their payloads.
// While the process holds a seasons.KeyedLease, it waits for no other message. Otherwise it is AwaitLatest.
func (n *Node) AwaitKey(ctx context.Context, key string) error {
	if !n.latest.keyed {
		return n.AwaitLatest(ctx)
	}
	if err := n.admitRead(ctx); err != nil {
		return err
	}
	next, err := host.Ask(ctx, n.host, func() register.Instance {
		if l, known := n.loop.reads.ForKey(key); known {
			return l
		}
		return math.MaxUint64
	})
	if err != nil || n.hasBelow(next) {
		return err
	}
	round, _ := n.latest.queue.Join() // The instances below next may stay undecided.
	defer n.latest.queue.Leave(round)
	for grown := n.grown.Watch(); !n.hasBelow(next); grown = n.grown.Watch() {
		select {
		case <-grown:
		case <-round.Done:
			return n.awaitBelow(ctx, min(next, round.Next()))
		case <-ctx.Done():
			return n.host.Cause(ctx)
		}
	}
	return nil
}

// admitRead returns once the process can read, or says why it cannot.
func (n *Node) admitRead(ctx context.Context) error {
	if err := n.checkLearner(); err != nil {
		return err
	}
	if ctx.Err() != nil {
		return n.host.Cause(ctx)
	}
	return n.AwaitFounding(ctx)
}

// awaitBelow waits until the history has come as far as an instance.
func (n *Node) awaitBelow(ctx context.Context, l register.Instance) error {
	if n.hasBelow(l) { // The usual case takes no lock.
		return nil
	}
	return n.host.Until(ctx, &n.grown, func() bool { return n.hasBelow(l) })
}

func (n *Node) hasBelow(l register.Instance) bool {
	_, next := n.host.Storage.History.Bounds()
	return l <= max(next, 1)
}

// latest is the linearizable reads of a process.
type latest struct {
	queue *readers.Queue
	keyed bool
}

// followReads takes the reads of the parts once they are built.
func (n *Node) followReads(reads *survey.Reads) {
	n.loop.reads = reads
	reads.Lacks = n.lacksSurveys
	end := func(r *readers.Round) { r.End() }
	n.latest = latest{readers.NewQueue(n.host.Stopped, reads, n.inbox.Post, end), reads.Keyed()}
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
