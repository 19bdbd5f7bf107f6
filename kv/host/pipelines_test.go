package host_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/sirupsen/logrus"
	"github.com/stretchr/testify/require"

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
func dialNew(b *testing.B, store string, withTLS bool) *redis.Client {
	b.Helper()
	options := &redis.Options{ReadTimeout: patience, MaxRetries: -1}
	var files secure.Files
	if withTLS {
		authority := securetest.New(b)
		config, err := authority.Client().Client("127.0.0.1", logrus.New())
		require.NoError(b, err)
		files, options.TLSConfig = authority.Process("test", 1), config
	}
	if store == "redis" {
		options.Addr = startRedis(b, files)
	} else {
		options.Addr = openThree(b, store, false, files)
	}
	client := redis.NewClient(options)
	b.Cleanup(func() { require.NoError(b, client.Close()) })
	return client
}

func pipe(b *testing.B, client *redis.Client, commands [][]any) {
	b.Helper()
	for b.Loop() {
		p := client.Pipeline()
		for _, command := range commands {
			p.Do(b.Context(), command...)
		}
		_, err := p.Exec(b.Context())
		require.NoError(b, err)
	}
}
