package redis_test

import (
	"strings"
	"testing"

	goredis "github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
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
