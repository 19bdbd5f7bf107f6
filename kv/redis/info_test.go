package redis_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/redistest"
	"paxon/kv"
	"paxon/kv/redis"
)

// The client takes the first place at which a name occurs, also as a part of a longer name.
func TestInfoHasWhatStatReads(t *testing.T) {
	for _, c := range []*redistest.Client{dial(t, start(t, nil)), serveOrdered(t, 1)[0]} {
		require.NoError(t, c.Do("SET", "a", "x").Err())
		info := c.Do("INFO").Text()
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
	section := serveOrdered(t, 1)[0].Do("INFO", "persistence").Text()
	assert.Contains(t, section, "\r\nloading:0\r\n")
	assert.Contains(t, section, "\r\nforces:")
}

func TestINFOQuotesTheFailureOfAnEngineInOneBoundedLine(t *testing.T) {
	server := start(t, func(c *redis.Config) { c.Engine = failedEngine{c.Engine} })
	section := dial(t, server).Do("INFO", "engine").Text()
	require.Less(t, len(section), 2100)
	require.Regexp(t, `^# Engine\r\nerror:reason[^\r\n]*: advice\r\n$`, section)
}

// failedEngine tells of a long failure.
type failedEngine struct{ kv.Engine }

func (failedEngine) Info() []kv.Section {
	failure := "reason" + strings.Repeat("\r\nentry", 1000) + ": advice"
	return []kv.Section{{Name: "Engine", Fields: []kv.Field{{Name: "error", Value: failure}}}}
}
