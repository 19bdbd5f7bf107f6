package kv

import (
	"container/heap"
	"context"
	"math/rand/v2"
	"time"

	"golang.org/x/sync/errgroup"
)

// An attempt deletes some items that are due. These bounds keep Run from crowding out the clients when many
// items end at once.
const (
	attemptsAtOnce = 16
	attemptChanges = 16  // The items of an attempt, if each takes a change of its own.
	attemptSteps   = 256 // The items of an attempt with a Transactor, which takes them as one pipeline.
)

// behind is how long an item may wait for its attempt before writers assist. It is well below patience, so
// that the witnesses do not join in and delete the same items.
const behind = 100 * time.Millisecond

// Run expires items until ctx ends, and returns when the last attempt has ended.
func (x *Expiry) Run(ctx context.Context) {
	var attempts errgroup.Group
	defer func() { _ = attempts.Wait() }() // They return no error.
	attempts.SetLimit(attemptsAtOnce)
	most := attemptChanges
	if _, pipelines := x.engine.(Transactor); pipelines {
		most = attemptSteps
	}
	timer := time.NewTimer(0)
	defer timer.Stop()
	for ctx.Err() == nil {
		due, wait := x.takeDue(most, 0)
		if len(due) > 0 {
			attempts.Go(func() error {
				x.expire(ctx, due)
				return nil
			})
			continue
		}
		timer.Reset(min(wait, x.recompare()))
		select {
		case <-ctx.Done():
		case <-x.wake:
		case <-timer.C:
		}
	}
}

// Assist is called by a writer that has set n TTLs, before it sets more. It returns at once unless Run is
// behind. Then it deletes up to twice as many items, so the backlog shrinks however many writers there are.
func (x *Expiry) Assist(ctx context.Context, n int) {
	if n == 0 || ctx.Err() != nil {
		return
	}
	if due, _ := x.takeDue(2*n, behind); len(due) > 0 {
		x.expire(ctx, due)
	}
}

// takeDue removes up to most watches from the heap that have been due for the time late, and returns them. If
// there is none, it returns how long to wait for one.
func (x *Expiry) takeDue(most int, late time.Duration) (due []*watch, wait time.Duration) {
	x.mu.Lock()
	defer x.mu.Unlock()
	now := x.now()
	until := now.Time.Add(-late)
	for len(x.due) > 0 && len(due) < most {
		switch first := x.due[0]; {
		case first.due.After(until):
			return due, first.due.Sub(until)
		case first.end.Left(now) > 0: // The monotonic clock has run fast.
			first.schedule(now)
			heap.Fix(&x.due, 0)
		default:
			due = append(due, heap.Pop(&x.due).(*watch))
		}
	}
	return due, MaxTTL
}

// deleting is the change that deletes the item that w watches, if the key still has that item.
func (w *watch) deleting(item Item) (Item, any) {
	v, err := Decode(item.Value)
	if item.Exists && err == nil && item.Version == w.version && v.lifetime() == w.lifetime {
		return Item{}, nil
	}
	return item, nil
}

// expire makes an attempt for some watches.
func (x *Expiry) expire(ctx context.Context, due []*watch) {
	ctx, cancel := context.WithTimeout(ctx, x.timeout)
	defer cancel()
	if transactor, pipelines := x.engine.(Transactor); pipelines {
		x.expireTogether(ctx, transactor, due)
		return
	}
	ends := make([]func() (Item, any, error), len(due))
	for i, w := range due {
		ends[i] = x.engine.Begin(ctx, w.key, w.deleting)
	}
	for i, w := range due {
		item, _, err := ends[i]()
		x.attempted(w, item, err)
	}
}

func (x *Expiry) expireTogether(ctx context.Context, engine Transactor, due []*watch) {
	steps := make([]Step, len(due))
	for i, w := range due {
		steps[i] = StepOf(w.key, w.deleting)
	}
	outcomes, err := engine.BeginAll(ctx, steps)()
	for i, w := range due {
		switch {
		case err != nil:
			x.attempted(w, Item{}, err)
		case outcomes[i].Err != nil:
			x.attempted(w, Item{}, outcomes[i].Err)
		default:
			x.attempted(w, outcomes[i].Items[0], nil)
		}
	}
}

// attempted takes the item that an attempt has left at the key of w, or its error.
func (x *Expiry) attempted(w *watch, item Item, err error) {
	if err != nil {
		x.log.WithError(err).WithField("key", w.key).Debug("a key did not expire, will try again")
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	switch {
	case x.watches[w.key] != w && x.heard[w.key] != w: // The process has learned more meanwhile.
	case err != nil:
		w.due = time.Now().Add(patience + rand.N(spread))
		x.push(w)
	default:
		x.settle(w, item)
	}
}

// settle ends a watch whose attempt has left an item at its key. That item may be a new one, or another
// version with the same lifetime.
func (x *Expiry) settle(w *watch, item Item) {
	if x.heard[w.key] == w {
		delete(x.heard, w.key)
	} else {
		delete(x.watches, w.key)
	}
	x.noteLocked(w.key, item, witness)
	next, now := x.watches[w.key], x.now()
	if next.covers(w.version, w.lifetime) && w.end.Left(now) < next.end.Left(now) {
		x.move(next, w.end, max(next.role, w.role), now)
	}
}
