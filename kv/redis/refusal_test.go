package redis_test

import (
	"context"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/kvtest"
	"paxon/kv/redis"
)

// talk returns a function that sends a command on one connection, and returns the parts of its answer with
// spaces between them.
func talk(t *testing.T, server *redis.Server) (ask func(command string) string) {
	t.Helper()
	conn, in := raw(t, server)
	return func(command string) string {
		write(t, conn, string(request(t, command)))
		return strings.Join(parts(t, in), " ")
	}
}

// unsplit serves an engine with the default of Config.SplitCommands.
func unsplit(t *testing.T, engine kv.Engine) *redis.Server {
	t.Helper()
	return start(t, func(c *redis.Config) { c.Engine, c.SplitCommands = engine, false })
}

const astray = "-ERR the last SELECT of this connection was refused"

func TestARefusedSelectKeepsTheConnectionFromTheKeys(t *testing.T) {
	for _, engine := range []kv.Engine{kvtest.NewMemory(), kvtest.NewTransactional()} {
		server := unsplit(t, engine)
		shop, tests := talk(t, server), talk(t, server)
		require.Equal(t, "+OK", shop("SET orders 17"))
		for database, cure := range map[string]string{"1": "SELECT 0", "one": "RESET"} {
			require.Contains(t, tests("SELECT "+database), "-ERR ")
			for _, command := range []string{
				"FLUSHDB", "FLUSHALL", "DEL orders", "GET orders", "SCAN 0", "KEYS *", "DBSIZE",
				"WATCH orders",
			} {
				assert.Contains(t, tests(command), astray, command)
			}
			assert.Equal(t, "+PONG", tests("PING"))
			assert.Equal(t, "+OK", tests("MULTI"))
			assert.Contains(t, tests("DEL orders"), astray)
			assert.Contains(t, tests("EXEC"), "-EXECABORT")
			assert.Equal(t, ":1", shop("EXISTS orders"))

			tests(cure)
			assert.Equal(t, ":1", tests("EXISTS orders"), cure)
		}
	}
}

func TestARefusedSelectDiscardsItsTransaction(t *testing.T) {
	for _, engine := range []kv.Engine{kvtest.NewMemory(), kvtest.NewTransactional()} {
		ask := talk(t, unsplit(t, engine))
		require.Equal(t, "+OK", ask("SET orders 17"))
		require.Equal(t, "+OK", ask("MULTI"))
		assert.Equal(t, "-ERR DB index is out of range", ask("SELECT 1"))
		ask("DEL orders")
		assert.Contains(t, ask("EXEC"), "-EXECABORT Transaction discarded because of: ERR DB index")
		assert.Contains(t, ask("DEL orders"), astray)
		assert.Equal(t, "+OK", ask("SELECT 0"))
		assert.Equal(t, ":1", ask("EXISTS orders"))
	}
}

func assertNamesTheWaysOut(t *testing.T, answer, code string) {
	t.Helper()
	assert.True(t, strings.HasPrefix(answer, code), answer)
	assert.Contains(t, answer, "the engine ordered")
	assert.Contains(t, answer, "splitCommands: true")
}

func TestCommandsOnSeveralKeysAreAtomicOrRefused(t *testing.T) {
	refusing := talk(t, unsplit(t, kvtest.NewMemory()))
	atomic := talk(t, unsplit(t, kvtest.NewTransactional()))
	splitting := talk(t, start(t, nil))
	require.Equal(t, "+OK", refusing("MSET a 0"))
	for _, command := range []string{
		"MSET a 1 b 2", "MGET a b", "EXISTS a b", "TOUCH a b", "EXISTS a a b", "DEL a b", "UNLINK a b",
	} {
		assertNamesTheWaysOut(t, refusing(command), "-CROSSSLOT ")
		answer := atomic(command)
		assert.NotContains(t, answer, "-")
		assert.Equal(t, answer, splitting(command))
	}
	assert.Equal(t, "*1 $1\r\n0", refusing("MGET a"))
	assert.Equal(t, ":0", refusing("EXISTS b"))

	// A transaction is one change, however often it names its key.
	assert.Equal(t, "+OK", refusing("WATCH a a"))
	assert.Equal(t, "+OK", refusing("MULTI"))
	assert.Equal(t, "+QUEUED", refusing("EXISTS a a"))
	assert.Equal(t, "*1 :2", refusing("EXEC"))
}

// tallying counts the operations of an engine.
type tallying struct {
	kv.Engine
	begun atomic.Int64
}

func (c *tallying) Begin(
	ctx context.Context, key string, f func(kv.Item) (kv.Item, any),
) (end func() (kv.Item, any, error)) {
	c.begun.Add(1)
	return c.Engine.Begin(ctx, key, f)
}

// Each command must be one operation of the engine. Otherwise another client could come between.
func TestARepeatedKeyIsOneKey(t *testing.T) {
	for _, splits := range []bool{false, true} {
		engine := &tallying{Engine: kvtest.NewMemory()}
		server := start(t, func(c *redis.Config) { c.Engine, c.SplitCommands = engine, splits })
		ask := talk(t, server)
		for _, c := range [][2]string{
			{"MSET k 1 k 2", "+OK"},
			{"MGET k k", "*2 $1\r\n2 $1\r\n2"},
			{"EXISTS k k k", ":3"},
			{"TOUCH k k", ":2"},
			{"DEL k k", ":1"},
			{"DEL k k", ":0"},
			{"SET k 1", "+OK"},
			{"UNLINK k k", ":1"},
		} {
			assert.Equal(t, c[1], ask(c[0]), c[0])
			assert.EqualValues(t, 1, engine.begun.Swap(0), c[0])
		}
		conn, in := raw(t, server)
		write(t, conn, "SET k 1\r\nEXISTS k k\r\nDEL k k\r\nEXISTS k k\r\n")
		assert.Equal(t, "+OK:2:1:0", line(t, in)+line(t, in)+line(t, in)+line(t, in))
		assert.EqualValues(t, 4, engine.begun.Load())
	}
}

func TestASortedSetIsSpreadOnlyWithSplitCommands(t *testing.T) {
	const members = 800
	add := []any{"ZADD", "z"}
	for i := range members {
		add = append(add, i, strings.Repeat("m", 20)+strconv.Itoa(i))
	}
	whole := dial(t, unsplit(t, kvtest.NewMemory()))
	require.NoError(t, whole.Do(add...).Err())
	assert.EqualValues(t, members, whole.Do("ZCARD", "z").Int())
	assert.Contains(t, whole.Do("INFO", "keyspace").Text(), "keys=1,")

	// Another server, without the setting, finds a set that is spread already.
	engine := kvtest.NewMemory()
	splitting := dial(t, start(t, func(c *redis.Config) { c.Engine = engine }))
	require.NoError(t, splitting.Do(add...).Err())
	ask := talk(t, unsplit(t, engine))
	for _, command := range []string{
		"ZADD z 1 a 2 b", "ZREM z a b", "ZMSCORE z a b", "ZCARD z", "ZCOUNT z 0 1", "ZSCAN z 0",
		"ZRANGE z 0 1", "ZREVRANGE z 0 1", "ZRANGEBYSCORE z 0 1", "ZREVRANGEBYSCORE z 1 0",
	} {
		assertNamesTheWaysOut(t, ask(command), "-ERR the sorted set is spread")
	}
	assert.Equal(t, ":1", ask("ZADD z 1 a"))
	assert.Equal(t, "$1\r\n3", ask("ZINCRBY z 2 a"))
	assert.Equal(t, "$1\r\n3", ask("ZSCORE z a"))
	assert.Equal(t, ":1", ask("ZREM z a"))
	assert.Equal(t, ":1", ask("DEL z"))
	keys, _, err := engine.List(t.Context(), 0, 2000)
	require.NoError(t, err)
	assert.Empty(t, keys)
}
