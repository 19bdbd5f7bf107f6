package redis_test

import (
	"context"
	"strconv"
	"strings"
	"testing"
	"time"

	goredis "github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"paxon/kv/kvtest"
	"paxon/kv/ordered"
	"paxon/kv/redis"
	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
)

// openOrdered starts a cluster of the engine ordered in memory. A change may have a megabyte.
func openOrdered(t *testing.T, processes int) (all []*ordered.Engine) {
	t.Helper()
	nodetest.New(t, nodetest.Config{Processes: processes, Open: func(c node.Config) (*node.Node, error) {
		c.Options.Limits.Payload = 1 << 20
		e, err := ordered.Open(machine.Config{Node: c})
		if err != nil {
			return nil, err
		}
		all = append(all, e)
		return e.Node(), nil
	}})
	return all
}

// patience is a time limit that a busy machine does not reach.
const patience = time.Minute

// serveOrdered returns a client of each process.
func serveOrdered(t *testing.T, processes int) (all []*goredis.Client) {
	t.Helper()
	for _, e := range openOrdered(t, processes) {
		server := start(t, func(c *redis.Config) { c.Engine, c.Timeout = e, patience })
		client := goredis.NewClient(&goredis.Options{
			Addr: server.Addr().String(), MaxRetries: -1, ReadTimeout: patience,
		})
		t.Cleanup(func() { assert.NoError(t, client.Close()) })
		all = append(all, client)
	}
	return all
}

// TestAtomic shows KR7 and KR1. Each process changes two keys by another kind of command, and each read finds
// them equal. A pipeline raises x before flag.
func TestAtomic(t *testing.T) {
	clients := serveOrdered(t, 3)
	group, ctx := errgroup.WithContext(t.Context())
	for p, change := range []func(goredis.Pipeliner, int){
		func(p goredis.Pipeliner, i int) { p.MSet(ctx, "a", i, "b", i) },
		func(p goredis.Pipeliner, _ int) { p.Del(ctx, "a", "b") },
		func(p goredis.Pipeliner, _ int) {
			p.Do(ctx, "MULTI")
			p.Do(ctx, "INCR", "a")
			p.Do(ctx, "INCR", "b")
			p.Do(ctx, "EXEC")
		},
	} {
		group.Go(func() error {
			for i := range 40 {
				if _, err := clients[p].Pipelined(ctx, func(pipe goredis.Pipeliner) error {
					pipe.Incr(ctx, "x")
					pipe.Incr(ctx, "flag")
					change(pipe, i)
					return nil
				}); err != nil {
					return err
				}
				checkAtomic(ctx, t, clients[(p+i)%3])
			}
			return nil
		})
	}
	require.NoError(t, group.Wait())
	assert.Equal(t, []any{"120", "120"}, clients[0].MGet(t.Context(), "x", "flag").Val())
}

func checkAtomic(ctx context.Context, t *testing.T, client *goredis.Client) {
	t.Helper()
	var found struct {
		A    string `redis:"a"`
		B    string `redis:"b"`
		X    int    `redis:"x"`
		Flag int    `redis:"flag"`
	}
	assert.NoError(t, client.MGet(ctx, "a", "b", "x", "flag").Scan(&found))
	assert.Equal(t, found.A, found.B)
	assert.GreaterOrEqual(t, found.X, found.Flag)
}

// TestLargeAtomic shows that a large sorted set can be in a transaction, and that too large a change does
// nothing.
func TestLargeAtomic(t *testing.T) {
	client, ctx := serveOrdered(t, 1)[0], t.Context()
	members := make([]goredis.Z, 3000)
	for i := range members {
		members[i] = goredis.Z{Score: float64(i), Member: "member " + strconv.Itoa(i)}
	}
	require.NoError(t, client.ZAdd(ctx, "z", members...).Err())
	_, err := client.TxPipelined(ctx, func(p goredis.Pipeliner) error {
		p.ZIncrBy(ctx, "z", 5000, "member 1500")
		return p.Rename(ctx, "z", "board").Err()
	})
	require.NoError(t, err)
	require.NoError(t, client.ZRem(ctx, "board", "member 2999").Err())
	assert.Equal(t, []string{"member 2998", "member 1500"}, client.ZRange(ctx, "board", -2, -1).Val())

	half := strings.Repeat("x", 1<<19)
	require.ErrorContains(t, client.MSet(ctx, "a", half, "b", half).Err(), "ERR the change has 1048")
	assert.Equal(t, []string{"board"}, client.Keys(ctx, "*").Val())
	assert.Contains(t, client.Info(ctx, "transactions").Val(),
		"transaction_keys:any\r\ntransactions_committed:1")
}

// TestWatchLimit shows KR4 for the keys of WATCH.
func TestWatchLimit(t *testing.T) {
	conn, in := raw(t, start(t, func(c *redis.Config) {
		c.Engine, c.Limits.Arguments = kvtest.NewTransactional(), 3
	}))
	write(t, conn, "WATCH a b\r\nWATCH b c\r\nWATCH d\r\n")
	assert.Equal(t, "+OK+OK", line(t, in)+line(t, in))
	assert.Contains(t, line(t, in), "-ERR a connection may watch 3 keys")
}
