package redis

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/budget"
	"paxon/kv"
	"paxon/kv/kvtest"
)

const stoppedMidway = "-UNKNOWN the outcome is not known: the command has stopped midway: "

// uneven lists its keys in order. It refuses each key that begins with "large", and loses the answer for the
// key "lost".
type uneven struct{ kv.Engine }

func (u uneven) List(ctx context.Context, cursor uint64, count int) ([]string, uint64, error) {
	keys, next, err := u.Engine.List(ctx, cursor, count)
	slices.Sort(keys)
	return keys, next, err
}

func (u uneven) Begin(
	ctx context.Context, key string, f func(kv.Item) (kv.Item, any),
) (end func() (kv.Item, any, error)) {
	if strings.HasPrefix(key, "large") {
		return func() (kv.Item, any, error) { return kv.Item{}, nil, &kv.TooLargeError{} }
	}
	ended := u.Engine.Begin(ctx, key, f)
	return func() (kv.Item, any, error) {
		item, result, err := ended()
		if key == "lost" {
			err = context.DeadlineExceeded
		}
		return item, result, err
	}
}

// exhaust holds all free memory of a budget until the end of the test.
func exhaust(t *testing.T, b *budget.Budget) {
	t.Helper()
	all := b.Share(b.Free())
	require.True(t, all.TryGrow(b.Free()))
	t.Cleanup(all.Release)
}

func TestFlushAllAnswersOOMOnlyWithoutAnEffect(t *testing.T) {
	tight(t, uneven{kvtest.NewMemory()}, func(t *testing.T, s *Server) {
		t.Helper()
		p := connect(t, s)
		require.Equal(t, "+OK", p.ask(numbered(s.config.Limits.Pipeline, "a%d v", "MSET")...))
		require.Equal(t, "+OK", p.ask("SET", "z", strings.Repeat("x", mib)))
		exhaust(t, s.memory.values.long)

		assert.Contains(t, p.ask("FLUSHALL"), stoppedMidway)
		assert.Equal(t, ":1", p.ask("DBSIZE"))

		assert.Equal(t, "-"+errBusy.Error(), p.ask("FLUSHALL"))
		assert.Equal(t, ":1", p.ask("DBSIZE"))
	})
}

func TestASortedSetThatWasCreatedGetsNoOOM(t *testing.T) {
	tight(t, uneven{kvtest.NewMemory()}, func(t *testing.T, s *Server) {
		t.Helper()
		p := connect(t, s)
		exhaust(t, s.memory.values.long)
		exhaust(t, s.memory.values.short)
		add := numbered(900, "1 a-member-with-the-number-%d", "ZADD", "z")

		assert.Contains(t, p.ask(add...), stoppedMidway)
		assert.Equal(t, ":1", p.ask("EXISTS", "z"))

		assert.Equal(t, "-"+errBusy.Error(), p.ask(add...))
	})
}

func TestTheRefusalOfOneKeyHidesNoOtherChange(t *testing.T) {
	tight(t, uneven{kvtest.NewMemory()}, func(t *testing.T, s *Server) {
		t.Helper()
		p := connect(t, s)
		for _, step := range []struct{ command, answer, keys string }{
			{"MSET large1 v large2 v", "-ERR ", ":0"},
			{"MSET a v large v", stoppedMidway, ":1"},
			{"MSET large v b v", stoppedMidway, ":2"},
			{"MSET large v lost v", stoppedMidway, ":3"},
			{"EXISTS a large", "-ERR ", ":3"},
			{"DEL large a", stoppedMidway, ":2"},
			{"DEL b lost", "-UNKNOWN the outcome is not known: no answer", ":0"},
		} {
			assert.Contains(t, p.ask(strings.Fields(step.command)...), step.answer, step.command)
			assert.Equal(t, step.keys, p.ask("DBSIZE"), step.command)
		}
	})
}
