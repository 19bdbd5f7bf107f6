package machine

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"paxon/internal/stale"
	"paxon/node"
	"paxon/register"
	"paxon/tob"
)

const (
	// quorumTime is how long Backup waits for a quorum, as node.Node.Backup does.
	quorumTime = 10 * time.Second
	// mostSurveys bounds the surveys of backups. Each stays until a quorum answers.
	mostSurveys = 1024
)

// AllowStale returns a context with which Backup asks no quorum, as a lone survivor needs it. That backup has
// all commands that its replica has applied, and may lack any number of others. A program that wraps Backup
// must pass its context on.
func AllowStale(ctx context.Context) context.Context { return stale.Allow(ctx) }

// awaitAcknowledged waits until the machine has all that was acknowledged before the call, unless ctx allows
// a stale backup. It differs from CatchUp by its limit, which spares a machine that is merely slow.
func (h *host) awaitAcknowledged(ctx context.Context) error {
	if stale.Allowed(ctx) {
		return nil
	}
	waiting, cancel := context.WithTimeoutCause(ctx, quorumTime, node.ErrNoQuorum)
	defer cancel()
	next, err := h.askQuorum(waiting)
	if err == nil {
		last := tob.Position{Instance: max(next, 1) - 1}
		err = h.Wait(waiting, last)
		if err != nil && !h.stranded() {
			return h.Wait(ctx, last)
		}
	}
	if err == nil || waiting.Err() == nil {
		return cmp.Or(h.Err(), err)
	}
	return fmt.Errorf("machine: Backup: %w: for a stale backup, pass machine.AllowStale(ctx)", err)
}

// askQuorum returns an instance above all acknowledged ones, once this process has delivered those.
func (h *host) askQuorum(ctx context.Context) (register.Instance, error) {
	if ctx.Err() != nil || h.Err() != nil {
		return 0, cmp.Or(h.Err(), h.cause(ctx))
	}
	if h.plain {
		err := h.node.CatchUp(ctx)
		_, next := h.node.Bounds()
		return next, err
	}
	// A survey needs neither a leader nor room on the disks.
	if h.surveys.Acquire(ctx, 1) != nil {
		return 0, h.cause(ctx)
	}
	var next register.Instance
	delivered := make(chan struct{})
	h.node.Post(func() {
		h.readers.survey.Read(func(l register.Instance) {
			h.surveys.Release(1)
			next = l
			close(delivered)
		})
	})
	if err := h.await(ctx, delivered); err != nil {
		return 0, err
	}
	return next, nil
}
