package machine

import (
	"context"
	"errors"
	"fmt"

	"paxon/machine/state"
	"paxon/process"
	"paxon/tob"
)

// ErrNotLeader matches each *NotLeaderError.
var ErrNotLeader = errors.New("machine: this process does not lead")

// NotLeaderError is the error of AsLeader at a process that does not lead.
type NotLeaderError struct {
	// Leader is the process to ask instead, or 0 if this one knows no other leader.
	Leader process.ID
}

func (e *NotLeaderError) Error() string {
	if e.Leader == 0 {
		return fmt.Sprintf("%v, and knows no other leader: try again soon", ErrNotLeader)
	}
	return fmt.Sprintf("%v: send the request to %v", ErrNotLeader, e.Leader)
}

func (*NotLeaderError) Unwrap() error { return ErrNotLeader }

// AsLeader returns a term of this process if it leads the broadcast, and otherwise a *NotLeaderError. Call it
// for each request, and send the request's commands by the Term. A command that has failed at one leader is
// then never applied after a command of the next one.
//
// A leader that holds no term claims one, which costs a command. It then has applied all commands of earlier
// terms. A leader that holds the term asks no peer, so it may be deposed already: reads still need Read.
//
// AsLeader and Lead share one term. So the job of Lead moves to the process that leads, and a program that
// uses both must call Lead at every process.
func (r *Replica[M]) AsLeader(ctx context.Context) (*Term, error) {
	h := r.host
	if err := h.checkLeader(ctx); err != nil {
		return nil, err
	}
	if t := h.ownTerm(); t != nil {
		return t, nil
	}
	if err := h.claim(ctx); err != nil {
		return nil, err
	}
	if t := h.ownTerm(); t != nil {
		return t, nil
	}
	// A second claim would be unsafe. The first may have waited through a partition, while the client of this
	// request gave up, and wrote something newer in the term that has come between.
	return nil, h.notLeader()
}

// checkLeader returns nil if the replica runs, and its process takes itself for the leader.
func (h *host) checkLeader(ctx context.Context) error {
	switch {
	case h.notReplica != nil:
		return h.checkReplica()
	case h.stopped.Err() != nil:
		return h.Err()
	case ctx.Err() != nil:
		return h.cause(ctx)
	case h.node.Leader() != h.node.ID():
		return h.notLeader()
	}
	return nil
}

func (h *host) notLeader() error {
	if leader := h.node.Leader(); leader != h.node.ID() {
		return &NotLeaderError{leader}
	}
	return &NotLeaderError{}
}

// agreed is the version, the time and the term, as far as the replica has applied.
func (h *host) agreed() (a state.Agreed) {
	h.applier.progress.look(func(t *state.Trail) { a = t.Agreed })
	return a
}

// ownTerm returns the last term that is applied, or nil unless this incarnation has claimed that.
func (h *host) ownTerm() *Term {
	t := h.agreed().Term
	if !t.HeldBy(h.node.ID(), h.part.TOB().Incarnation) {
		return nil
	}
	return &Term{h, t.Number, context.Background()}
}

// claim asks for the successor of the last term that this process has delivered. It returns nil once the
// applier has passed the claim, whether or not that has succeeded.
func (h *host) claim(ctx context.Context) error {
	_, next := h.node.Bounds()
	if err := h.Wait(ctx, tob.Position{Instance: next - 1}); err != nil {
		return err
	}
	a := h.agreed()
	if a.Term.HeldBy(h.node.ID(), h.part.TOB().Incarnation) {
		return nil // A concurrent call has claimed it.
	}
	if a.Since == 0 {
		if err := h.beginTerms(ctx); err != nil {
			return err
		}
	}
	_, err := h.do(ctx, entry{Entry: state.Claim(a.Term.Number)})
	if err == nil || isOutdated(ctx, err) || errors.Is(err, errSkipped) {
		return nil
	}
	if e, is := errors.AsType[*commandError](err); is {
		err = e.cause // The outcome of the claim says nothing about the caller's command.
	}
	return fmt.Errorf("machine: no term was claimed: %w", err)
}

// beginTerms broadcasts the first rise, before which a claim has no effect.
func (h *host) beginTerms(ctx context.Context) error {
	if h.hasLiars() {
		return errors.New("machine: AsLeader in a Byzantine cluster whose terms have not begun: " +
			"expected a cluster with a FirstVersion, or an earlier term of Lead")
	}
	sent := make(chan struct{})
	h.node.Post(func() {
		h.part.BeginTime()
		close(sent)
	})
	return h.await(ctx, sent)
}
