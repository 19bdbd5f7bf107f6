package redis_test

import (
	"context"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/kvtest"
)

// forgetful is a kv.Transactor that forgets the version of a deleted key at once.
type forgetful struct{ kvtest.Transactional }

func (f forgetful) BeginAll(ctx context.Context, steps []kv.Step) (end func() ([]kv.Outcome, error)) {
	forgetting := make([]kv.Step, len(steps))
	for i, step := range steps {
		forgetting[i] = step
		if step.Change == nil {
			continue
		}
		forgetting[i].Change = func(items []kv.Item) ([]kv.Item, any) {
			for k := range items {
				if !items[k].Exists {
					items[k].Version = 0
				}
			}
			return step.Change(items)
		}
	}
	return f.Transactional.BeginAll(ctx, forgetting)
}

// afterWatching watches the missing key k, lets another client send some commands, and returns the answer of
// a transaction that sets k.
func afterWatching(t *testing.T, engine kv.Engine, commands ...string) string {
	t.Helper()
	server := unsplit(t, engine)
	mine, other := talk(t, server), talk(t, server)
	other("SET k old")
	other("DEL k")
	require.Equal(t, "+OK", mine("WATCH k"))
	require.Equal(t, "+OK", other("WATCH k"))
	require.Equal(t, "+OK", other("UNWATCH")) // That must not end the first watch.
	for _, command := range commands {
		other(command)
	}
	require.Equal(t, "+OK", mine("WATCH k")) // Nor must this.
	mine("MULTI")
	mine("SET k 4")
	return mine("EXEC")
}

func TestWatchOfAMissingKey(t *testing.T) {
	for name, open := range map[string]func() kv.Engine{
		"one key":    func() kv.Engine { return kvtest.NewMemory() },
		"transactor": func() kv.Engine { return kvtest.NewTransactional() },
		"forgetful":  func() kv.Engine { return forgetful{kvtest.NewTransactional()} },
	} {
		assert.Equal(t, "*-1", afterWatching(t, open(), "SET k 5", "DEL k"), name)
		assert.Equal(t, "*1 +OK", afterWatching(t, open()), name)
		harmless := []string{"DEL k", "SET k 1 XX", "EXPIRE k 5", "HDEL k f", "GET k", "SET other 1"}
		assert.Equal(t, "*1 +OK", afterWatching(t, open(), harmless...), name)
	}
}

// retrying is an engine that applies each change twice. As with registers, Watch reports the item of the
// first attempt, which is never decided.
type retrying struct {
	kv.Engine
	see func(string, kv.Item)
}

func (r *retrying) Watch(see func(string, kv.Item)) {
	r.see = see
	r.Engine.Watch(see)
}

func (r *retrying) Begin(
	ctx context.Context, key string, f func(kv.Item) (kv.Item, any),
) (end func() (kv.Item, any, error)) {
	if item, err := r.Read(ctx, key); err == nil && f != nil {
		if next, _ := f(item); !item.Same(next) {
			next.Version = item.Version + 1
			r.see(key, next)
		}
	}
	return r.Engine.Begin(ctx, key, f)
}

func TestExecIsNotAbortedByItsOwnAttempt(t *testing.T) {
	assert.Equal(t, "*1 +OK", afterWatching(t, &retrying{Engine: kvtest.NewMemory()}))
	assert.Equal(t, "*-1", afterWatching(t, &retrying{Engine: kvtest.NewMemory()}, "SET k 5", "DEL k"))
}

// blind is a forgetful engine whose Watch reports only deletions, as if each came in one entry with its SET.
type blind struct {
	forgetful
	skips *atomic.Uint64
}

func (b blind) Watch(see func(string, kv.Item)) {
	b.forgetful.Watch(func(key string, item kv.Item) {
		if key == "snapshot" {
			b.skips.Add(1)
		} else if !item.Exists {
			see(key, item)
		}
	})
}

func (b blind) Skips() uint64 { return b.skips.Load() }

// TestWatchAtAProcessThatNeverSeesTheValue has the other client at another process.
func TestWatchAtAProcessThatNeverSeesTheValue(t *testing.T) {
	proposer := func() (mine, other kv.Engine) {
		memory := kvtest.NewMemory()
		return unseeing{memory}, memory
	}
	replica := func() (mine, other kv.Engine) {
		memory := kvtest.NewTransactional()
		return blind{forgetful{memory}, new(atomic.Uint64)}, unseeing{memory}
	}
	for name, c := range map[string]struct {
		open     func() (mine, other kv.Engine)
		commands []string
		want     string
	}{
		"a mere proposer":            {proposer, []string{"SET k 5", "DEL k"}, "*-1"},
		"a mere proposer, untouched": {proposer, []string{"SET k 5 XX", "DEL k"}, "*1 +OK"},
		"one entry":                  {replica, []string{"SET k 5", "DEL k"}, "*-1"},
		"a snapshot":                 {replica, []string{"SET snapshot 1"}, "*-1"},
		"a replica, untouched":       {replica, []string{"SET k 5 XX", "DEL k"}, "*1 +OK"},
	} {
		watching, writing := c.open()
		mine, other := talk(t, unsplit(t, watching)), talk(t, unsplit(t, writing))
		require.Equal(t, "+OK", mine("WATCH k"))
		for _, command := range c.commands {
			other(command)
		}
		mine("MULTI")
		mine("SET k 4")
		assert.Equal(t, c.want, mine("EXEC"), name)
	}
}

// unseeing is an engine whose Watch reports nothing.
type unseeing struct{ kv.Engine }

func (unseeing) Watch(func(string, kv.Item)) {}
