package kvtest

import (
	"context"
	"slices"
	"strconv"
	"sync"

	"paxon/kv"
)

// Late implements Begin for an engine that wraps another one and replaces its Change or Read. It calls
// e.Change or e.Read only when end is called. Changes therefore take effect in the order in which their
// ends are called.
func Late(
	ctx context.Context, e kv.Engine, key string, f func(kv.Item) (kv.Item, any),
) (end func() (kv.Item, any, error)) {
	return func() (kv.Item, any, error) {
		if f != nil {
			return e.Change(ctx, key, f)
		}
		item, err := e.Read(ctx, key)
		return item, nil, err
	}
}

// Memory is an engine in memory. Its zero value is not ready: use NewMemory.
type Memory struct {
	mu    sync.Mutex
	items map[string]kv.Item
	order []string // All keys that ever existed, the oldest first. A cursor is an index of it.
	see   func(key string, item kv.Item)
}

// NewMemory returns an empty engine.
func NewMemory() *Memory { return &Memory{items: map[string]kv.Item{}} }

// Change implements kv.Engine.
func (m *Memory) Change(
	ctx context.Context, key string, f func(kv.Item) (kv.Item, any),
) (kv.Item, any, error) {
	if err := ctx.Err(); err != nil {
		return kv.Item{}, nil, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	item := m.items[key]
	next, result := f(item)
	if item.Same(next) {
		return item, result, nil
	}
	return m.store(key, next), result, nil
}

// store gives an item the next version of its key, and stores it. The caller holds the lock.
func (m *Memory) store(key string, next kv.Item) kv.Item {
	item, known := m.items[key]
	next.Version = item.Version + 1
	if !next.Exists {
		next.Value = nil
	}
	if !known {
		m.order = append(m.order, key)
	}
	m.items[key] = next
	if m.see != nil {
		m.see(key, next)
	}
	return next
}

// Begin implements kv.Engine.
func (m *Memory) Begin(
	ctx context.Context, key string, f func(kv.Item) (kv.Item, any),
) (end func() (kv.Item, any, error)) {
	item, result, err := Late(ctx, m, key, f)()
	return func() (kv.Item, any, error) { return item, result, err }
}

// Read implements kv.Engine.
func (m *Memory) Read(ctx context.Context, key string) (kv.Item, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.items[key], ctx.Err()
}

// List implements kv.Engine.
func (m *Memory) List(ctx context.Context, cursor uint64, count int) ([]string, uint64, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if cursor >= uint64(len(m.order)) {
		return nil, 0, ctx.Err()
	}
	rest := m.order[cursor:]
	part := rest[:min(max(count, 1), len(rest))]
	next := cursor + uint64(len(part))
	if len(part) == len(rest) {
		next = 0
	}
	exists := slices.DeleteFunc(slices.Clone(part), func(key string) bool { return !m.items[key].Exists })
	return exists, next, ctx.Err()
}

// Watch implements kv.Engine.
func (m *Memory) Watch(see func(key string, item kv.Item)) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.see = see
	for _, key := range m.order {
		see(key, m.items[key])
	}
}

// Info implements kv.Engine.
func (m *Memory) Info() []kv.Section {
	m.mu.Lock()
	defer m.mu.Unlock()
	exist := 0
	for _, item := range m.items {
		if item.Exists {
			exist++
		}
	}
	return []kv.Section{
		{Name: "Engine", Fields: []kv.Field{{Name: "keys_ever", Value: strconv.Itoa(len(m.order))}}},
		{Name: kv.Keyspace, Fields: []kv.Field{{Name: kv.KeyspaceKeys, Value: strconv.Itoa(exist)}}},
	}
}
