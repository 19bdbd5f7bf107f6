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

// showing is a kv.ItemLister.
type showing struct{ kv.Engine }

func (s showing) ListItems(
	ctx context.Context, cursor uint64, count int, see func(string, kv.Item),
) ([]string, uint64, error) {
	keys, next, err := s.List(ctx, cursor, count)
	for _, key := range keys {
		item, _ := s.Read(ctx, key)
		see(key, item)
	}
	return keys, next, err
}

// TestAListingLeavesTheBacklog has no Expiry.Run, so the keys that the engine loses are the listing's work.
// The process has missed that one key was set again (KV3).
func TestAListingLeavesTheBacklog(t *testing.T) {
	const backlog = 300
	const scanned, both = "*2\r\n$1\r\n0\r\n", "*2\r\n$5\r\nagain\r\n$3\r\ncfg\r\n"
	for command, want := range map[string]struct {
		answer  string
		deleted int
	}{
		"KEYS cfg*":                    {"*1\r\n$3\r\ncfg\r\n", 0},
		"SCAN 0 MATCH cfg* COUNT 1000": {scanned + "*1\r\n$3\r\ncfg\r\n", 0},
		"KEYS *":                       {both, 0},
		"SCAN 0 COUNT 1000":            {scanned + both, 0},
		"KEYS k1?":                     {"*0\r\n", 10},
	} {
		synctest.Test(t, func(t *testing.T) {
			engine := kvtest.NewMemory()
			s, other := quietServer(t, showing{unwatched{engine}}), quietServer(t, engine)
			s.ask("SET again old PX 1000")
			s.ask("SET cfg v PX 1001")
			other.ask("SET again new")
			for i := range backlog {
				s.ask(fmt.Sprintf("SET k%d v PX 1000", i))
			}
			<-time.After(time.Second)
			assert.Equal(t, want.answer, s.ask(command), command)
			assert.Equal(t, fmt.Sprintf(":%d\r\n", backlog+2-want.deleted), s.ask("DBSIZE"), command)
		})
	}
}

// doubting is a kv.ItemLister that is sure of no key. It also lists a missing one, and fails to read another.
type doubting struct{ kv.Engine }

func (doubting) ListItems(
	_ context.Context, _ uint64, _ int, see func(string, kv.Item),
) ([]string, uint64, error) {
	keys := []string{"k:there", "k:missing", "slow"}
	for _, key := range keys {
		see(key, kv.Item{})
	}
	return keys, 0, nil
}

func (d doubting) Read(ctx context.Context, key string) (kv.Item, error) {
	if key == "slow" {
		return kv.Item{}, context.DeadlineExceeded
	}
	return d.Engine.Read(ctx, key)
}

func TestAListingReadsTheUnsureKeysThatMatch(t *testing.T) {
	s := quietServer(t, doubting{kvtest.NewMemory()})
	s.ask("SET k:there 1")
	const there = "*1\r\n$7\r\nk:there\r\n"
	assert.Equal(t, there, s.ask("KEYS k:*"))
	assert.Equal(t, "*2\r\n$1\r\n0\r\n"+there, s.ask("SCAN 0 MATCH k:*"))
	assert.Contains(t, s.ask("KEYS *"), "-TRYAGAIN")
}
