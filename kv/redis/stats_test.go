package redis_test

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/kv/redis"
)

func TestMisconfIsCountedUnderItsOwnCode(t *testing.T) {
	server := start(t, func(c *redis.Config) {
		c.ReadOnly = func() error { return errors.New("the directory is gone") }
	})
	require.ErrorContains(t, dial(t, server).Do("SET", "key", "value").Err(), "MISCONF")
	require.EqualValues(t, 1, server.Stats().Errors["MISCONF"])
}
