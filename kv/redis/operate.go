package redis

import (
	"cmp"
	"context"
	"sync/atomic"

	"paxon/kv"
)

// operate begins an operation of the engine. Its end waits for the outcome.
func (c *call) operate(step kv.Step) (end func() kv.Outcome) {
	const light = 2 << 10
	if step.Change == nil || c.cost <= light {
		return c.start(step)
	}
	// Without a quorum an engine may keep a change after its time-out. It must not keep the request then.
	var wanted atomic.Pointer[func([]kv.Item) ([]kv.Item, any)]
	wanted.Store(new(step.Change))
	step.Change = func(items []kv.Item) ([]kv.Item, any) {
		if f := wanted.Load(); f != nil {
			return (*f)(items)
		}
		return nil, nil
	}
	ended := c.start(step)
	return func() kv.Outcome {
		defer wanted.Store(nil)
		return ended()
	}
}

// pipeline collects the steps of a batch for a kv.Transactor. The first wait for one of them begins all.
type pipeline struct {
	ctx      context.Context
	steps    []kv.Step
	outcomes []kv.Outcome
	err      error
}

func (c *call) start(step kv.Step) (end func() kv.Outcome) {
	if c.server.transactor == nil {
		return c.startAlone(step.Keys[0], step.Change)
	}
	if c.pending == nil {
		c.pending = &pipeline{ctx: cmp.Or(c.extended, c.ctx)}
	}
	p, i := c.pending, len(c.pending.steps)
	p.steps = append(p.steps, step)
	return func() kv.Outcome {
		if p == c.pending {
			c.pending = nil
			c.waits()
			p.outcomes, p.err = c.server.transactor.BeginAll(p.ctx, p.steps)()
			c.goesOn()
		}
		if p.err != nil {
			return kv.Outcome{Err: p.err}
		}
		return p.outcomes[i]
	}
}

// startAlone is start for an engine that is no kv.Transactor.
func (c *call) startAlone(key string, change func([]kv.Item) ([]kv.Item, any)) (end func() kv.Outcome) {
	var f func(kv.Item) (kv.Item, any)
	if change != nil {
		f = func(item kv.Item) (kv.Item, any) {
			next, result := change([]kv.Item{item})
			if next == nil {
				return item, result
			}
			return next[0], result
		}
	}
	ended := c.server.config.Engine.Begin(cmp.Or(c.extended, c.ctx), key, f)
	return func() kv.Outcome {
		c.waits()
		defer c.goesOn()
		item, result, err := ended()
		return kv.Outcome{Items: []kv.Item{item}, Result: result, Err: err}
	}
}

// together reports whether the call has several keys, which must be one step of the engine. Within a
// transaction or a run, each key may be a step of its own.
func (c *call) together() bool { return c.server.transactor != nil && c.steps == nil && !c.single }

func (c *call) keyNames() []string { return asStrings(c.keys) }

func asStrings(all [][]byte) []string {
	texts := make([]string, len(all))
	for i, b := range all {
		texts[i] = string(b)
	}
	return texts
}

// after lets the call wait for end, and then call then.
func (c *call) after(end, then func() error) error {
	c.then = func() error {
		if err := end(); err != nil {
			return err
		}
		return then()
	}
	return nil
}

// beginEach begins an operation for each i from 0 to n-1. Its end waits for all. At most Limits.Pipeline
// operations are in flight, and fewer on long values. After a failure no more are begun, and end returns the
// first error: see also midway.
func (c *call) beginEach(n int, begin func(i int) (end func() error)) (end func() error) {
	together := n
	if c.steps == nil {
		fit := c.server.memory.values.most / max(c.longest, 1)
		together = min(n, c.server.config.Limits.Pipeline, max(fit, 1))
	}
	ends := make([]func() error, together)
	for i := range ends {
		ends[i] = begin(i)
	}
	return func() error {
		var failed error
		changed := false // An operation may have changed its key.
		next := len(ends)
		for i := 0; i < next; i++ {
			at := i % len(ends)
			err := ends[at]()
			if c.command.write && mayHaveEffect(err) {
				changed = true
			}
			if failed == nil {
				failed = err
			}
			if failed == nil && next < n {
				ends[at] = begin(next)
				next++
			}
		}
		if failed != nil && changed {
			return midway(failed)
		}
		return failed
	}
}
