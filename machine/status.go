package machine

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"paxon/machine/state"
	"paxon/machine/survey"
	"paxon/node"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// Status is the state of a replica. Node().Status has that of its process.
type Status struct {
	// The history has the instances from First to below Next.
	First register.Instance `json:"first"`
	Next  register.Instance `json:"next"`
	// Applied is the first instance that is not applied, or 0 without a valid state.
	Applied register.Instance `json:"applied"`
	// Sum is a hash of all results. Replicas with the same Applied have the same Sum.
	Sum uint64 `json:"sum"`
	// Image is the first instance that the newest snapshot lacks, 0 without one. ImageSize is its size.
	Image     register.Instance `json:"image"`
	ImageSize int64             `json:"imageSize"`
	// Written and Fetched count the images since the start.
	Written uint64 `json:"written"`
	Fetched uint64 `json:"fetched"`
	// Failed counts the images since the start that could not be written.
	Failed uint64 `json:"failed,omitempty"`
	// SnapshotFailure is why the last snapshot could not be written, also for a backup. It is empty after a
	// success. It is also set while a snapshot has written nothing for Config.Silence.
	SnapshotFailure string `json:"snapshotFailure,omitempty"`
	// NeedsImage says that the replica waits for a snapshot, or restores one.
	NeedsImage bool `json:"needsImage"`
	// DamagedImage is the path of a damaged snapshot, until a later state is durable.
	DamagedImage string `json:"damagedImage,omitempty"`
	// ImagesDiffer says that snapshots differ: the replica has logged a *DisputeError since its start.
	ImagesDiffer bool `json:"imagesDiffer,omitempty"`
	// Reads is how Read finds the latest state with this variant.
	Reads survey.Method `json:"reads"`
	// Blocked is set while one command takes longer than Config.Patience.
	Blocked *BlockedError `json:"blocked,omitempty"`
	// Stalled says that the oldest unapplied instance is older than Config.Patience, or than the start of the
	// process. The replica is not ready then.
	Stalled bool `json:"stalled,omitempty"`
	// Version is the version in force, and Time the agreed time.
	Version uint32    `json:"version,omitempty"`
	Time    time.Time `json:"time,omitzero"`
	// Term is the number of the last term, and Holder the process that has claimed it. Its job may be over.
	Term   uint64     `json:"term,omitempty"`
	Holder process.ID `json:"holder,omitempty"`
	// Awaits names the replicas that hold back Config.Version, or the beginning of terms and time, such as
	// "p2 p3". They are down, or run an older build. It is no slice, so that a Status is comparable.
	Awaits string `json:"awaits,omitempty"`
	// Clock is the time that this replica would stamp. It is zero without a clock, and while the
	// replica waits for the clocks of the members.
	Clock time.Time `json:"clock,omitzero"`
	// Clocks counts the members' clocks that Clock follows from. It takes two to overrule one that is ahead.
	Clocks int `json:"clocks,omitempty"`
	// ClockOffset is how far Config.Clock is ahead of the members' clocks, or behind them if it is negative.
	// TimeAhead is how far Time is ahead of those. Both are 0 while they are within the tolerance.
	ClockOffset time.Duration `json:"clockOffset,omitempty"`
	TimeAhead   time.Duration `json:"timeAhead,omitempty"`
}

// Status returns the state of the replica, also while its machine blocks.
func (r *Replica[M]) Status(ctx context.Context) (Status, error) { return r.host.Status(ctx) }

func (h *host) Status(ctx context.Context) (Status, error) {
	if err := h.checkReplica(); err != nil {
		return Status{}, err
	}
	s := Status{Written: h.counts.written.Load(), Fetched: h.counts.fetched.Load(), Blocked: h.blocked()}
	s.ImagesDiffer, s.Failed = h.counts.disputed.Load(), h.counts.failed.Load()
	s.DamagedImage, _ = h.images.Damaged()
	done := make(chan struct{})
	h.node.Post(func() {
		newest := h.images.Newest()
		s.First, s.Next = h.node.Bounds()
		s.Image, s.ImageSize, s.NeedsImage = newest.Next, newest.Size, h.part.Lacks()
		h.applier.progress.look(func(t *state.Trail) {
			a := t.Agreed
			s.Applied, s.Sum = t.Next, t.Sum
			s.Version, s.Time, s.Term, s.Holder = a.Version, a.Now(), a.Term.Number, a.Term.Holder
		})
		s.Awaits, s.Stalled = h.awaited(), h.part.Stalled()
		if err := h.snapshotFailure(); err != nil {
			s.SnapshotFailure = err.Error()
		}
		h.describeClocks(&s)
		h.reviewWarnings(&s)
		if !h.plain {
			s.Reads = h.readers.survey.Method()
		}
		close(done)
	})
	if err := h.await(ctx, done); err != nil {
		return Status{}, err
	}
	return s, nil
}

// watch logs an applier or a snapshot that makes no progress, and stops the replica with its process.
func (h *host) watch() {
	var before tob.Position
	for tick := time.Tick(h.config.Patience); ; {
		select {
		case <-tick:
		case <-h.node.Done():
			h.stop(h.node.Err())
			return
		case <-h.stopped.Done():
			return
		}
		now := h.applier.current()
		if now == before && now.Instance > 0 && h.blocked() == nil {
			e := &BlockedError{now, h.config.Patience}
			h.applier.blocked.Store(e)
			h.node.Log().WithError(e).Error("the machine blocks")
		}
		if before = now; h.stranded() {
			h.node.Log().Warn(errStranded.Error())
		}
		if err := h.checkSilent(); err != nil {
			h.node.Log().WithError(err).Warn("the machine's snapshot is silent")
		}
		h.node.Post(h.logAwaited)
		h.node.Post(h.logStalled)
	}
}

// awaited is Status.Awaits. It runs on the event loop.
func (h *host) awaited() string { return strings.Trim(fmt.Sprint(h.part.Awaits()), "[]") }

// logAwaited names the replicas that hold back a rise. It runs on the event loop.
func (h *host) logAwaited() {
	if awaits := h.awaited(); awaits != "" {
		h.node.Log().WithField("replicas", awaits).Warn("a new version, or the beginning of " +
			"terms and time, waits for replicas that are down or older: start, upgrade or remove them")
	}
}

// logStalled runs on the event loop.
func (h *host) logStalled() {
	if err := h.lag(); err != nil && !h.stranded() && h.part.Stalled() {
		h.node.Log().WithError(err).Warn("the machine is too far behind to serve")
	}
}

// lag says how far the applier is behind, and is nil if it is not.
func (h *host) lag() error {
	_, next := h.node.Bounds()
	if applied := h.applier.progress.applied(); 0 < applied && applied < next {
		return fmt.Errorf("the machine of %v has not applied %d of the delivered instances: if that lasts, "+
			"use another replica", h.node.ID(), next-applied)
	}
	return nil
}

// blocked returns an error that belongs to the caller, or nil if the machine does not block.
func (h *host) blocked() *BlockedError {
	if e := h.applier.blocked.Load(); e != nil && e.At == h.applier.current() {
		return new(*e)
	}
	return nil
}

var errStranded = errors.New("the replica restores a snapshot, or waits for a peer that has one")

func (h *host) stranded() bool {
	first, _ := h.node.Bounds()
	return h.config.Node.Composition.Roles.Keeps(h.node.ID()) && h.applier.progress.applied() < first
}

// explain adds the likely reason to the error of a caller that has given up.
func (h *host) explain(err error) error {
	switch blocked, founding, lag := h.blocked(), h.node.Founding(), h.lag(); {
	case blocked != nil:
		return fmt.Errorf("%w (%w)", err, blocked)
	case founding != nil:
		return fmt.Errorf("%w (%w) (%w)", err, node.ErrNoLeader, founding)
	case h.node.Leader() == 0:
		return fmt.Errorf("%w (%w)", err, node.ErrNoLeader)
	case h.stranded():
		return fmt.Errorf("%w (%w)", err, errStranded)
	case lag != nil:
		return fmt.Errorf("%w (%w)", err, lag)
	}
	return err
}
