package machine

import (
	"context"
	"fmt"
	"time"

	"paxon/register"
)

// Truncate saves the machine now, and drops all history that is applied. It returns the first instance that
// is left. It waits for a peer that catches up by an image. If a snapshot that begins during the call fails,
// Truncate returns that error, and the replica keeps trying. Replicas also truncate by themselves. A crash
// may bring the dropped history back for a while.
func (r *Replica[M]) Truncate(ctx context.Context) (first register.Instance, err error) {
	h := r.host
	if err := h.checkReplica(); err != nil {
		return 0, err
	}
	var fresh bool     // All snapshots from before the call have ended.
	var earlier *error // The failure of the last of them.
	for below := h.applier.progress.applied(); err == nil; {
		if first, _ = h.node.Bounds(); first >= below {
			break
		}
		var needsImage bool
		later := make(chan struct{})
		h.node.Post(func() {
			if !fresh {
				fresh, earlier = h.part.EndPause(), h.counts.unwritten.Load()
			}
			h.part.Truncate(below)
			needsImage = h.part.DropsBehindImages() && h.images.Newest().Next < below
			time.AfterFunc(h.config.Node.Options.Omega.Interval, func() { close(later) })
		})
		err = h.await(ctx, later)
		failure := h.counts.unwritten.Load()
		if err == nil && needsImage && fresh && failure != nil && failure != earlier {
			return first, fmt.Errorf("machine: Truncate needs a snapshot, which has failed: %w", *failure)
		}
	}
	if failure := h.snapshotFailure(); err != nil && failure != nil {
		err = fmt.Errorf("%w (the last snapshot has failed: %w)", err, failure)
	}
	return first, err
}

// makeRoom saves the machine and drops its applied history whenever the disk is nearly full. A start warns
// before the machine has applied the history that it has found, so that warning is put off. No other one is:
// the log could use up the disk before a machine that lags has caught up.
func (h *host) makeRoom() {
	if h.await(h.stopped, h.opened) != nil {
		return
	}
	_, found := h.node.Bounds()
	for first := true; h.await(h.stopped, h.node.ShortOfRoom()) == nil; first = false {
		h.node.Log().Warn("the disk is nearly full: the replica saves its state, and drops its history")
		if first {
			h.spawn(func() { h.dropOnceApplied(found - 1) })
		} else {
			h.dropApplied()
		}
	}
}

// dropOnceApplied waits until an instance is applied, and then calls dropApplied.
func (h *host) dropOnceApplied(l register.Instance) {
	if h.awaitApplied(h.stopped, l) == nil {
		h.dropApplied()
	}
}

// dropApplied asks the replica to save the machine, and to drop the history that it has applied.
func (h *host) dropApplied() {
	h.node.Post(func() { h.part.Truncate(h.applier.progress.applied()) })
}
