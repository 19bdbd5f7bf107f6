package redis_test

import (
	"fmt"
	"math"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/redistest"
)

// printed returns the value of a reply as text, or else its error.
func printed(r redistest.Reply) string {
	if err := r.Err(); err != nil {
		return err.Error()
	}
	return fmt.Sprint(r.Val())
}

// TestVersions shows our own commands: a version stands for a value, over deletions too.
func TestVersions(t *testing.T) {
	c := dial(t, start(t, nil))
	ask := func(args ...any) string { return printed(c.Do(args...)) }
	assert.Equal(t, "<nil>", ask("PAXON.GET", "a"))
	assert.Equal(t, "<nil>", ask("PAXON.CAS", "a", 1, "x"))
	assert.Equal(t, "1", ask("PAXON.CAS", "a", 0, "x"))
	assert.Equal(t, "<nil>", ask("PAXON.CAS", "a", 0, "y"))
	assert.Equal(t, "[1 x]", ask("PAXON.GET", "a"))
	assert.Equal(t, "2", ask("PAXON.CAS", "a", 1, "x"), "with the same value")
	assert.Equal(t, "<nil>", ask("PAXON.CAS", "a", 1, "y"))
	assert.Equal(t, "1", ask("expire", "a", 100))
	assert.Equal(t, "<nil>", ask("PAXON.CAS", "a", 2, "y"))
	assert.Equal(t, "4", ask("PAXON.CAS", "a", 3, "y"))
	assert.Equal(t, "-1", ask("ttl", "a"), "it takes the TTL away")
	assert.Equal(t, "1", ask("del", "a"))
	assert.Equal(t, "<nil>", ask("PAXON.GET", "a"))
	assert.Equal(t, "<nil>", ask("PAXON.CAS", "a", 5, "z"))
	assert.Equal(t, "6", ask("PAXON.CAS", "a", 0, "z"))
	for _, wrong := range []string{"x", "-1", "01", "9223372036854775808", ""} {
		assert.ErrorContains(t, c.Do("PAXON.CAS", "a", wrong, "z").Err(),
			"ERR version is not an integer or out of range", wrong)
	}
}

// TestRefused shows what Redis has and we refuse, with the reason.
func TestRefused(t *testing.T) {
	c := dial(t, start(t, nil))
	err := c.Do("select", 1).Err()
	assert.ErrorContains(t, err, "ERR DB index is out of range")
	err = c.Do("client", "tracking", "on", "bcast").Err()
	assert.ErrorContains(t, err, "ERR CLIENT TRACKING takes OPTIN, OPTOUT and NOLOOP")
}

// TestLongestLifetime shows that a lifetime beyond kv.MaxTTL is cut to that, and that nothing overflows.
func TestLongestLifetime(t *testing.T) {
	c := dial(t, start(t, nil))
	const year9999, year = 253402300799, 365 * 24 * 3600
	for _, command := range [][]any{
		{"expireat", "a", year9999},
		{"pexpireat", "a", math.MaxInt64},
		{"expire", "a", year9999},
		{"setex", "a", 9223372037, "1"},
		{"set", "a", "1", "exat", year9999},
		{"getex", "a", "pxat", 1000 * year9999},
	} {
		require.NoError(t, c.Do("SET", "a", "1").Err())
		require.NoError(t, c.Do(command...).Err(), command)
		require.NoError(t, c.Do("INCR", "a").Err()) // It keeps the lifetime.
		assert.Equal(t, "2", c.Do("GET", "a").Val(), command)
		left := c.Do("ttl", "a").Int()
		assert.EqualValues(t, 292, left/year, command)
		end := c.Do("expiretime", "a").Int()
		assert.EqualValues(t, 292, (end-time.Now().Unix())/year, command)
	}
}

// TestScan walks through more keys than come at a time.
func TestScan(t *testing.T) {
	c := dial(t, start(t, nil))
	const n = 2500
	sets := [][]any{{"SET", "other", 0}}
	want := map[any]bool{}
	for i := range n {
		sets = append(sets, []any{"SET", "key " + strconv.Itoa(i), i})
		want["key "+strconv.Itoa(i)] = true
	}
	require.NoError(t, c.Pipeline(sets...).Err())
	scan := func(args ...any) (cursor any, keys []any) {
		part := c.Do(append([]any{"SCAN"}, args...)...)
		require.NoError(t, part.Err())
		return part.Val().([]any)[0], part.Val().([]any)[1].([]any)
	}
	got := map[any]bool{}
	for cursor, more := any("0"), true; more; more = cursor != "0" {
		var keys []any
		cursor, keys = scan(cursor, "MATCH", "key*", "COUNT", 100)
		for _, key := range keys {
			got[key] = true
		}
	}
	assert.Equal(t, want, got)
	assert.EqualValues(t, n+1, c.Do("DBSIZE").Int())
	assert.Len(t, c.Do("KEYS", "key *").Val(), n)
	_, keys := scan(0, "MATCH", "*", "COUNT", 10000, "TYPE", "hash")
	assert.Empty(t, keys)
	require.NoError(t, c.Do("FLUSHDB", "ASYNC").Err())
	assert.Zero(t, c.Do("DBSIZE").Int())
}

// TestMany shows that changes of many clients at one key are each applied once, and that commands
// on several keys take them all.
func TestMany(t *testing.T) {
	c := dial(t, start(t, nil))
	const clients, each = 8, 100
	errs := make(chan error)
	for range clients {
		go func() {
			var err error
			for range each {
				if e := c.Do("INCR", "n").Err(); e != nil {
					err = e
				}
			}
			errs <- err
		}()
	}
	for range clients {
		require.NoError(t, <-errs)
	}
	assert.Equal(t, strconv.Itoa(clients*each), c.Do("GET", "n").Val())

	var pairs, names []any
	for i := range 1000 {
		names = append(names, fmt.Sprint(i))
		pairs = append(pairs, i, i)
	}
	do := func(command string, args []any) redistest.Reply { return c.Do(append([]any{command}, args...)...) }
	require.NoError(t, do("MSET", pairs).Err())
	assert.Equal(t, names, do("MGET", names).Val())
	assert.EqualValues(t, 1000, do("EXISTS", names).Int())
	assert.EqualValues(t, 1000, do("DEL", append(names, names...)).Int())
}

// TestAbout shows what programs ask to know a server.
func TestAbout(t *testing.T) {
	c := dial(t, start(t, nil))
	info := c.Do("INFO").Text()
	for _, line := range []string{
		"# Server\r\nredis_version:7", "# Clients\r\nconnected_clients:1\r\n",
		"\r\n\r\n# Memory\r\nused_memory:", "\r\nrole:master\r\n", "\r\n\r\n# Engine\r\nkeys_ever:0\r\n",
	} {
		assert.Contains(t, info, line)
	}
	assert.Equal(t, "# Engine\r\nkeys_ever:0\r\n", c.Do("INFO", "engine").Text())
	assert.Equal(t, "# Keyspace\r\n", c.Do("INFO", "keyspace").Text())
	require.NoError(t, c.Do("SET", "a", "x", "EX", 3600).Err())
	assert.Equal(t, "# Keyspace\r\ndb0:keys=1,expires=1,avg_ttl=0\r\n", c.Do("INFO", "keyspace").Text())
	assert.Equal(t, info[:20], c.Do("INFO", "everything").Text()[:20])

	commands := c.Do("command").Val().([]any)
	assert.Regexp(t, `^\[\[mset -3 \[[^]]*\] 1 -1 2 `, printed(c.Do("command", "info", "mset")))
	assert.Regexp(t, `^\[\[get 2 \[readonly`, printed(c.Do("command", "info", "get")))
	count := c.Do("command", "count").Val()
	assert.EqualValues(t, len(commands), count)
	assert.Len(t, c.Do("command", "list").Val(), len(commands))
	assert.Len(t, c.Do("command", "info").Val(), len(commands))
	assert.Len(t, c.Do("command", "info", "get", "set").Val(), 2)
	assert.Len(t, c.Do("command", "docs").Val(), 2*len(commands))
	assert.Equal(t, []any{"get", []any{"summary", "Get a value", "group", "generic"}},
		c.Do("command", "docs", "GET", "none").Val())
}

// TestExpires shows that a key goes by itself, not early, and that TTL tells what is left.
func TestExpires(t *testing.T) {
	c := dial(t, start(t, nil))
	const ttl = 50 * time.Millisecond
	require.NoError(t, c.Do("SET", "a", "x", "PX", ttl.Milliseconds()).Err())
	set := time.Now()
	for {
		left := time.Duration(c.Do("PTTL", "a").Int()) * time.Millisecond
		if left < 0 {
			break
		}
		require.LessOrEqual(t, left, ttl)
		require.GreaterOrEqual(t, left, time.Millisecond)
	}
	// The answer to SET took some time to come here, and this process's clock is the server's.
	assert.Greater(t, time.Since(set), ttl*9/10)
	assert.Zero(t, c.Do("EXISTS", "a").Int())
	assert.Contains(t, c.Do("INFO").Text(), "watched_keys_with_ttl:0")
}

// TestHello shows that what HELLO asks for is done, and that nothing is if it fails.
func TestHello(t *testing.T) {
	ask := dial(t, start(t, nil)).Do
	answer := ask("hello", 2, "auth", "default", "x", "setname", "me").Val().([]any)
	require.Len(t, answer, 14)
	assert.Equal(t, []any{"server", "redis", "version"}, answer[:3])
	assert.Equal(t, []any{"proto", int64(2), "id", int64(1)}, answer[4:8])
	assert.Equal(t, "me", ask("client", "getname").Val())
	require.NoError(t, ask("hello").Err())
	err := ask("hello", 2, "setname", "you", "foo").Err()
	assert.ErrorContains(t, err, "ERR Syntax error in HELLO option 'foo'")
	assert.ErrorContains(t, ask("hello", 2, "setname", "you", "setname").Err(), "option 'setname'")
	assert.ErrorContains(t, ask("hello", 4, "setname", "you").Err(), "NOPROTO")
	assert.Equal(t, "me", ask("client", "getname").Val())
	require.NoError(t, ask("client", "setname", "").Err())
	assert.Equal(t, "<nil>", printed(ask("client", "getname")))
}
