package machine

import (
	"context"
	"errors"
	"fmt"
	"time"

	"paxon/internal/wait"
	"paxon/machine/replica"
	"paxon/machine/state"
	"paxon/process"
)

// epoch is where the times of replica.Clocks count from.
func epoch() time.Time { return time.Unix(0, 0).UTC() }

// RewindTime sets an agreed time that is ahead back to the members' clocks, and returns by how much. That is
// 0 if the time is not ahead. It is the one exception to the rule that Command.Time never goes back.
// Deadlines that the machine has computed meanwhile stay as they are.
//
// The replica needs a clock, and a variant without liars. All replicas must be up, and have a build
// with this method.
func (r *Replica[M]) RewindTime(ctx context.Context) (time.Duration, error) {
	h := r.host
	if h.config.Clock == nil || h.hasLiars() {
		return 0, errors.New("machine: RewindTime without a Clock, or among liars: expected a replica " +
			"that compares its clock with those of the members")
	}
	for {
		// A command shows that this replica knows the members, the agreed time and their clocks.
		if _, err := h.do(ctx, entry{Entry: state.Rewind(time.Time{})}); !isOutdated(ctx, err) {
			return 0, err
		}
		var e state.Entry
		var awaits []process.ID
		var clocks replica.Clocks
		done := make(chan struct{})
		h.node.Post(func() {
			clocks = h.part.Clocks()
			e, awaits = h.part.Rewind()
			close(done)
		})
		if err := h.await(ctx, done); err != nil {
			return 0, err
		}
		switch {
		case len(awaits) > 0:
			return 0, fmt.Errorf("machine: the agreed time is ahead, but %v are down or run an earlier "+
				"build: expected all replicas: start, upgrade or remove them, and try again", awaits)
		case clocks.Checked == 0:
			continue
		case e.Kind == 0:
			return 0, nil
		}
		if _, err := h.do(ctx, entry{Entry: e}); isOutdated(ctx, err) {
			continue // Another stamp or rewind has come first.
		} else if err != nil {
			return 0, err
		}
		by := time.Duration(e.Number) - clocks.Checked
		h.node.Log().WithField("by", by.Round(time.Second)).Warn("the agreed time was set back")
		return by, nil
	}
}

// isOutdated reports whether the applier has refused a rewind. The context of a job ends with the same error.
func isOutdated(ctx context.Context, err error) bool {
	return errors.Is(err, ErrTermEnded) && !wait.Ended(ctx, err)
}

// clocksCompared sends the commands that have waited for a comparison, and warns of a wrong time once in
// each Patience. It runs on the event loop.
func (h *host) clocksCompared() {
	h.outbox.broadcast()
	c := h.part.Clocks()
	if c.Checked == 0 || time.Since(h.warned) < h.config.Patience {
		return
	}
	if c.Checked != c.Own {
		h.warned = time.Now()
		h.node.Log().WithField("by", (c.Own-c.Checked).Round(time.Second)).
			WithField("clocks", c.Witnesses).
			Warn("the clock of this process differs from those of the members, so it stamps their time: " +
				"synchronize the clocks")
	}
	var ahead time.Duration
	h.applier.progress.look(func(t *state.Trail) { ahead = c.Ahead(time.Duration(t.Agreed.Time)) })
	if ahead > 0 {
		h.warned = time.Now()
		h.node.Log().WithField("by", ahead.Round(time.Second)).Warn("the agreed time is ahead of the " +
			"clocks, and stands still until then: correct the clocks, then wait or POST /v1/rewind")
	}
}

// describeClocks fills the fields of a Status that follow from the clocks. It runs on the event loop.
func (h *host) describeClocks(s *Status) {
	if c := h.part.Clocks(); c.Checked > 0 {
		s.Clock, s.ClockOffset = epoch().Add(c.Checked), c.Own-c.Checked
		s.Clocks, s.TimeAhead = c.Witnesses, c.Ahead(s.Time.Sub(epoch()))
	}
}
