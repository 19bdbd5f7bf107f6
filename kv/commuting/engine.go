package commuting

import (
	"cmp"
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"

	"github.com/zeebo/xxh3"

	"paxon/kv"
	"paxon/node"
	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/seasons/generalized"
	"paxon/seasons/spring"
	"paxon/tob"
)

// Engine is a kv.Engine at one process.
type Engine struct {
	node        *node.Node
	about       []kv.Field
	replica     replica
	undelivered atomic.Int64 // The commands of this process that have no position yet.

	mu     sync.Mutex
	queues map[string][]*operation // A key has an entry while a goroutine serves it.
}

// defaultPayload has room for a value of 8 MiB, the default limit of package kv/redis, with its key.
const defaultPayload = 9 << 20

// relation names the conflicts of commands.
const relation = "kv"

func compose(recovery generalized.Recovery) (seasons.Variant, error) {
	return seasons.Compose(fall.Season(), spring.Season(), generalized.Season(generalized.Config{
		Recovery: recovery, Relation: generalized.Relation{Name: relation, Conflict: conflict},
	}))
}

// Open starts a process, and replays its history. It sets Composition, Stable and RetainBytes of the
// configuration. The caller closes the engine. The error is one of node.Open or node.Cursor.Next.
//
// A key and its value must fit into one payload. Without Options in the configuration, that is 9 MiB.
func Open(config node.Config, recovery generalized.Recovery) (*Engine, error) {
	v, err := compose(recovery)
	if err != nil {
		return nil, err
	}
	e := &Engine{
		about: []kv.Field{
			{Name: "cluster", Value: config.Cluster},
			{Name: "process", Value: config.Process.String()},
			{Name: "variant", Value: v.Name},
		},
		replica: replica{items: map[string]kv.Item{}, callers: map[uint64]chan<- kv.Item{}},
		queues:  map[string][]*operation{},
	}
	config.Composition, config.Stable, config.RetainBytes = &v, e.replica.stable, 0
	if config.Options == nil {
		config.Options = new(seasons.DefaultOptions())
		config.Options.Limits.Payload = defaultPayload
	}
	if e.node, err = node.Open(config); err != nil {
		return nil, err
	}
	if err := e.replica.replay(e.node.Cursor(tob.Position{})); err != nil {
		return nil, errors.Join(err, e.Close())
	}
	return e, nil
}

// Node is the process under the engine, for its status. The caller must not broadcast there.
func (e *Engine) Node() *node.Node { return e.node }

// Close stops the process: see node.Node.Close.
func (e *Engine) Close() error { return e.node.Close() }

// Done is closed when the process has stopped.
func (e *Engine) Done() <-chan struct{} { return e.node.Done() }

// Err says why the process has stopped, and is nil while it runs.
func (e *Engine) Err() error { return e.node.Err() }

// Change implements kv.Engine.
func (e *Engine) Change(
	ctx context.Context, key string, f func(kv.Item) (kv.Item, any),
) (kv.Item, any, error) {
	return e.Begin(ctx, key, f)()
}

// Read implements kv.Engine.
func (e *Engine) Read(ctx context.Context, key string) (kv.Item, error) {
	item, _, err := e.Begin(ctx, key, nil)()
	return item, err
}

// List implements kv.Engine. The cursor is the first hash of a key that is not listed yet.
func (e *Engine) List(ctx context.Context, cursor uint64, count int) (keys []string, next uint64, err error) {
	if _, err := e.execute(ctx, ctx, command{kind: list}); err != nil {
		return nil, 0, err
	}
	place := func(key string) uint64 { return xxh3.HashString(key) >> 32 }
	keys = slices.DeleteFunc(e.replica.keys(), func(key string) bool { return place(key) < cursor })
	slices.SortFunc(keys, func(a, b string) int { return cmp.Compare(place(a), place(b)) })
	for i := max(count, 1); i < len(keys); i++ {
		if next := place(keys[i]); next != place(keys[i-1]) {
			return keys[:i], next, nil
		}
	}
	return keys, 0, nil
}

// Watch implements kv.Engine.
func (e *Engine) Watch(see func(key string, item kv.Item)) { e.replica.watch(see) }

// Info implements kv.Engine.
func (e *Engine) Info() []kv.Section {
	keys := kv.Field{Name: kv.KeyspaceKeys, Value: strconv.Itoa(e.replica.count())}
	undelivered := kv.Field{Name: "undelivered", Value: strconv.FormatInt(e.undelivered.Load(), 10)}
	return []kv.Section{
		{Name: "Generalized", Fields: append(slices.Clip(e.about), undelivered)},
		{Name: kv.Keyspace, Fields: []kv.Field{keys}},
	}
}

// execute broadcasts a command, and returns the item that it has found when it became stable. The first
// context bounds the wait for room, and the second one the wait for the result.
func (e *Engine) execute(submit, await context.Context, c command) (kv.Item, error) {
	c.id = rand.Uint64()
	payload := c.encode()
	if limit := e.node.PayloadLimit(); len(payload) > limit {
		return kv.Item{}, &node.TooLargeError{Size: len(payload), Limit: limit}
	}
	if err := submit.Err(); err != nil {
		return kv.Item{}, err
	}
	found, cancel := e.replica.expect(c.id)
	defer cancel()
	e.undelivered.Add(1)
	err := e.node.Submit(submit, tob.Broadcast{Payload: payload}, func(tob.Outcome) { e.undelivered.Add(-1) })
	if err != nil {
		e.undelivered.Add(-1)
		return kv.Item{}, err
	}
	select {
	case item := <-found:
		return item, nil
	case <-await.Done():
		return kv.Item{}, await.Err()
	case <-e.Done():
		return kv.Item{}, e.Err()
	}
}
