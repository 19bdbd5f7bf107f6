package redis_test

import (
	"context"
	"io"
	"testing"
	"time"

	redigo "github.com/gomodule/redigo/redis"
	"github.com/sirupsen/logrus"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/redistest"
	"paxon/kv"
	"paxon/kv/kvtest"
	"paxon/kv/redis"
)

func readFull(r io.Reader, b []byte) (int, error) { return io.ReadFull(r, b) }

func quiet() logrus.FieldLogger {
	log := logrus.New()
	log.SetOutput(io.Discard)
	return log
}

// start serves an engine in memory until the test ends. It splits commands. Adapt may change the
// configuration.
func start(tb testing.TB, adapt func(*redis.Config)) *redis.Server {
	tb.Helper()
	log := quiet()
	config := redis.Config{
		Address: "127.0.0.1:0", Engine: kvtest.NewMemory(), Logger: log, SplitCommands: true,
	}
	if adapt != nil {
		adapt(&config)
	}
	config.Expiry = kv.NewExpiry(config.Engine, time.Second, log)
	server, err := redis.Listen(config)
	require.NoError(tb, err)
	ctx, stop := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() {
		defer close(done)
		config.Expiry.Run(ctx)
	}()
	tb.Cleanup(func() {
		assert.NoError(tb, server.Close(context.Background()))
		stop()
		<-done
	})
	return server
}

func dial(tb testing.TB, server *redis.Server, options ...redigo.DialOption) *redistest.Client {
	tb.Helper()
	return redistest.Dial(tb, server.Addr().String(), options...)
}
