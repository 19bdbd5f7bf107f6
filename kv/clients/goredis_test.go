package clients

import (
	"context"
	"errors"
	"io"
	"net"
	"sync/atomic"
	"testing"
	"time"

	goredis "github.com/redis/go-redis/v9"
	"github.com/sirupsen/logrus"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/kvtest"
	"paxon/kv/redis"
)

// listen serves an engine in memory until the test ends. No key expires. Adapt may change the configuration.
func listen(t *testing.T, adapt func(*redis.Config)) *redis.Server {
	t.Helper()
	log := logrus.New()
	log.SetOutput(io.Discard)
	config := redis.Config{
		Address: "127.0.0.1:0", Engine: kvtest.NewMemory(), Logger: log, SplitCommands: true,
	}
	if adapt != nil {
		adapt(&config)
	}
	config.Expiry = kv.NewExpiry(config.Engine, time.Second, log)
	server, err := redis.Listen(config)
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, server.Close(context.Background())) })
	return server
}

// goRedis returns a client with the default options, and a password.
func goRedis(t *testing.T, server *redis.Server, password string) *goredis.Client {
	t.Helper()
	client := goredis.NewClient(&goredis.Options{Addr: server.Addr().String(), Password: password})
	t.Cleanup(func() { assert.NoError(t, client.Close()) })
	return client
}

// TestCommands has go-redis send every command that it has a method for.
func TestCommands(t *testing.T) {
	c := goRedis(t, listen(t, nil), "")
	ctx := t.Context()
	for _, step := range []struct {
		cmd  goredis.Cmder
		want string // As the library prints the answer.
	}{
		{c.Get(ctx, "a"), "get a: redis: nil"},
		{c.Set(ctx, "a", "1", 0), "set a 1: OK"},
		{c.Get(ctx, "a"), "get a: 1"},
		{c.SetNX(ctx, "a", "2", 0), "set a 2 nx: false"},
		{c.SetXX(ctx, "a", "2", 0), "set a 2 xx: true"},
		{c.SetNX(ctx, "b", "2", time.Hour), "set b 2 ex 3600 nx: true"},
		{c.SetArgs(ctx, "b", "3", goredis.SetArgs{Get: true, KeepTTL: true}), "set b 3 keepttl get: 2"},
		{c.TTL(ctx, "b"), "ttl b: 1h0m0s"},
		{c.Persist(ctx, "b"), "persist b: true"},
		{c.TTL(ctx, "b"), "ttl b: -1ns"},
		{c.PTTL(ctx, "none"), "pttl none: -2ns"},
		{c.Expire(ctx, "b", time.Hour), "expire b 3600: true"},
		{c.ExpireNX(ctx, "b", time.Minute), "expire b 60 NX: false"},
		{c.ExpireXX(ctx, "b", time.Minute), "expire b 60 XX: true"},
		{c.PExpire(ctx, "none", time.Hour), "pexpire none 3600000: false"},
		{c.Do(ctx, "setex", "c", 3600, "x"), "setex c 3600 x: OK"},
		{c.Do(ctx, "getset", "c", "y"), "getset c y: x"},
		{c.Append(ctx, "c", "z"), "append c z: 2"},
		{c.StrLen(ctx, "c"), "strlen c: 2"},
		{c.GetDel(ctx, "c"), "getdel c: yz"},
		{c.Incr(ctx, "n"), "incr n: 1"},
		{c.IncrBy(ctx, "n", 10), "incrby n 10: 11"},
		{c.Decr(ctx, "n"), "decr n: 10"},
		{c.DecrBy(ctx, "n", 20), "decrby n 20: -10"},
		{c.MSet(ctx, "x", "1", "y", "2"), "mset x 1 y 2: OK"},
		{c.MGet(ctx, "x", "none", "y"), "mget x none y: [1 <nil> 2]"},
		{c.Exists(ctx, "x", "x", "none"), "exists x x none: 2"},
		{c.Type(ctx, "x"), "type x: string"},
		{c.Keys(ctx, "[xX]"), "keys [xX]: [x]"},
		{c.DBSize(ctx), "dbsize: 5"},
		{c.Del(ctx, "x", "y", "none"), "del x y none: 2"},
		{c.Ping(ctx), "ping: PONG"},
		{c.Echo(ctx, "hello"), "echo hello: hello"},
		{c.Do(ctx, "select", 0), "select 0: OK"},
		{c.ConfigGet(ctx, "save"), "config get save: map[save:]"},
		{c.ConfigGet(ctx, "data*"), "config get data*: map[databases:1]"},
		{c.GetRange(ctx, "b", 0, 1), "getrange b 0 1: 3"},
		{c.SetRange(ctx, "b", 1, "4"), "setrange b 1 4: 2"},
		{c.GetEx(ctx, "b", time.Hour), "getex b ex 3600: 34"},
		{c.IncrByFloat(ctx, "b", 0.5), "incrbyfloat b 0.5: 34.5"},
		{c.ExpireAt(ctx, "b", time.Unix(4102444800, 0)), "expireat b 4102444800: true"},
		{c.ExpireGT(ctx, "b", time.Hour), "expire b 3600 GT: false"},
		{c.ExpireLT(ctx, "b", time.Hour), "expire b 3600 LT: true"},
		{c.Touch(ctx, "a", "none"), "touch a none: 1"},
		{c.Unlink(ctx, "a", "none"), "unlink a none: 1"},
		{c.ClientID(ctx), "client id: 1"},
		{c.ClientGetName(ctx), "client getname: redis: nil"},
		{c.FlushAll(ctx), "flushall: OK"},
		{c.DBSize(ctx), "dbsize: 0"},
		{c.FlushDB(ctx), "flushdb: OK"},
		{c.Do(ctx, "hello", 4), "hello 4: NOPROTO unsupported protocol version"},
		{c.Do(ctx, "client", "setinfo", "lib-name", "x"), "client setinfo lib-name x: OK"},
		{c.Do(ctx, "client", "setinfo", "x", "x"), "client setinfo x x: ERR Unrecognized option 'x'"},
	} {
		assert.Equal(t, step.want, step.cmd.String())
	}
}

// TestDescriptions shows that go-redis finds all that it expects in COMMAND and CLIENT INFO.
func TestDescriptions(t *testing.T) {
	c := goRedis(t, listen(t, nil), "")
	commands, err := c.Command(t.Context()).Result()
	require.NoError(t, err)
	require.NotNil(t, commands["mset"])
	assert.EqualValues(t, -3, commands["mset"].Arity)
	assert.EqualValues(t, 2, commands["mset"].StepCount)
	assert.True(t, commands["get"].ReadOnly)
	assert.Equal(t, map[any]any{"get": map[any]any{"summary": "Get a value", "group": "generic"}},
		c.Do(t.Context(), "command", "docs", "GET", "none").Val())
	info, err := c.ClientInfo(t.Context()).Result()
	require.NoError(t, err)
	assert.Equal(t, "client|info", info.LastCmd)
}

// TestPassword shows that go-redis, which sends its password with HELLO, gets the reason for a refusal.
func TestPassword(t *testing.T) {
	server := listen(t, func(c *redis.Config) {
		c.Password = func(given string) bool { return given == "secret" }
	})
	set := func(password string) error {
		return goRedis(t, server, password).Set(t.Context(), "a", password, 0).Err()
	}
	require.NoError(t, set("secret"))
	require.ErrorContains(t, set("wrong"), "WRONGPASS")
	require.ErrorContains(t, set(""), "NOAUTH")
}

// TestAddresses shows that a client with the dialer of docs/store.md goes on at another process.
func TestAddresses(t *testing.T) {
	engine := kvtest.NewMemory()
	same := func(c *redis.Config) { c.Engine = engine }
	first, second := listen(t, same), listen(t, same)
	addresses := []string{first.Addr().String(), second.Addr().String()}
	client := goredis.NewClient(&goredis.Options{
		Dialer: func(ctx context.Context, network, _ string) (net.Conn, error) {
			var conn net.Conn
			err := errors.New("no addresses")
			for _, address := range addresses {
				dialer := net.Dialer{Timeout: time.Second}
				if conn, err = dialer.DialContext(ctx, network, address); err == nil {
					return conn, nil
				}
			}
			return nil, err
		},
	})
	t.Cleanup(func() { assert.NoError(t, client.Close()) })
	require.NoError(t, client.Set(t.Context(), "a", "1", 0).Err())
	require.NoError(t, first.Close(t.Context()))
	assert.Equal(t, "1", client.Get(t.Context(), "a").Val())
}

// lossy carries out the first operation and loses its answer, as if a majority had come back too late.
type lossy struct {
	*kvtest.Memory
	lost *atomic.Bool
}

func (l lossy) Begin(
	ctx context.Context, key string, f func(kv.Item) (kv.Item, any),
) (end func() (kv.Item, any, error)) {
	ended := l.Memory.Begin(ctx, key, f)
	return func() (kv.Item, any, error) {
		item, result, err := ended()
		if l.lost.CompareAndSwap(false, true) {
			return kv.Item{}, nil, context.DeadlineExceeded
		}
		return item, result, err
	}
}

// TestOnceWithRetries shows KR3 for a client with default options, which repeats commands that it
// believes were not carried out. A change counts once, and a read gets its answer.
func TestOnceWithRetries(t *testing.T) {
	const unknown = "UNKNOWN the outcome is not known: no answer from enough processes within 2s"
	for name, c := range map[string]struct {
		do   func(context.Context, *goredis.Client) error
		want string
	}{
		"INCR": {func(ctx context.Context, c *goredis.Client) error { return c.Incr(ctx, "n").Err() }, "1"},
		"SET NX": {
			func(ctx context.Context, c *goredis.Client) error {
				return c.SetNX(ctx, "n", "me", 0).Err()
			}, "me",
		},
		"pipeline": {func(ctx context.Context, c *goredis.Client) error {
			_, err := c.Pipelined(ctx, func(p goredis.Pipeliner) error {
				p.Get(ctx, "n") // Its answer is lost. If it was sent again the others would be, too.
				p.Incr(ctx, "n")
				return p.Incr(ctx, "n").Err()
			})
			return err
		}, "2"},
		"transaction": {func(ctx context.Context, c *goredis.Client) error {
			_, err := c.TxPipelined(ctx, func(p goredis.Pipeliner) error {
				p.Incr(ctx, "n")
				return p.Incr(ctx, "n").Err()
			})
			return err
		}, "2"},
	} {
		t.Run(name, func(t *testing.T) {
			engine := lossy{kvtest.NewMemory(), &atomic.Bool{}}
			server := listen(t, func(c *redis.Config) { c.Engine = engine })
			client := goRedis(t, server, "")
			require.EqualError(t, c.do(t.Context(), client), unknown)
			assert.Equal(t, c.want, client.Get(t.Context(), "n").Val())
		})
	}
	t.Run("GET", func(t *testing.T) {
		engine := lossy{kvtest.NewMemory(), &atomic.Bool{}}
		server := listen(t, func(c *redis.Config) { c.Engine = engine })
		client := goRedis(t, server, "")
		require.ErrorIs(t, client.Get(t.Context(), "n").Err(), goredis.Nil)
		assert.True(t, engine.lost.Load())
	})
}
