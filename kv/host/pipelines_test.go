package host_test

import (
	"fmt"
	"strings"
	"testing"

	redigo "github.com/gomodule/redigo/redis"
	"github.com/sirupsen/logrus"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/redistest"
	"paxon/kv/host"
	"paxon/node/secure"
	"paxon/node/secure/securetest"
)

// BenchmarkPipelines sends what libraries commonly put into one pipeline, to three processes of the engine
// ordered in this program, and to a redis-server. All of them fsync.
func BenchmarkPipelines(b *testing.B) {
	set, limiter, pages := [][]any{{"DEL", "board"}, {"MULTI"}}, [][]any{}, [][]any{}
	for i := range 3000 {
		set = append(set, []any{"ZADD", "board", i, fmt.Sprint("player:", i)})
	}
	set = append(set, []any{"EXEC"})
	for i := range 100 {
		key := fmt.Sprint("rate:", i)
		limiter = append(limiter, [][]any{{"MULTI"}, {"INCR", key}, {"EXPIRE", key, 600}, {"EXEC"}}...)
	}
	for i := range 128 {
		pages = append(pages, []any{"SET", fmt.Sprint("page:", i), strings.Repeat("v", 10_000)})
	}
	for _, store := range []string{"redis", host.OrderedEngine} {
		b.Run(store, func(b *testing.B) {
			plain, secured := dialNew(b, store, false), dialNew(b, store, true)
			b.Run("3000-ZADD-in-MULTI", func(b *testing.B) { pipe(b, plain, set) })
			b.Run("100-transactions", func(b *testing.B) { pipe(b, plain, limiter) })
			b.Run("128-SET-of-10KB-with-TLS", func(b *testing.B) { pipe(b, secured, pages) })
		})
	}
}

// dialNew starts a store, and returns a client of it.
func dialNew(b *testing.B, store string, withTLS bool) *redistest.Client {
	b.Helper()
	var options []redigo.DialOption
	var files secure.Files
	if withTLS {
		authority := securetest.New(b)
		config, err := authority.Client().Client("127.0.0.1", logrus.New())
		require.NoError(b, err)
		files = authority.Process("test", 1)
		options = append(options, redigo.DialUseTLS(true), redigo.DialTLSConfig(config))
	}
	if store == "redis" {
		return redistest.Dial(b, startRedis(b, files), options...)
	}
	return redistest.Dial(b, openThree(b, store, false, files), options...)
}

func pipe(b *testing.B, client *redistest.Client, commands [][]any) {
	b.Helper()
	for b.Loop() {
		require.NoError(b, client.Pipeline(commands...).Err())
	}
}
