package machine

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"

	"paxon/internal/readers"
	"paxon/internal/wait"
	"paxon/machine/state"
	"paxon/register"
)

// progress tells other goroutines how far the applier is, also while the machine blocks.
type progress struct {
	next  atomic.Uint64 // trail.Next.
	atCut atomic.Bool   // trail.Held.
	// risen says that the term or the version has changed, and that the part has not been told.
	risen atomic.Bool

	mu      sync.Mutex
	trail   state.Trail
	changed wait.Event
	rounds  []*readers.Round // Those that wait for the applier.
}

// maxRounds bounds progress.rounds. The readers of further rounds wait for each change instead.
const maxRounds = 64

// applied is the first instance that is not applied, 0 without a valid state.
func (p *progress) applied() register.Instance { return register.Instance(p.next.Load()) }

func (p *progress) follow(a *state.Applier) {
	p.mu.Lock()
	defer p.mu.Unlock()
	before := p.trail.Agreed
	p.trail.Follow(a)
	if before.Time = p.trail.Agreed.Time; before != p.trail.Agreed {
		p.risen.Store(true)
	}
	p.next.Store(uint64(p.trail.Next))
	p.atCut.Store(p.trail.Held)
	p.changed.Fire()
	p.rounds = slices.DeleteFunc(p.rounds, func(r *readers.Round) bool {
		reached := r.Next() <= p.trail.Next
		if reached {
			r.End()
		}
		return reached
	})
}

func (p *progress) look(see func(*state.Trail)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	see(&p.trail)
}

// watch returns a channel that is closed at the next change.
func (p *progress) watch() <-chan struct{} {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.changed.Watch()
}

// end ends a round once its instances are applied, so that its readers wake only once.
func (p *progress) end(r *readers.Round) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if r.Next() <= p.trail.Next || len(p.rounds) == maxRounds {
		r.End()
		return
	}
	p.rounds = append(p.rounds, r)
}

// awaitApplied waits until an instance is applied, or an image has replaced it.
func (h *host) awaitApplied(ctx context.Context, l register.Instance) error {
	for {
		changed := h.applier.progress.watch()
		if h.applier.progress.applied() > l {
			return nil
		}
		if err := h.await(ctx, changed); err != nil {
			return err
		}
	}
}
