package redis_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv/redis"
)

// lastAnswer sends commands on a new connection. Each but the last must have an answer of one line.
func lastAnswer(t *testing.T, server *redis.Server, commands string) (answer string) {
	t.Helper()
	conn, in := raw(t, server)
	for command := range strings.SplitSeq(commands, "; ") {
		write(t, conn, command+"\r\n")
		answer = line(t, in)
	}
	return answer
}

func TestARefusalNamesTheEngineThatWouldServe(t *testing.T) {
	engine := openOrdered(t, 1)[0]
	ordered := start(t, func(c *redis.Config) { c.Engine, c.Timeout = engine, patience })
	oneKey := start(t, func(c *redis.Config) { c.Timeout = patience })
	for _, server := range []*redis.Server{ordered, oneKey} {
		require.Equal(t, ":1", lastAnswer(t, server, "ZADD large 1 "+strings.Repeat("m", 20_000)))
	}
	for commands, firstWords := range map[string]string{
		"MULTI; SET a 1; SET b 2":      "-CROSSSLOT Keys in request don't hash to the same slot",
		"MULTI; MSET a 1 b 2; EXEC":    "-EXECABORT Transaction discarded because of: CROSSSLOT",
		"WATCH a b":                    "-CROSSSLOT",
		"WATCH a; WATCH b":             "-CROSSSLOT",
		"WATCH a; MULTI; GET b":        "-CROSSSLOT",
		"SET a 1; RENAME a b":          "-ERR unknown command 'RENAME', with args beginning with: 'a' 'b' ",
		"SET a 1; renameNX a b":        "-ERR unknown command 'renameNX'",
		"copy a b":                     "-ERR unknown command 'copy'",
		"MSETNX a 1 b 2":               "-ERR unknown command 'MSETNX'",
		"MULTI; COPY a b":              "-ERR unknown command 'COPY'",
		"MULTI; COPY a b; GET a; EXEC": "-EXECABORT Transaction discarded because of previous errors.",
		"WATCH large":                  "-ERR the sorted set is large",
		"EXPIRE large 1000":            "-ERR the sorted set is large",
	} {
		refusal := lastAnswer(t, oneKey, commands)
		assert.True(t, strings.HasPrefix(refusal, firstWords), "%s: %s", commands, refusal)
		assert.Contains(t, refusal, "the engine ordered", commands)
		assert.NotRegexp(t, "^-", lastAnswer(t, ordered, commands), commands)
	}
	for _, commands := range []string{
		"LPUSH a 1", "EVAL 1 0", "RENAMES a b", "MULTI; LPUSH a 1; EXEC", "MULTI; KEYS *; EXEC",
		"MULTI; LPUSH a 1; COPY a b; EXEC",
	} {
		refusal := lastAnswer(t, ordered, commands)
		assert.Regexp(t, "^-", refusal, commands)
		assert.NotContains(t, refusal, "ordered", commands)
		assert.Equal(t, refusal, lastAnswer(t, oneKey, commands), "no engine serves %s", commands)
	}
}
