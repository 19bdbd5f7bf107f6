package redis

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/kvtest"
)

// askAll carries out commands that arrive together. Semicolons separate them.
func (s *Server) askAll(commands string) string {
	conn := &stream{in: strings.NewReader(strings.ReplaceAll(commands, ";", "\r\n") + "\r\n")}
	c := newClient(s, conn)
	defer c.stop()
	c.serve()
	return conn.out.String()
}

func bothEngines() []kv.Engine { return []kv.Engine{kvtest.NewMemory(), kvtest.NewTransactional()} }

// TestAReadDeletesAKeyThatIsOver has no Expiry.Run, like a process that is far behind. The engine must lose
// the key too, or another process would still return it (KV2).
func TestAReadDeletesAKeyThatIsOver(t *testing.T) {
	for commands, want := range map[string]string{
		"GET k":                    "$-1\r\n",
		"GET k;GET k":              "$-1\r\n$-1\r\n",
		"GET k;DELIFEQ other x":    "$-1\r\n:0\r\n",
		"PTTL k":                   ":-2\r\n",
		"TYPE k":                   "+none\r\n",
		"HGET k field":             "$-1\r\n",
		"EXISTS k stays k":         ":1\r\n",
		"MGET stays k":             "*2\r\n$1\r\n2\r\n$-1\r\n",
		"MULTI;GET k;EXEC":         "+OK\r\n+QUEUED\r\n*1\r\n$-1\r\n",
		"WATCH k;MULTI;GET k;EXEC": "+OK\r\n+OK\r\n+QUEUED\r\n*1\r\n$-1\r\n",
		"KEYS *":                   "*1\r\n$5\r\nstays\r\n",
		"SCAN 0":                   "*2\r\n$1\r\n0\r\n*1\r\n$5\r\nstays\r\n",
	} {
		for _, engine := range bothEngines() {
			synctest.Test(t, func(t *testing.T) {
				s := quietServer(t, engine)
				s.askAll("SET k 1 PX 1000;SET stays 2 PX 1001")
				<-time.After(time.Second - 1)
				require.Equal(t, ":1\r\n", s.ask("EXISTS k"))
				<-time.After(1)
				assert.Equal(t, want, s.askAll(commands), "%s with %T", commands, engine)
				item, err := engine.Read(t.Context(), "k")
				require.NoError(t, err)
				assert.False(t, item.Exists, "%s with %T", commands, engine)
			})
		}
	}
}

// TestAReadSparesAKeyThatWasSetAgain shows KV3 at a process that has missed the second SET.
func TestAReadSparesAKeyThatWasSetAgain(t *testing.T) {
	for _, command := range []string{"GET k", "KEYS *"} {
		synctest.Test(t, func(t *testing.T) {
			engine := kvtest.NewMemory()
			stale, other := quietServer(t, unwatched{engine}), quietServer(t, engine)
			stale.ask("SET k old PX 1000")
			<-time.After(time.Second / 2)
			other.ask("SET k k PX 1000")
			<-time.After(time.Second / 2)
			assert.Contains(t, stale.ask(command), "$1\r\nk\r\n", command)
		})
	}
}

// TestWritersAssistExpiry shows KV8 in the worst case, where Expiry.Run deletes nothing.
func TestWritersAssistExpiry(t *testing.T) {
	const each = 50
	for _, engine := range bothEngines() {
		synctest.Test(t, func(t *testing.T) {
			s := quietServer(t, engine)
			for round := range 20 {
				var commands strings.Builder
				for i := range each {
					fmt.Fprintf(&commands, "SET k%d:%d v PX 500;", round, i)
				}
				require.Equal(t, strings.Repeat("+OK\r\n", each), s.askAll(commands.String()))
				<-time.After(time.Second)
			}
			assert.Equal(t, fmt.Sprintf(":%d\r\n", each), s.ask("DBSIZE"), "%T", engine)
		})
	}
}

// counting is an engine that counts its keys, and cannot list them.
type counting struct{ kv.Transactor }

func (counting) Count(context.Context) (int64, error) { return 7, nil }

func (counting) List(context.Context, uint64, int) ([]string, uint64, error) {
	return nil, 0, context.DeadlineExceeded
}

func TestDBSizeListsNoKeysIfTheEngineCounts(t *testing.T) {
	assert.Equal(t, ":7\r\n", quietServer(t, counting{kvtest.NewTransactional()}).ask("DBSIZE"))
}
