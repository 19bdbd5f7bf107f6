package machine

import (
	"errors"
	"sync"
	"sync/atomic"

	"paxon/internal/wait"
	"paxon/machine/state"
	"paxon/node"
	"paxon/register"
	"paxon/tob"
)

// applier shares a state.Applier between goroutines.
type applier struct {
	mu      stateLock // Guards state and machine.
	state   *state.Applier
	machine Machine

	progress progress
	wake     chan struct{} // Has a token if there may be work.

	// replayed is closed once the history of the start is applied, or cannot be applied without a peer.
	replayed  chan struct{}
	endReplay func()
	stored    register.Instance // That history ends before this instance.

	// The command that is being applied. The instance is 0 while there is none.
	instance atomic.Uint64
	offset   atomic.Uint32
	blocked  atomic.Pointer[BlockedError] // The last one that watch has found.
}

func (a *applier) init(m Machine) {
	a.machine = m
	a.wake = make(chan struct{}, 1)
	a.replayed = make(chan struct{})
	a.endReplay = sync.OnceFunc(func() { close(a.replayed) })
}

func (a *applier) signal() { wait.Wake(a.wake) }

func (a *applier) current() tob.Position {
	return tob.Position{Instance: register.Instance(a.instance.Load()), Offset: a.offset.Load()}
}

// change calls a function that may change the state, unless the replica has stopped. It publishes the
// progress.
func (h *host) change(do func() error) error {
	a := &h.applier
	a.mu.Lock()
	defer a.mu.Unlock()
	if h.stopped.Err() != nil {
		return h.Err()
	}
	err := do()
	if a.state != nil {
		a.progress.follow(a.state)
		h.outbox.follow(a.state)
	}
	return err
}

// apply is the goroutine that applies the history. It alone calls the callbacks of commands.
func (h *host) apply() {
	for h.Err() == nil {
		next := h.applier.progress.applied()
		h.outbox.endSkipped(next)
		more, err := h.applyFrom(next)
		if h.fail(err); more {
			continue
		}
		select {
		case <-h.applier.wake:
		case <-h.stopped.Done():
		}
	}
	h.outbox.endAll(h.Err())
}

// applyFrom applies some instances, and reports whether more may be ready.
func (h *host) applyFrom(l register.Instance) (more bool, err error) {
	a := &h.applier
	first, next := h.node.Bounds()
	if l < first || l >= a.stored {
		a.endReplay()
	}
	if l < first || l >= next {
		return false, nil
	}
	batches, err := h.readBatches(l)
	if err != nil {
		return false, err
	}
	defer a.instance.Store(0)
	for _, batch := range batches {
		var outcomes []state.Outcome
		a.offset.Store(0)
		a.instance.Store(uint64(l))
		err := h.change(func() (err error) {
			if more = a.state.Next() == l && !a.state.Full(); more {
				outcomes, err = h.applyBatch(batch)
			}
			return err
		})
		if err != nil || !more {
			return false, err
		}
		if a.progress.atCut.Load() {
			h.node.Post(h.part.Held)
		}
		if a.progress.risen.Load() && a.progress.risen.Swap(false) {
			h.node.Post(h.part.Changed)
		}
		h.outbox.answer(outcomes)
		clear(outcomes) // An idle replica holds no result.
		l++
	}
	return more, nil
}

// readBatches returns some batches from an instance on, or none if that instance is dropped or damaged.
func (h *host) readBatches(from register.Instance) ([]register.Value, error) {
	batches, err := h.node.Batches(from)
	if _, unreadable := errors.AsType[*node.UnreadableError](err); unreadable {
		h.applier.endReplay()
		return nil, nil // The part fetches an image from behind that instance.
	}
	return batches, err
}

// applyBatch applies the next instance. The caller holds the lock, so an error stops the process before
// another goroutine finds the state invalid.
func (h *host) applyBatch(batch register.Value) ([]state.Outcome, error) {
	if h.applier.state.AtStart() {
		h.keepFirstImage()
	}
	l := h.applier.state.Next()
	outcomes, err := h.applier.state.Apply(batch)
	if err == nil {
		return outcomes, nil
	}
	if e, panicked := errors.AsType[*PanicError](err); panicked {
		if unchanged, _ := h.node.Batches(l); len(unchanged) > 0 {
			h.applier.state.Reread(e, unchanged[0])
		}
	}
	h.fail(err)
	return outcomes, err
}
