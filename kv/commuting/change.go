package commuting

import (
	"context"
	"errors"
	"slices"

	"paxon/kv"
)

// operation is a change, or a read if f is nil. Its caller reads the outcome once done is closed.
type operation struct {
	ctx  context.Context
	f    func(kv.Item) (kv.Item, any)
	done chan struct{}

	item   kv.Item
	result any
	err    error
}

func (o *operation) abandoned() bool { return o.ctx.Err() != nil }

func (o *operation) end() (kv.Item, any, error) {
	select {
	case <-o.done:
	case <-o.ctx.Done():
	}
	select {
	case <-o.done: // A known outcome counts even if the context has ended since.
		return o.item, o.result, o.err
	default:
		return kv.Item{}, nil, o.ctx.Err()
	}
}

// Begin implements kv.Engine.
func (e *Engine) Begin(
	ctx context.Context, key string, f func(kv.Item) (kv.Item, any),
) (end func() (kv.Item, any, error)) {
	o := &operation{ctx: ctx, f: f, done: make(chan struct{})}
	e.mu.Lock()
	defer e.mu.Unlock()
	queue, served := e.queues[key]
	for len(queue) > 0 && queue[0].abandoned() { // Without a quorum the queue would grow for ever.
		queue = queue[1:]
	}
	if e.queues[key] = append(queue, o); !served {
		go e.serve(key)
	}
	return o.end
}

// serve carries out the operations of a key, with one command in flight, until none waits.
func (e *Engine) serve(key string) {
	for batch := e.take(key); len(batch) > 0; batch = e.take(key) {
		e.finish(key, batch)
	}
}

// finish commits some operations, and tells their callers. If their command is too large, each gets its own.
func (e *Engine) finish(key string, batch []*operation) {
	left, err := e.commit(key, batch)
	_, tooLarge := errors.AsType[*kv.TooLargeError](err)
	for _, o := range left {
		if tooLarge && len(left) > 1 {
			e.finish(key, []*operation{o})
			continue
		}
		if err != nil {
			o.item, o.result, o.err = kv.Item{}, nil, err
		}
		close(o.done)
	}
}

// take empties the queue of a key, or removes it if it is empty.
func (e *Engine) take(key string) []*operation {
	e.mu.Lock()
	defer e.mu.Unlock()
	batch := e.queues[key]
	if e.queues[key] = nil; len(batch) == 0 {
		delete(e.queues, key)
	}
	return batch
}

// commit retries some operations until they take effect together. It returns those that were not abandoned.
func (e *Engine) commit(key string, batch []*operation) ([]*operation, error) {
	for {
		if batch = slices.DeleteFunc(batch, (*operation).abandoned); len(batch) == 0 {
			return nil, nil
		}
		local := e.replica.item(key)
		c := swap(key, local, e.evaluate(batch, local))
		// A command that was submitted is awaited in any case: a retry must know that it has failed.
		found, err := e.execute(batch[0].ctx, context.Background(), c)
		switch {
		case err != nil && batch[0].abandoned():
		case err != nil, found.Version == local.Version:
			return batch, err
		case e.evaluate(batch, found).Version == found.Version: // The command has served as a read.
			return batch, nil
		}
	}
}

// evaluate runs operations in turn on an item, notes their outcomes, and returns the last item.
func (e *Engine) evaluate(batch []*operation, item kv.Item) kv.Item {
	for _, o := range batch {
		next := item
		if o.f != nil {
			next, o.result = o.f(item)
		}
		if !item.Same(next) {
			item = kv.Item{Exists: next.Exists, Version: max(item.Version, e.floor) + 1, Value: next.Value}
		}
		o.item = item
	}
	return item
}
