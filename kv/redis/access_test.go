package redis_test

import (
	"testing"

	redigo "github.com/gomodule/redigo/redis"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv/redis"
	"paxon/node/secure"
	"paxon/node/secure/securetest"
)

func withPassword(c *redis.Config) { c.Password = func(given string) bool { return given == "secret" } }

// TestPasswordAsRedis shows KR8. To record it, the redis-server needs --requirepass secret.
func TestPasswordAsRedis(t *testing.T) {
	const file = "testdata/password.txt"
	if text, done := recorded(t, file, "AUTH secret"); !done {
		compare(t, text, start(t, withPassword).Addr().String(), false, "AUTH secret")
	}
}

// TestPasswordOfLibrary connects as client libraries do, by HELLO with AUTH.
func TestPasswordOfLibrary(t *testing.T) {
	server := start(t, withPassword)
	set := func(password string) error {
		hello := []any{"HELLO", 2, "AUTH", "default", password}
		return dial(t, server).Pipeline(hello, []any{"SET", "a", password}).Err()
	}
	require.NoError(t, set("secret"))
	require.ErrorContains(t, set("wrong"), "WRONGPASS")
	require.ErrorContains(t, dial(t, server).Do("SET", "a", "").Err(), "NOAUTH")
	stats := server.Stats()
	assert.Positive(t, stats.Refusals["password"])
	assert.Equal(t, stats.Refusals["password"], stats.Errors["WRONGPASS"])
	assert.EqualValues(t, 3, stats.Commands["set"].Calls)
}

// TestTLS connects with a certificate, without one, without TLS, and to a server without TLS.
func TestTLS(t *testing.T) {
	authority := securetest.New(t)
	secured, err := authority.Process("test", 1).Server(quiet())
	require.NoError(t, err)
	server := start(t, func(c *redis.Config) { c.TLS = secured })
	ping := func(server *redis.Server, files secure.Files) error {
		if files.IsZero() {
			return dial(t, server).Do("PING").Err()
		}
		config, err := files.Client("127.0.0.1", quiet())
		require.NoError(t, err)
		return dial(t, server, redigo.DialUseTLS(true), redigo.DialTLSConfig(config)).Do("PING").Err()
	}
	files := authority.Client()
	require.Error(t, ping(server, secure.Files{CA: files.CA}))
	require.ErrorContains(t, ping(server, secure.Files{}), "ERR this port expects TLS")
	require.NoError(t, ping(server, files))
	plain := start(t, nil)
	require.Error(t, ping(plain, files))
	assert.Positive(t, plain.Stats().Refusals["tls"])
}
