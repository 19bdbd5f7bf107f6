package host_test

import (
	"fmt"
	"net"
	"os/exec"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/redistest"
	"paxon/internal/ports"
	"paxon/kv/host"
	"paxon/node/secure"
)

// BenchmarkCollections has the figures of kv/README.md for large hashes and sorted sets. One client sends
// one command at a time, to three processes in this program or to a redis-server. All of them fsync.
func BenchmarkCollections(b *testing.B) {
	for _, store := range []string{"redis", host.OrderedEngine, host.DefaultEngine} {
		b.Run(store, func(b *testing.B) {
			var address string
			if store == "redis" {
				address = startRedis(b, secure.Files{})
			} else {
				address = openThree(b, store, false, secure.Files{})
			}
			client := redistest.Dial(b, address)
			for _, size := range []int{100, 1000, 10_000, 100_000} {
				b.Run(strconv.Itoa(size), func(b *testing.B) { measureCollections(b, client, size) })
			}
		})
	}
}

// startRedis starts a redis-server, and returns its address once it listens.
func startRedis(b *testing.B, files secure.Files) (address string) {
	b.Helper()
	free, err := ports.Free(1)
	require.NoError(b, err)
	ip, port, err := net.SplitHostPort(free[0])
	require.NoError(b, err)
	server := exec.CommandContext(b.Context(), "redis-server", "--bind", ip, "--port", port,
		"--dir", b.TempDir(), "--save", "", "--appendonly", "yes", "--appendfsync", "always")
	if !files.IsZero() {
		server.Args = append(server.Args, "--port", "0", "--tls-port", port,
			"--tls-cert-file", files.Cert, "--tls-key-file", files.Key, "--tls-ca-cert-file", files.CA)
	}
	require.NoError(b, server.Start(), "install redis-server, or choose -bench Collections/ordered")
	b.Cleanup(func() { _ = server.Wait() }) // The end of the context has killed it.
	require.Eventually(b, func() bool {
		conn, err := net.Dial("tcp", free[0])
		return err == nil && conn.Close() == nil
	}, patience, 10*time.Millisecond)
	return free[0]
}

func measureCollections(b *testing.B, client *redistest.Client, size int) {
	b.Helper()
	const prime, together = 7919, 5000
	hash, set := fmt.Sprint("hash", size), fmt.Sprint("set", size)
	member := func(i int) string { return "user:" + strconv.Itoa(i%size) }
	for first := 0; first < size; first += together {
		fields, scores := []any{"HSET", hash}, []any{"ZADD", set}
		for i := first; i < min(first+together, size); i++ {
			fields = append(fields, member(i), 100_000+i)
			scores = append(scores, i*prime%1_000_003, member(i))
		}
		require.NoError(b, client.Do(fields...).Err())
		require.NoError(b, client.Do(scores...).Err())
	}
	for _, command := range []func(member string) []any{
		func(m string) []any { return []any{"HGET", hash, m} },
		func(m string) []any { return []any{"HINCRBY", hash, m, 1} },
		func(m string) []any { return []any{"ZSCORE", set, m} },
		func(m string) []any { return []any{"ZINCRBY", set, 1, m} },
		func(string) []any { return []any{"ZREVRANGE", set, 0, 9} },
	} {
		b.Run(fmt.Sprint(command("")[0]), func(b *testing.B) {
			for i := 0; b.Loop(); i += prime {
				require.NoError(b, client.Do(command(member(i))...).Err())
			}
		})
	}
}
