package redis

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"sync/atomic"

	"paxon/kv"
)

// pipeline collects the steps of a batch for a kv.Transactor. The first wait for one of them begins all.
type pipeline struct {
	ctx      context.Context
	steps    []kv.Step
	outcomes []kv.Outcome
	err      error
}

// operate begins a change of one key, or a read if f is nil.
func (c *call) operate(key string, f func(kv.Item) (kv.Item, any)) (end func() (kv.Item, any, error)) {
	const light = 2 << 10
	if f == nil || c.cost <= light {
		return c.start(key, f)
	}
	// Without a quorum an engine may keep a change after its time-out. It must not keep the request then.
	var wanted atomic.Pointer[func(kv.Item) (kv.Item, any)]
	wanted.Store(new(f))
	ended := c.start(key, func(item kv.Item) (kv.Item, any) {
		if f := wanted.Load(); f != nil {
			return (*f)(item)
		}
		return item, nil
	})
	return func() (kv.Item, any, error) {
		defer wanted.Store(nil)
		return ended()
	}
}

func (c *call) start(key string, f func(kv.Item) (kv.Item, any)) (end func() (kv.Item, any, error)) {
	if c.server.transactor == nil {
		return c.server.config.Engine.Begin(cmp.Or(c.extended, c.ctx), key, f)
	}
	p, i := c.addStep(kv.StepOf(key, f))
	return func() (kv.Item, any, error) {
		o := c.outcomeOf(p, i)
		if o.Err != nil {
			return kv.Item{}, nil, o.Err
		}
		return o.Items[0], o.Result, nil
	}
}

// addStep adds a step to the client's next pipeline, and returns its place.
func (c *call) addStep(step kv.Step) (p *pipeline, i int) {
	if c.pending == nil {
		c.pending = &pipeline{ctx: cmp.Or(c.extended, c.ctx)}
	}
	p, step.Blind = c.pending, c.blind
	p.steps = append(p.steps, step)
	return p, len(p.steps) - 1
}

// outcomeOf waits for a step.
func (c *call) outcomeOf(p *pipeline, i int) kv.Outcome {
	if p == c.pending {
		c.pending = nil
		p.outcomes, p.err = c.server.transactor.BeginAll(p.ctx, p.steps)()
	}
	if p.err != nil {
		return kv.Outcome{Err: p.err}
	}
	return p.outcomes[i]
}

// awaitStep is outcomeOf for a caller that has not called waits.
func (c *call) awaitStep(p *pipeline, i int) kv.Outcome {
	c.waits()
	defer c.goesOn()
	return c.outcomeOf(p, i)
}

// together reports whether the call has several keys, which must be one step of the engine. Within a
// transaction each key may be a step of its own.
func (c *call) together() bool { return c.server.transactor != nil && c.steps == nil && !c.single }

func (c *call) keyNames() []string {
	names := make([]string, len(c.keys))
	for i, key := range c.keys {
		names[i] = string(key)
	}
	return names
}

// reading returns the step that reads some keys. It deletes those whose lifetime is over.
func (s *Server) reading(keys []string) kv.Step {
	if !slices.ContainsFunc(keys, s.config.Expiry.Due) {
		return kv.Step{Keys: keys}
	}
	return kv.Step{Keys: keys, Change: func(items []kv.Item) ([]kv.Item, any) {
		for i, item := range items {
			items[i] = s.unlessExpired(keys[i], item)
		}
		return items, nil
	}}
}

// reader returns a function that begins the read of the call's i-th key. With a kv.Transactor, or if the key
// is repeated, all these reads are of one moment.
func (c *call) reader() func(i int) (end func() (current, error)) {
	if c.single && len(c.keys) > 1 {
		end := sync.OnceValues(c.beginRead(c.key))
		return func(int) func() (current, error) { return end }
	}
	if !c.together() {
		return func(i int) func() (current, error) { return c.beginRead(string(c.keys[i])) }
	}
	keys := c.keyNames()
	p, at := c.addStep(c.server.reading(keys))
	return func(i int) func() (current, error) {
		return func() (current, error) {
			o := c.awaitStep(p, at)
			if o.Err != nil {
				return current{}, o.Err
			}
			c.server.watchTTL(keys[i], o.Items[i])
			return c.lookUnlessOverdue(keys[i], o.Items[i])
		}
	}
}

// readAll reads some keys of a kv.Transactor at one moment, and then calls then with their values.
func (c *call) readAll(keys []string, then func([]current) error) error {
	p, at := c.addStep(c.server.reading(keys))
	c.then = func() (err error) {
		o := c.awaitStep(p, at)
		if o.Err != nil {
			return o.Err
		}
		all := make([]current, len(keys))
		for i, item := range o.Items {
			if all[i], err = c.lookUnlessOverdue(keys[i], item); err != nil {
				return err
			}
			all[i].made, all[i].left = true, c.server.config.Expiry.Remaining(keys[i], item)
		}
		return then(all)
	}
	return nil
}

// changeAll is change for several keys, or for one if the engine is no kv.Transactor. The function f returns
// an edit for each key, or none at all.
func (c *call) changeAll(keys []string, f func([]current) ([]edit, any), then func(told any) error) error {
	var end func() (any, error)
	switch {
	case c.steps != nil:
		ended := c.steps.add(keys, c.blind, f)
		end = func() (any, error) { return ended().told, ended().err }
	case c.server.transactor != nil:
		end = c.beginChangeAll(keys, f)
	default:
		return c.change(func(cur current) (edit, any) {
			cur.left, cur.made = c.left(cur), true
			edits, told := f([]current{cur})
			if edits == nil {
				return edit{}, told
			}
			return edits[0], told
		}, func(_ kv.Item, told any) error { return then(told) })
	}
	c.then = func() error {
		told, err := end()
		if err != nil {
			return err
		}
		return then(told)
	}
	return nil
}

// toldAll is the result that a kv.Transactor returns from a change.
type toldAll struct {
	edits  []edit
	result any
}

func (c *call) beginChangeAll(keys []string, f func([]current) ([]edit, any)) (end func() (any, error)) {
	s := c.server
	p, at := c.addStep(kv.Step{Keys: keys, Change: func(items []kv.Item) ([]kv.Item, any) {
		return s.applyAll(keys, items, f)
	}})
	return func() (any, error) {
		o := c.awaitStep(p, at)
		if o.Err != nil {
			return nil, o.Err
		}
		t := o.Result.(toldAll)
		for i, item := range o.Items {
			made := i < len(t.edits) && t.edits[i].kind != keep
			c.watchChange(keys[i], item, made, made && t.edits[i].continues())
			c.batch.copies.note(keys[i], item)
		}
		err, _ := t.result.(error)
		return t.result, err
	}
}

// applyAll applies the function of changeAll to some items. If its result is an error, nothing changes.
func (s *Server) applyAll(
	keys []string, items []kv.Item, f func([]current) ([]edit, any),
) (next []kv.Item, t toldAll) {
	all, exists := make([]current, len(items)), make([]bool, len(items))
	for i, item := range items {
		cur, err := s.toChange(keys[i], item)
		if err != nil {
			return nil, toldAll{result: err}
		}
		cur.made, cur.left = true, s.config.Expiry.RemainingUnseen(keys[i], cur.item)
		all[i], exists[i] = cur, cur.exists
	}
	t.edits, t.result = f(all) // It may change all.
	if _, failed := t.result.(error); failed {
		return nil, toldAll{result: t.result}
	}
	for i := range items {
		var e edit
		if t.edits != nil {
			e = t.edits[i]
		}
		var err error
		if items[i], err = s.edited(items[i], exists[i], e); err != nil {
			return nil, toldAll{result: err}
		}
	}
	return items, t
}
