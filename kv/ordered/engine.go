package ordered

import (
	"context"
	"sync/atomic"
	"time"

	"paxon/kv"
	"paxon/kv/ordered/internal/items"
	"paxon/machine"
	"paxon/node"
	"paxon/node/metrics"
	"paxon/seasons"
)

// defaultPayload is half of the longest packet of the links.
const defaultPayload = 16 << 20

// Engine is a kv.Transactor at one process.
type Engine struct {
	replica *machine.Replica[*items.State]
	state   *items.State // Only Len, Bytes and Restores may be called outside of Read and View.
	see     atomic.Pointer[func(string, kv.Item)]
	writer  writer
}

// Open starts a process, which the caller closes. The error is one of machine.Open.
//
// One change must fit into a payload. That is 16 MiB, unless the node has Options or Limits.PayloadBytes.
func Open(config machine.Config) (*Engine, error) {
	if config.Node.Options == nil {
		config.Node.Options = new(seasons.DefaultOptions())
		config.Node.Options.Limits.Payload = defaultPayload
	}
	options := config.Node.EffectiveOptions()
	config.Node.Options = &options
	config.Version = max(config.Version, timedVersion)
	e := &Engine{}
	e.writer.init(options.Omega.Timeout)
	e.state = &items.State{Changed: e.changed, Contested: e.writer.contested}
	var err error
	if e.replica, err = machine.Open(config, e.state); err != nil {
		return nil, err
	}
	go e.writer.run(e.replica)
	return e, nil
}

// Close stops the process: see machine.Replica.Close.
func (e *Engine) Close() error {
	err := e.replica.Close()
	<-e.writer.stopped
	return err
}

// Done is closed when the process has stopped.
func (e *Engine) Done() <-chan struct{} { return e.replica.Done() }

// Err says why the process has stopped, and is nil while it runs.
func (e *Engine) Err() error { return e.replica.Err() }

// Node is the process under the engine, for its status and members. The caller must not broadcast there.
func (e *Engine) Node() *node.Node { return e.replica.Node() }

// Status returns the state of the replica.
func (e *Engine) Status(ctx context.Context) (machine.Status, error) { return e.replica.Status(ctx) }

// RewindTime sets back an agreed time that is ahead: see machine.Replica.RewindTime. No lifetime changes.
func (e *Engine) RewindTime(ctx context.Context) (time.Duration, error) {
	return e.replica.RewindTime(ctx)
}

// Monitor returns a new observer of the process, for metrics and probes.
func (e *Engine) Monitor() *metrics.Monitor { return e.replica.Monitor() }

// Len returns how many keys exist at this process.
func (e *Engine) Len() int64 { return e.state.Len() }

// Retries counts the commands of this process that were retried after a conflict.
func (e *Engine) Retries() uint64 { return e.writer.retries.Load() }

// Change implements kv.Engine.
func (e *Engine) Change(
	ctx context.Context, key string, f func(kv.Item) (kv.Item, any),
) (kv.Item, any, error) {
	return e.Begin(ctx, key, f)()
}

// Begin implements kv.Engine.
func (e *Engine) Begin(
	ctx context.Context, key string, f func(kv.Item) (kv.Item, any),
) (end func() (kv.Item, any, error)) {
	ended := e.BeginAll(ctx, []kv.Step{kv.StepOf(key, f)})
	return func() (kv.Item, any, error) {
		after, result, err := kv.Only(ended())
		if err != nil {
			return kv.Item{}, nil, err
		}
		return after[0], result, nil
	}
}

// ChangeAll implements kv.Transactor.
func (e *Engine) ChangeAll(
	ctx context.Context, keys []string, f func([]kv.Item) ([]kv.Item, any),
) ([]kv.Item, any, error) {
	return kv.Only(e.BeginAll(ctx, []kv.Step{{Keys: keys, Change: f}})())
}

// BeginAll implements kv.Transactor. Steps that only read share one read, which end carries out.
func (e *Engine) BeginAll(ctx context.Context, steps []kv.Step) (end func() ([]kv.Outcome, error)) {
	for _, step := range steps {
		if step.Change != nil {
			return e.writer.begin(ctx, steps)
		}
	}
	return func() ([]kv.Outcome, error) { return e.readAll(ctx, steps) }
}

func (e *Engine) readAll(ctx context.Context, steps []kv.Step) ([]kv.Outcome, error) {
	outcomes := make([]kv.Outcome, len(steps))
	for i, step := range steps {
		outcomes[i].Items = make([]kv.Item, len(step.Keys))
	}
	err := e.read(ctx, func(s *items.State) {
		for i, step := range steps {
			for k, key := range step.Keys {
				outcomes[i].Items[k] = s.Get(key)
			}
		}
	})
	if err != nil {
		return nil, err
	}
	return outcomes, nil
}

// Read implements kv.Engine.
func (e *Engine) Read(ctx context.Context, key string) (item kv.Item, err error) {
	err = e.read(ctx, func(s *items.State) { item = s.Get(key) })
	return item, err
}

// List implements kv.Engine. A cursor is a hash of a key, and means the same at all processes.
func (e *Engine) List(ctx context.Context, cursor uint64, count int) (keys []string, next uint64, err error) {
	err = e.read(ctx, func(s *items.State) { keys, next = s.List(cursor, count) })
	return keys, next, err
}

// ListItems implements kv.ItemLister.
func (e *Engine) ListItems(
	ctx context.Context, cursor uint64, count int, see func(key string, item kv.Item),
) (keys []string, next uint64, err error) {
	err = e.read(ctx, func(s *items.State) {
		keys, next = s.List(cursor, count)
		for _, key := range keys {
			see(key, s.Get(key))
		}
	})
	return keys, next, err
}

// Skips counts the snapshots that this process has restored. Watch does not report the changes that one
// skips. The count rises before any caller sees the new state.
func (e *Engine) Skips() uint64 { return e.state.Restores() }

// Count returns how many keys exist. Unlike Len, it is a linearizable read.
func (e *Engine) Count(ctx context.Context) (n int64, err error) {
	err = e.read(ctx, func(s *items.State) { n = s.Len() })
	return n, err
}

func (e *Engine) read(ctx context.Context, see func(*items.State)) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	return e.replica.Read(ctx, see)
}

// Watch implements kv.Engine. Every item that see gets is decided.
func (e *Engine) Watch(see func(key string, item kv.Item)) {
	e.see.Store(&see)
	// A replica without a state has no items yet, and one that has stopped has no watchers.
	_, _ = e.replica.View(func(s *items.State) {
		for key, item := range s.All() {
			see(key, item)
		}
	})
}

func (e *Engine) changed(key string, item kv.Item) {
	if see := e.see.Load(); see != nil {
		(*see)(key, item)
	}
}
