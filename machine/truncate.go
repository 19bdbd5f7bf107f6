package machine

import (
	"context"
	"fmt"
	"time"

	"paxon/register"
)

// Truncate saves the machine now, and drops all history that is applied. It returns the first instance that
// is left. It waits for a peer that catches up by an image, and for the retry of an image that has failed.
// Replicas also truncate by themselves. A crash may bring the dropped history back for a while.
func (h *host) Truncate(ctx context.Context) (first register.Instance, err error) {
	if err := h.checkReplica(); err != nil {
		return 0, err
	}
	for below := h.applier.progress.applied(); err == nil; {
		if first, _ = h.node.Bounds(); first >= below {
			break
		}
		later := make(chan struct{})
		h.node.Post(func() {
			h.part.Truncate(below)
			time.AfterFunc(h.config.Node.Options.Omega.Interval, func() { close(later) })
		})
		err = h.await(ctx, later)
	}
	if failure := h.snapshotFailure(); err != nil && failure != nil {
		err = fmt.Errorf("%w (the last snapshot has failed: %w)", err, failure)
	}
	return first, err
}

// makeRoom saves the machine and drops its history whenever the disk is nearly full. It first lets the
// machine apply that history, because a start warns before the machine has applied any of it.
func (h *host) makeRoom() {
	if h.await(h.stopped, h.opened) != nil {
		return
	}
	for h.await(h.stopped, h.node.ShortOfRoom()) == nil {
		h.node.Log().Warn("the disk is nearly full: the replica saves its state, and drops its history")
		_, next := h.node.Bounds()
		if h.awaitApplied(h.stopped, next-1) != nil {
			return
		}
		h.node.Post(func() { h.part.Truncate(h.applier.progress.applied()) })
	}
}
