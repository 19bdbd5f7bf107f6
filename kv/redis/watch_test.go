package redis_test

import (
	"context"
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
