//go:build long

package command

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/shell"
)

// bank is clients that transfer amounts between accounts. Each transfer also counts itself, in a last key.
type bank struct {
	t            *testing.T
	keys         []string
	acknowledged atomic.Int64
	begun        atomic.Int64
	stop         func()
}

// openBank starts two clients at each of some processes.
func (p *kvProcesses) openBank(at ...int) *bank {
	b := &bank{t: p.t, keys: []string{"a", "b", "c", "d", "e", "transfers"}}
	ctx, cancel := context.WithCancel(p.t.Context())
	var clients sync.WaitGroup
	for _, id := range append(at, at...) {
		clients.Go(func() {
			client := redisClient(p.redis[id-1])
			defer client.Close()
			for pause := time.Tick(2 * time.Millisecond); ctx.Err() == nil; <-pause {
				b.transfer(ctx, client)
				_ = b.audit(ctx, client) // The process may be down.
			}
		})
	}
	b.stop = func() {
		cancel()
		clients.Wait()
	}
	p.t.Cleanup(b.stop)
	return b
}

func (b *bank) transfer(ctx context.Context, client *redis.Client) {
	b.begun.Add(1)
	_, err := client.TxPipelined(ctx, func(tx redis.Pipeliner) error {
		amount := rand.Int64N(100)
		tx.DecrBy(ctx, b.keys[rand.IntN(5)], amount)
		tx.IncrBy(ctx, b.keys[rand.IntN(5)], amount)
		return tx.Incr(ctx, b.keys[5]).Err()
	})
	if err == nil {
		b.acknowledged.Add(1)
	}
}

// audit checks that the sum is 0, and that each acknowledged transfer has counted once. The error is that of
// the read.
func (b *bank) audit(ctx context.Context, client *redis.Client) error {
	least := b.acknowledged.Load()
	values, err := client.MGet(ctx, b.keys...).Result()
	if err != nil {
		return err
	}
	var n [6]int64
	for i, value := range values {
		n[i], _ = strconv.ParseInt(fmt.Sprint(value), 10, 64) // 0 if there is none.
	}
	assert.Zero(b.t, n[0]+n[1]+n[2]+n[3]+n[4], "the sum of %v", n[:5])
	assert.GreaterOrEqual(b.t, n[5], least)
	assert.LessOrEqual(b.t, n[5], b.begun.Load())
	return nil
}

// more waits for further transfers.
func (b *bank) more() {
	b.t.Helper()
	enough := b.acknowledged.Load() + 50
	require.Eventually(b.t, func() bool { return b.acknowledged.Load() >= enough },
		time.Minute, time.Millisecond)
}

// close stops the clients, and audits at some processes.
func (b *bank) close(p *kvProcesses, at ...int) {
	b.t.Helper()
	b.stop()
	for _, id := range at {
		client := redisClient(p.redis[id-1])
		require.Eventually(b.t, func() bool { return b.audit(b.t.Context(), client) == nil },
			time.Minute, 10*time.Millisecond)
		require.NoError(b.t, client.Close())
	}
}

// TestKVTransfers kills processes of the engine ordered during transactions, each alone and then all.
func TestKVTransfers(t *testing.T) {
	p := startKV(t, 3, "engine: ordered")
	b := p.openBank(1, 2, 3)
	for _, killed := range [][]int{{1}, {2}, {3}, {1, 2, 3}} {
		b.more()
		for _, id := range killed {
			p.kill(id)
		}
		if len(killed) == 1 {
			b.more()
		}
		for _, id := range killed {
			p.start(id)
		}
	}
	b.more()
	b.close(p, 1, 2, 3)
}

// TestKVOrderedMembers adds a learner and a member during transactions, and replaces the first process, which
// is lost. A removed process that runs ends by itself.
func TestKVOrderedMembers(t *testing.T) {
	p := startKV(t, 5, "engine: ordered")
	members := func(args ...string) string { return p.members(append(args, "--to", p.redis[1])...) }
	b := p.openBank(2, 4, 5)
	b.more()
	p.start(4)
	assert.Equal(t, "members: 1 2 3, only proposers: 4\n", members("add", "--proposer", "4="+p.links[3]))
	p.kill(1)
	p.start(5)
	assert.Equal(t, "members: 2 3 5, only proposers: 4\n", members("replace", "1", "5="+p.links[4]))
	b.more()
	assert.Equal(t, "members: 2 3 4 5\n", members("add", "4="+p.links[3]))
	assert.Equal(t, "members: 2 4 5\n", members("remove", "3"))
	assert.Contains(t, members("list"), "\nretired: 1 3\n")
	removed := p.running[3]
	delete(p.running, 3)
	require.NoError(t, removed.Wait())
	b.more()
	b.close(p, 2, 4, 5)

	for expected, args := range map[string][]string{
		"expected REMOVE 4":           {"remove", "--proposer", "4"},
		`"paxon kv members remove 4"`: {"add", "6=" + p.links[3]},
		"p1":                          {"add", "1=" + p.links[0]},
	} {
		r := paxon(t, "", append([]string{"kv", "members", "--to", p.redis[1]}, args...)...)
		assert.Equal(t, shell.StatusFailure, r.status)
		assert.Contains(t, r.stderr, expected)
	}
}

// TestKVCancel calls off a replacement whose newcomer never runs.
func TestKVCancel(t *testing.T) {
	for _, engine := range []string{"registers", "ordered"} {
		t.Run(engine, func(t *testing.T) {
			p := startKV(t, 4, "engine: "+engine)
			c := redis.NewClient(&redis.Options{Addr: p.redis[0], ReadTimeout: -1})
			defer c.Close()
			require.NoError(t, c.Do(t.Context(), "PAXON.MEMBERS", "REPLACE", 3, 4, p.links[3]).Err())
			assert.Equal(t, "members: 1 2 3\n", p.members("cancel", "--to", p.redis[1]))
		})
	}
}
