package redis

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/kvtest"
)

// TestJoiner moves two spread sets to a kv.Transactor. One has lost all its members.
func TestJoiner(t *testing.T) {
	from, to := kvtest.NewMemory(), kvtest.NewTransactional()
	old, joined := quietServer(t, from), quietServer(t, to)
	old.spreadAt = 50
	for _, command := range []string{"ZADD empty 1 ", "ZADD z 1 ", "ZREM empty "} {
		for i := range 20 {
			old.ask(command + strconv.Itoa(i))
		}
	}
	for _, command := range []string{"ZREM z 0 19", "ZINCRBY z 5 1", "ZINCRBY z 2 18", "SET plain x"} {
		old.ask(command)
	}
	require.Equal(t, ":2\r\n", old.ask("EXISTS z empty"))

	store := func(key string, item kv.Item) {
		_, _, err := to.Change(t.Context(), key, func(kv.Item) (kv.Item, any) { return item, nil })
		require.NoError(t, err)
	}
	var j Joiner
	keys, _, err := from.List(t.Context(), 0, 1000)
	require.NoError(t, err)
	for _, key := range keys {
		if item, _ := from.Read(t.Context(), key); !j.Takes(key, item) {
			store(key, item)
		}
	}
	for key, item := range j.Joined() {
		store(key, item)
	}
	keys, _, err = to.List(t.Context(), 0, 1000)
	require.NoError(t, err)
	assert.Equal(t, []string{"plain", "z"}, keys)
	assert.Equal(t, old.ask("ZRANGE z 0 -1 WITHSCORES"), joined.ask("ZRANGE z 0 -1 WITHSCORES"))
	assert.Equal(t, ":1\r\n", joined.ask("EXPIRE z 100"), "a spread set refuses this")
}
