package clients

import (
	"context"
	"sync"
	"testing"

	"github.com/gomodule/redigo/redis"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// library uses a client library of Redis with its default options. It connects, and tries what most programs
// do: values with a lifetime, locks, counters, a transaction, a pipeline and a scan. Its keys begin with its
// name. The result sends INCR once, and leaves it to the library to try again.
type library func(t *testing.T, address string) (incr func(ctx context.Context, key string) (int64, error))

// TestClients has each library use one cluster. Then each sends INCR while no majority answers. The outcome
// is unknown to its caller, but the change must not count twice.
func TestClients(t *testing.T) {
	c := startCluster(t, build(t), "engine: registers")
	incr := map[string]func(context.Context, string) (int64, error){}
	for name, use := range map[string]library{
		"go-redis": useGoRedis, "redigo": useRedigo, "rueidis": useRueidis,
		"ioredis":    program("node", "javascript/ioredis.mjs"),
		"node-redis": program("node", "javascript/node-redis.mjs"),
		"redis-py":   program("/usr/bin/python3", "python/redis_py.py"), // Debian's, as its packages are.
	} {
		// The end of a subtest would end what the result needs.
		t.Log(name)
		incr[name] = use(t, c.address)
	}

	errs := map[string]error{}
	c.withoutMajority(t, func(ctx context.Context) {
		var all sync.WaitGroup
		var mu sync.Mutex
		for name, incr := range incr {
			all.Go(func() {
				_, err := incr(ctx, name+":once")
				mu.Lock()
				defer mu.Unlock()
				errs[name] = err
			})
		}
		all.Wait()
	})
	connection, err := redis.Dial("tcp", c.address)
	require.NoError(t, err)
	defer connection.Close()
	for name, err := range errs {
		t.Logf("%s: %v", name, err)
		assert.Error(t, err, name)
		sent, n := 1, 0
		for err != nil { // The others may need a while to come back.
			sent++
			n, err = redis.Int(connection.Do("INCR", name+":once"))
		}
		assert.LessOrEqual(t, n, sent, "%s has sent INCR again", name)
	}
}
