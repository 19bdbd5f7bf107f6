package redis_test

import (
	"testing"

	goredis "github.com/redis/go-redis/v9"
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
	for password, want := range map[string]string{"secret": "", "wrong": "WRONGPASS", "": "NOAUTH"} {
		client := goredis.NewClient(&goredis.Options{Addr: server.Addr().String(), Password: password})
		if err := client.Set(t.Context(), "a", password, 0).Err(); want == "" {
			require.NoError(t, err)
		} else {
			require.ErrorContains(t, err, want)
		}
		require.NoError(t, client.Close())
	}
	stats := server.Stats()
	assert.Positive(t, stats.Refusals["password"])
	assert.Equal(t, stats.Refusals["password"], stats.Errors["WRONGPASS"])
	assert.EqualValues(t, 2, stats.Commands["set"].Calls)
}

// TestTLS connects with a certificate, without one, without TLS, and to a server without TLS.
func TestTLS(t *testing.T) {
	authority := securetest.New(t)
	secured, err := authority.Process("test", 1).Server(quiet())
	require.NoError(t, err)
	server := start(t, func(c *redis.Config) { c.TLS = secured })
	ping := func(server *redis.Server, files secure.Files) error {
		options := &goredis.Options{
			Addr: server.Addr().String(), MaxRetries: -1, DialerRetries: 1,
			DialTimeout: patience, ReadTimeout: patience,
		}
		if !files.IsZero() {
			options.TLSConfig, err = files.Client("127.0.0.1", quiet())
			require.NoError(t, err)
		}
		client := goredis.NewClient(options)
		defer client.Close()
		return client.Ping(t.Context()).Err()
	}
	files := authority.Client()
	require.Error(t, ping(server, secure.Files{CA: files.CA}))
	require.ErrorContains(t, ping(server, secure.Files{}), "ERR this port expects TLS")
	require.NoError(t, ping(server, files))
	plain := start(t, nil)
	require.Error(t, ping(plain, files))
	assert.Positive(t, plain.Stats().Refusals["tls"])
}
