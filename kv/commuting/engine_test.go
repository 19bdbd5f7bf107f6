package commuting_test

import (
	"context"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/ports"
	"paxon/kv"
	"paxon/kv/commuting"
	"paxon/node"
	"paxon/process"
	"paxon/seasons/generalized"
)

// cluster is three processes as one engine. Changes, reads and listings go to each of them in turn.
type cluster struct {
	kv.Engine // The first one: Begin and Watch are about one process.
	recovery  generalized.Recovery
	config    node.Config
	all       [3]*commuting.Engine
	calls     atomic.Uint64
}

func open(t *testing.T, recovery generalized.Recovery) *cluster {
	t.Helper()
	a, err := ports.Free(3)
	require.NoError(t, err)
	c := &cluster{recovery: recovery, config: node.Config{
		Cluster: "test", Dir: t.TempDir(), Log: "error",
		Peers: map[process.ID]string{1: a[0], 2: a[1], 3: a[2]}, AutoInit: true,
	}}
	c.config.Storage.Unforced = true
	c.start(t)
	t.Cleanup(func() { c.stop(t) })
	return c
}

func (c *cluster) start(t *testing.T) {
	t.Helper()
	for i := range c.all {
		config := c.config
		config.Process, config.Dir = process.ID(i+1), filepath.Join(config.Dir, strconv.Itoa(i))
		e, err := commuting.Open(config, c.recovery)
		require.NoError(t, err)
		c.all[i] = e
	}
	c.Engine = c.all[0]
}

// stop first waits for all deliveries. The last process would wait for its own in vain, without a quorum.
func (c *cluster) stop(t *testing.T) {
	t.Helper()
	for _, e := range c.all {
		assert.Eventually(t, func() bool {
			none := kv.Field{Name: "undelivered", Value: "0"}
			return e.Err() != nil || slices.Contains(e.Info()[0].Fields, none)
		}, time.Minute, time.Millisecond)
	}
	for _, e := range c.all {
		assert.NoError(t, e.Close())
	}
}

func (c *cluster) turn() kv.Engine { return c.all[c.calls.Add(1)%3] }

func (c *cluster) Change(
	ctx context.Context, key string, f func(kv.Item) (kv.Item, any),
) (kv.Item, any, error) {
	return c.turn().Change(ctx, key, f)
}

func (c *cluster) Read(ctx context.Context, key string) (kv.Item, error) {
	return c.turn().Read(ctx, key)
}

func (c *cluster) List(ctx context.Context, cursor uint64, count int) ([]string, uint64, error) {
	return c.turn().List(ctx, cursor, count)
}

func setBytes(n int) func(kv.Item) (kv.Item, any) {
	return func(kv.Item) (kv.Item, any) { return kv.Item{Exists: true, Value: make([]byte, n)}, nil }
}

// TestLargestItem stores the longest key and value that package kv/redis takes by default.
func TestLargestItem(t *testing.T) {
	c, key := open(t, generalized.TwoRoundTrips), string(make([]byte, 64<<10))
	_, _, err := c.Change(t.Context(), key, setBytes(8<<20))
	require.NoError(t, err)
	item, err := c.Read(t.Context(), key)
	require.NoError(t, err)
	assert.Equal(t, 8, len(item.Value)>>20)
}

// TestTooLargeFailsAlone makes three operations share a command, which the second one makes too large.
func TestTooLargeFailsAlone(t *testing.T) {
	c := open(t, generalized.TwoRoundTrips)
	running, queued := make(chan struct{}), make(chan struct{})
	hold := sync.OnceFunc(func() {
		close(running)
		<-queued
	})
	c.Begin(t.Context(), "k", func(item kv.Item) (kv.Item, any) {
		hold()
		return item, nil
	})
	<-running
	small := c.Begin(t.Context(), "k", setBytes(1))
	large := c.Begin(t.Context(), "k", setBytes(16<<20))
	read := c.Begin(t.Context(), "k", nil)
	close(queued)

	_, _, err := small()
	require.NoError(t, err)
	_, _, err = large()
	require.ErrorAs(t, err, new(*kv.TooLargeError))
	item, _, err := read()
	require.NoError(t, err)
	assert.Len(t, item.Value, 1)
}
