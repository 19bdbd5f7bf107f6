package redis_test

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"paxon/internal/harness/redistest"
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
func serveOrdered(t *testing.T, processes int) (all []*redistest.Client) {
	t.Helper()
	for _, e := range openOrdered(t, processes) {
		server := start(t, func(c *redis.Config) { c.Engine, c.Timeout = e, patience })
		all = append(all, dial(t, server))
	}
	return all
}

// TestAtomic shows KR7 and KR1. Each process changes two keys by another kind of command, and each read finds
// them equal. A pipeline raises x before flag.
func TestAtomic(t *testing.T) {
	clients := serveOrdered(t, 3)
	var group errgroup.Group
	for p, change := range []func(i int) [][]any{
		func(i int) [][]any { return [][]any{{"MSET", "a", i, "b", i}} },
		func(int) [][]any { return [][]any{{"DEL", "a", "b"}} },
		func(int) [][]any { return [][]any{{"MULTI"}, {"INCR", "a"}, {"INCR", "b"}, {"EXEC"}} },
	} {
		group.Go(func() error {
			for i := range 40 {
				commands := append([][]any{{"INCR", "x"}, {"INCR", "flag"}}, change(i)...)
				if err := clients[p].Pipeline(commands...).Err(); err != nil {
					return err
				}
				checkAtomic(t, clients[(p+i)%3])
			}
			return nil
		})
	}
	require.NoError(t, group.Wait())
	assert.Equal(t, []any{"120", "120"}, clients[0].Do("MGET", "x", "flag").Val())
}

func checkAtomic(t *testing.T, client *redistest.Client) {
	t.Helper()
	found, err := client.Do("MGET", "a", "b", "x", "flag").Texts()
	if !assert.NoError(t, err) {
		return
	}
	assert.Equal(t, found[0], found[1])
	x, _ := strconv.Atoi(found[2]) // A missing key counts as 0.
	flag, _ := strconv.Atoi(found[3])
	assert.GreaterOrEqual(t, x, flag)
}

// TestLargeAtomic shows that a large sorted set can be in a transaction, and that too large a change does
// nothing.
func TestLargeAtomic(t *testing.T) {
	client := serveOrdered(t, 1)[0]
	add := []any{"ZADD", "z"}
	for i := range 3000 {
		add = append(add, i, "member "+strconv.Itoa(i))
	}
	require.NoError(t, client.Do(add...).Err())
	done := client.Transaction([]any{"ZINCRBY", "z", 5000, "member 1500"}, []any{"RENAME", "z", "board"})
	require.Equal(t, []any{"6500", "OK"}, done.Val())
	require.NoError(t, client.Do("ZREM", "board", "member 2999").Err())
	assert.Equal(t, []any{"member 2998", "member 1500"}, client.Do("ZRANGE", "board", -2, -1).Val())

	half := strings.Repeat("x", 1<<19)
	require.ErrorContains(t, client.Do("MSET", "a", half, "b", half).Err(), "ERR the change has 1048")
	assert.Equal(t, []any{"board"}, client.Do("KEYS", "*").Val())
	assert.Contains(t, client.Do("INFO", "transactions").Text(),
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
