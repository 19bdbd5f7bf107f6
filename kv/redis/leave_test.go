package redis_test

import (
	"context"
	"errors"
	"net"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/kvtest"
	"paxon/kv/redis"
)

// lingering is an engine whose changes wait until the client has left. Each is made when its end is called,
// unless its context has ended.
type lingering struct {
	*kvtest.Memory
	begun, left chan struct{}
}

func (h lingering) Begin(
	ctx context.Context, key string, f func(kv.Item) (kv.Item, any),
) (end func() (kv.Item, any, error)) {
	h.begun <- struct{}{}
	return func() (kv.Item, any, error) {
		<-h.left
		return h.Change(ctx, key, f)
	}
}

// The answers are too long to be collected, so the server learns amid the batch that its client has left.
func TestABatchOutlastsItsClient(t *testing.T) {
	const commands = 20
	engine := lingering{kvtest.NewMemory(), make(chan struct{}, commands), make(chan struct{})}
	_, _, err := engine.Change(t.Context(), "k", func(kv.Item) (kv.Item, any) {
		return kv.Item{Exists: true, Value: kv.Value{Data: make([]byte, 100_000)}.Encode()}, nil
	})
	require.NoError(t, err)
	server := start(t, func(c *redis.Config) { c.Engine, c.Timeout = engine, patience })
	conn, _ := raw(t, server)
	write(t, conn, strings.Repeat("GET k\r\n", commands-1)+"DEL k\r\n")
	for range commands {
		<-engine.begun
	}
	require.NoError(t, conn.(*net.TCPConn).SetLinger(0))
	require.NoError(t, conn.Close())
	close(engine.left)
	require.NoError(t, server.Close(t.Context()))
	item, err := engine.Read(t.Context(), "k")
	require.NoError(t, err)
	assert.False(t, item.Exists)
}

// KR1: if the wait ended for the second write, that would take effect without the first.
func TestNoWriteOvertakesOneThatHasWaitedInVain(t *testing.T) {
	for _, engine := range []kv.Engine{kvtest.NewMemory(), kvtest.NewTransactional()} {
		var waited atomic.Bool
		conn, in := raw(t, start(t, func(config *redis.Config) {
			config.Engine = engine
			config.Await = func(context.Context) error {
				if waited.Swap(true) {
					return nil
				}
				return errors.New("no leader")
			}
		}))
		write(t, conn, "SET x 1\r\nSET flag 1\r\n")
		assert.Equal(t, "-ERR not carried out: no leader", line(t, in))
		assert.Contains(t, line(t, in), "-ERR not carried out: a command that came before it")
	}
}
