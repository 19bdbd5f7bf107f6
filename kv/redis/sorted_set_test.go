package redis

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv/kvtest"
)

// TestSpread compares a sorted set that is spread with one that is not. Random commands get the same
// answers. The set never loses all members, because only a spread one would then still exist.
func TestSpread(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	member := func() string { return "m" + strconv.Itoa(random.IntN(20)) }
	score := func() string { return strconv.Itoa(random.IntN(10)) }
	commands := []func() string{
		func() string { return fmt.Sprintf("ZADD z %s %s %s %s", score(), member(), score(), member()) },
		func() string { return fmt.Sprintf("ZADD z NX CH %s %s", score(), member()) },
		func() string { return fmt.Sprintf("ZADD z XX GT CH %s %s", score(), member()) },
		func() string { return fmt.Sprintf("ZADD z LT INCR -%s %s", score(), member()) },
		func() string { return fmt.Sprintf("ZINCRBY z %s %s", score(), member()) },
		func() string { return fmt.Sprintf("ZREM z %s %s %s", member(), member(), member()) },
		func() string { return fmt.Sprintf("ZMSCORE z %s %s %s", member(), member(), member()) },
		func() string { return "ZCARD z" },
		func() string { return fmt.Sprintf("ZRANGE z %s %s", score(), score()) },
		func() string { return fmt.Sprintf("ZRANGEBYSCORE z %s +inf WITHSCORES LIMIT 1 5", score()) },
		func() string { return fmt.Sprintf("ZCOUNT z -inf (%s", score()) },
	}
	for _, at := range []int{8, 40, 80} {
		whole, parts := quietServer(t, kvtest.NewMemory()), quietServer(t, kvtest.NewMemory())
		parts.spreadAt = at
		for range 500 {
			command := commands[random.IntN(len(commands))]()
			require.Equal(t, whole.ask("ZADD z 5 stays"), parts.ask("ZADD z 5 stays"))
			require.Equal(t, whole.ask(command), parts.ask(command), command)
		}
		assert.Equal(t, "*1\r\n$1\r\nz\r\n", parts.ask("KEYS *"))
		assert.Equal(t, ":1\r\n", parts.ask("DBSIZE"))
	}
}

// TestSpreadDeleted shows that no register is left of a spread set, whatever command replaces it.
func TestSpreadDeleted(t *testing.T) {
	for _, command := range []string{"DEL z", "SET z x", "FLUSHALL", "MSET z x", "DELEX z"} {
		engine := kvtest.NewMemory()
		s := quietServer(t, engine)
		s.spreadAt = 0
		var all strings.Builder
		for i := range 40 {
			fmt.Fprintf(&all, " %d m%d", i, i)
		}
		assert.Equal(t, ":40\r\n", s.ask("ZADD z"+all.String()))
		keys, _, err := engine.List(t.Context(), 0, 1000)
		require.NoError(t, err)
		assert.Greater(t, len(keys), 20)
		s.ask(command)
		keys, _, err = engine.List(t.Context(), 0, 1000)
		require.NoError(t, err)
		for _, key := range keys {
			assert.Equal(t, "z", key, command)
		}
		s.ask("DEL z")
		assert.Equal(t, ":1\r\n", s.ask("ZADD z 1 m1"), "a new set")
		assert.Equal(t, ":1\r\n", s.ask("ZCARD z"))
	}
}

// TestSpreadRefused has the commands that a spread set cannot take part in.
func TestSpreadRefused(t *testing.T) {
	s := quietServer(t, kvtest.NewMemory())
	s.spreadAt = 0
	assert.Equal(t, ":1\r\n", s.ask("ZADD z 1 a"))
	refused := "-" + errSpread.Error() + "\r\n"
	assert.Equal(t, refused, s.ask("EXPIRE z 10"))
	assert.Equal(t, refused, s.ask("WATCH z"))
	for _, command := range []string{"ZADD z 1 b", "ZCARD z", "ZSCORE z a", "ZREM z a"} {
		conn := &stream{in: strings.NewReader("")}
		c := newClient(s, conn)
		for _, line := range []string{"MULTI", command, "EXEC"} {
			var args [][]byte
			for word := range strings.FieldsSeq(line) {
				args = append(args, []byte(word))
			}
			require.NoError(t, c.take(request{args: args}))
		}
		require.NoError(t, c.carryOut())
		assert.Equal(t, "+OK\r\n+QUEUED\r\n*1\r\n"+refused, conn.out.String()+string(c.out))
		c.stop()
	}
	assert.Equal(t, "*1\r\n$1\r\na\r\n", s.ask("ZRANGE z 0 -1"))
}
