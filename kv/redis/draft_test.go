package redis_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/kvtest"
	"paxon/kv/redis"
)

// A transaction may go through 64 KB here, which is four times its two collections. So each is encoded once.
func TestATransactionOpensEachCollectionOnce(t *testing.T) {
	const members = 400
	client := dial(t, start(t, func(c *redis.Config) {
		c.Engine, c.Limits.Answer = kvtest.NewTransactional(), 64<<10
	}))
	for round := range 2 {
		var commands [][]any
		for i := range members {
			name := fmt.Sprint("player:", i)
			commands = append(commands,
				[]any{"ZINCRBY", "board", i, name}, []any{"HSET", "names", name, round},
				[]any{"EXPIRE", "board", 1000}, []any{"ZSCORE", "board", name})
		}
		done := client.Transaction(commands...)
		require.NoError(t, done.Err())
		require.NotContains(t, printed(done), "ERR")
		require.Equal(t, fmt.Sprint((round+1)*(members-1)), done.Val().([]any)[len(commands)-1])
	}
	require.EqualValues(t, members, client.Do("ZCARD", "board").Int())
	require.EqualValues(t, members, client.Do("HLEN", "names").Int())
	require.Positive(t, client.Do("TTL", "board").Int())
}

// Each value grows to some 5 KB, and the transaction may go through 64 KB. So no length and no APPEND counts
// as the whole value.
func TestLengthsAndAppendsCostOnlyWhatTheyTouch(t *testing.T) {
	const n = 400
	ask := talk(t, start(t, func(c *redis.Config) {
		c.Engine, c.Limits.Answer = kvtest.NewTransactional(), 64<<10
	}))
	for round := range 2 {
		var want []string
		ask("MULTI")
		for i := round*n + 1; i <= (round+1)*n; i++ {
			for _, command := range []string{
				fmt.Sprint("HSET h v", i, " v"), "HLEN h", fmt.Sprint("ZADD z 1 m", i), "ZCARD z",
				"APPEND s 0123456789", "EXPIRE s 1000", "STRLEN s",
			} {
				ask(command)
			}
			want = append(want, fmt.Sprintf(":1 :%[1]d :1 :%[1]d :%[1]d0 :1 :%[1]d0", i))
		}
		require.Equal(t, strings.Fields(fmt.Sprint("*", 7*n, " ", strings.Join(want, " "))),
			strings.Fields(ask("EXEC")))
	}
	require.Contains(t, ask("GET s"), strings.Repeat("0123456789", 2*n))
}

// A transaction appends in place. That must change neither a copy of the string nor an earlier answer.
func TestAnAppendSparesTheCopiesOfItsString(t *testing.T) {
	ask := talk(t, start(t, func(c *redis.Config) { c.Engine = kvtest.NewTransactional() }))
	for _, command := range []string{
		"MULTI", "APPEND a 111", "APPEND a 2", "GET a", "COPY a b", "APPEND a 3", "APPEND b 4",
		"GET a", "GET b",
	} {
		ask(command)
	}
	require.Equal(t, strings.Fields("*8 :3 :4 $4 1112 :1 :5 :5 $5 11123 $5 11124"),
		strings.Fields(ask("EXEC")))
}

// randomCommand returns a command on one of some keys, mostly for a hash or a sorted set. No lifetime ends or
// shows during a test.
func randomCommand(r *rand.Rand, keys int) string {
	templates := []string{
		"HSET K F V", "HSET K F V F V", "HSET K F LONG", "HSETNX K F V", "HDEL K F", "HDEL K F F F",
		"HINCRBY K F V", "HINCRBYFLOAT K F 0.5", "HGET K F", "HMGET K F F F", "HEXISTS K F", "HSTRLEN K F",
		"HGETALL K", "HLEN K", "ZADD K V F", "ZADD K GT CH V F V F", "ZADD K XX V F", "ZADD K 1 LONG",
		"ZINCRBY K inf F", "ZINCRBY K -inf F", "ZREM K F F F", "ZSCORE K F", "ZMSCORE K F F",
		"ZRANGE K 0 -1 WITHSCORES", "EXPIRE K 1000", "EXPIRE K 1000 NX", "PERSIST K", "EXPIRE K 0", "TYPE K",
		"EXISTS K K", "DEL K", "SET K V", "APPEND K V", "GET K", "APPEND K LONG", "STRLEN K", "ZCARD K",
	}
	if keys > 1 {
		templates = append(templates, "RENAME K K", "COPY K K REPLACE", "MGET K K")
	}
	words := strings.Fields(templates[r.IntN(len(templates))])
	for i, word := range words {
		switch word {
		case "K":
			words[i] = fmt.Sprint("k", r.IntN(keys))
		case "F":
			words[i] = fmt.Sprint("f", r.IntN(4))
		case "V":
			words[i] = fmt.Sprint(r.IntN(5))
		case "LONG":
			words[i] = strings.Repeat("l", 5000+r.IntN(3))
		}
	}
	return strings.Join(words, " ")
}

// Each command outside a transaction opens and encodes its value. The limit is near, so that some fail.
func TestATransactionAnswersAsItsCommandsAlone(t *testing.T) {
	for keys, open := range map[int]func() kv.Engine{
		1: func() kv.Engine { return &retries{Memory: kvtest.NewMemory()} },
		2: func() kv.Engine { return retriesAll{kvtest.NewTransactional()} },
	} {
		serve := func() func(string) string {
			return talk(t, start(t, func(c *redis.Config) {
				c.Engine, c.SplitCommands = open(), false
				c.Limits = redis.Limits{Value: 14_000, Answer: 1 << 22}
			}))
		}
		alone, together, r := serve(), serve(), rand.New(rand.NewPCG(uint64(keys), 0))
		for range 60 {
			commands := make([]string, 1+r.IntN(40))
			want := []string{fmt.Sprint("*", len(commands))}
			together("MULTI")
			for i := range commands {
				commands[i] = randomCommand(r, keys)
				want = append(want, alone(commands[i]))
				together(commands[i])
			}
			words := strings.Fields // Nested arrays come with other separators.
			require.Equal(t, words(strings.Join(want, " ")), words(together("EXEC")), "%.40q", commands)
		}
	}
}
