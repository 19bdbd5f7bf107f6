package redis_test

import (
	"errors"
	"testing"

	goredis "github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"paxon/kv/redis"
)

func TestMisconfIsCountedUnderItsOwnCode(t *testing.T) {
	server := start(t, func(c *redis.Config) {
		c.ReadOnly = func() error { return errors.New("the directory is gone") }
	})
	client := goredis.NewClient(&goredis.Options{Addr: server.Addr().String(), MaxRetries: -1})
	t.Cleanup(func() { require.NoError(t, client.Close()) })
	require.ErrorContains(t, client.Set(t.Context(), "key", "value", 0).Err(), "MISCONF")
	require.EqualValues(t, 1, server.Stats().Errors["MISCONF"])
}
