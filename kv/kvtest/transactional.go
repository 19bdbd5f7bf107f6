package kvtest

import (
	"context"
	"slices"

	"paxon/kv"
)

// Transactional is a Memory that is also a kv.Transactor.
type Transactional struct{ *Memory }

// NewTransactional returns an empty engine.
func NewTransactional() Transactional { return Transactional{NewMemory()} }

// ChangeAll implements kv.Transactor.
func (m Transactional) ChangeAll(
	ctx context.Context, keys []string, f func([]kv.Item) ([]kv.Item, any),
) ([]kv.Item, any, error) {
	return kv.Only(m.BeginAll(ctx, []kv.Step{{Keys: keys, Change: f}})())
}

// BeginAll implements kv.Transactor. A blind step gets zero items, and other callers may come between steps.
func (m Transactional) BeginAll(ctx context.Context, steps []kv.Step) (end func() ([]kv.Outcome, error)) {
	if err := ctx.Err(); err != nil {
		return func() ([]kv.Outcome, error) { return nil, err }
	}
	outcomes := make([]kv.Outcome, len(steps))
	for i, step := range steps {
		outcomes[i] = m.run(step)
	}
	return func() ([]kv.Outcome, error) { return outcomes, nil }
}

func (m Transactional) run(step kv.Step) (o kv.Outcome) {
	m.mu.Lock()
	defer m.mu.Unlock()
	before := make([]kv.Item, len(step.Keys))
	if !step.Blind {
		before = m.all(step.Keys)
	}
	var next []kv.Item
	if step.Change != nil {
		next, o.Result = step.Change(slices.Clone(before))
	}
	for i, item := range next {
		if !before[i].Same(item) {
			m.store(step.Keys[i], item)
		}
	}
	o.Items = m.all(step.Keys)
	return o
}

func (m Transactional) all(keys []string) []kv.Item {
	items := make([]kv.Item, len(keys))
	for i, key := range keys {
		items[i] = m.items[key]
	}
	return items
}
