package redis_test

import (
	"strings"
	"testing"

	goredis "github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/redis"
)

// The client takes the first place at which a name occurs, also as a part of a longer name.
func TestInfoHasWhatStatReads(t *testing.T) {
	for _, c := range []*goredis.Client{dial(t, start(t, nil)), serveOrdered(t, 1)[0]} {
		require.NoError(t, c.Set(t.Context(), "a", "x", 0).Err())
		info := c.Info(t.Context()).Val()
		for _, name := range []string{
			"db0:keys", "used_memory", "connected_clients", "blocked_clients", "total_commands_processed",
			"total_connections_received", "bgsave_in_progress", "aof_rewrite_in_progress", "loading",
		} {
			_, rest, _ := strings.Cut(info, name)
			assert.Regexp(t, `^[:=]\d`, rest, name)
		}
		assert.Equal(t, 1, strings.Count(info, "# Persistence\r\n"))
	}
}

func TestInfoKeepsTheEnginesFieldsOfASharedSection(t *testing.T) {
	section := serveOrdered(t, 1)[0].Info(t.Context(), "persistence").Val()
	assert.Contains(t, section, "\r\nloading:0\r\n")
	assert.Contains(t, section, "\r\nforces:")
}

func TestINFOQuotesTheFailureOfAnEngineInOneBoundedLine(t *testing.T) {
	server := start(t, func(c *redis.Config) { c.Engine = failedEngine{c.Engine} })
	c := goredis.NewClient(&goredis.Options{Addr: server.Addr().String(), ReadTimeout: patience})
	defer c.Close()
	section := c.Info(t.Context(), "engine").Val()
	require.Less(t, len(section), 2100)
	require.Regexp(t, `^# Engine\r\nerror:reason[^\r\n]*: advice\r\n$`, section)
}

// failedEngine tells of a long failure.
type failedEngine struct{ kv.Engine }

func (failedEngine) Info() []kv.Section {
	failure := "reason" + strings.Repeat("\r\nentry", 1000) + ": advice"
	return []kv.Section{{Name: "Engine", Fields: []kv.Field{{Name: "error", Value: failure}}}}
}
