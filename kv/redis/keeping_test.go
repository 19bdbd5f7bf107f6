package redis

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/kvtest"
)

// unwatched is an engine at a process that has not seen its items.
type unwatched struct{ kv.Engine }

func (unwatched) Watch(func(string, kv.Item)) {}

// TestChangeAtRestartedProcess has a process change a key whose remaining time it does not know. Only the
// commands that set a lifetime may lengthen it at the process that knows.
func TestChangeAtRestartedProcess(t *testing.T) {
	const kept, renewed = ":8\r\n", ":20\r\n"
	for _, c := range []struct{ create, change, ttl string }{
		{"SET k 1", "INCR k", kept},
		{"SET k 1", "INCRBYFLOAT k 0.5", kept},
		{"SET k 1", "APPEND k 1", kept},
		{"SET k 1", "SETRANGE k 1 x", kept},
		{"SET k 1", "SET k 2 KEEPTTL", kept},
		{"SET k 1", "MULTI;INCR k;INCR k;EXPIRE k 20 NX;EXEC", kept},
		{"HSET k a 1 b 2", "HSET k c 3", kept},
		{"HSET k a 1 b 2", "HDEL k a", kept},
		{"HSET k a 1 b 2", "HINCRBY k a 1", kept},
		{"ZADD k 1 a 2 b", "ZADD k 3 c", kept},
		{"ZADD k 1 a 2 b", "ZREM k a", kept},
		{"SET k 1", "SET k 2 EX 20", renewed},
		{"SET k 1", "EXPIRE k 20", renewed},
		{"SET k 1", "GETEX k EX 20", renewed},
		{"SET k 1", "MULTI;INCR k;EXPIRE k 20;INCR k;EXEC", renewed},
	} {
		synctest.Test(t, func(t *testing.T) {
			engine := kvtest.NewMemory()
			knowing := quietServer(t, engine)
			knowing.ask(c.create)
			knowing.ask("EXPIRE k 20")
			<-time.After(12 * time.Second)
			before, err := engine.Read(t.Context(), "k")
			require.NoError(t, err)
			restarted := newClient(quietServer(t, unwatched{engine}), nil)
			defer restarted.stop()
			for words := range strings.SplitSeq(c.change, ";") {
				var args [][]byte
				for word := range strings.FieldsSeq(words) {
					args = append(args, []byte(word))
				}
				require.NoError(t, restarted.take(request{args: args}))
				require.NoError(t, restarted.carryOut())
			}
			after, err := engine.Read(t.Context(), "k")
			require.NoError(t, err)
			require.Greater(t, after.Version, before.Version, c.change)
			require.Equal(t, c.ttl, knowing.ask("TTL k"), c.change)
		})
	}
}
