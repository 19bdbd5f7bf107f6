package redis

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/kvtest"
)

// TestChangesKeepTheStoredFormat compares a hash with a list of its fields. Some commands name so many fields
// that they make a table, and some lengths take two bytes.
func TestChangesKeepTheStoredFormat(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	var list [][2]string
	var data []byte
	for range 500 {
		h := &hash{stored: openFields(data, nil)}
		for range random.IntN(3 * scans) {
			name := strings.Repeat("n", 9*random.IntN(30))
			value := strings.Repeat("v", random.IntN(200))
			i := slices.IndexFunc(list, func(f [2]string) bool { return f[0] == name })
			require.Equal(t, i >= 0, h.find([]byte(name)).exists)
			switch does := random.IntN(3); {
			case does == 0:
				require.Equal(t, i >= 0, h.remove([]byte(name)))
				list = slices.DeleteFunc(list, func(f [2]string) bool { return f[0] == name })
			case does == 1 && i < 0:
				require.True(t, h.set([]byte(name), []byte(value)))
				list = append(list, [2]string{name, value})
			case does == 1:
				require.False(t, h.set([]byte(name), []byte(value)))
				list[i][1] = value
			}
		}
		want := []byte{}
		for _, f := range list {
			want = appendBytes(appendBytes(want, []byte(f[0])), []byte(f[1]))
		}
		data = h.encode(nil)
		require.Equal(t, want, data)
	}
}

// FuzzFields shows that a table finds what a scan finds, also in damaged data.
func FuzzFields(f *testing.F) {
	for _, data := range []string{"", "\x01a\x01b\x01a\x01c", "\x01a", "\x01a\x05b", "\x80", "\x00\x00\x7f"} {
		f.Add([]byte(data), []byte("a"))
	}
	f.Fuzz(func(t *testing.T, data, name []byte) {
		h := &hash{stored: openFields(data, nil)}
		require.Equal(t, h.stored.find(name), h.stored.lookUp(name))
		h.set(name, name)
		require.NotEmpty(t, h.encode(nil))
	})
}

// largeServer has a hash h and a sorted set z of so many members. Member i has the value and the score i.
func largeServer(t *testing.T, size int) *Server {
	t.Helper()
	engine := kvtest.NewTransactional()
	log := quietServer(t, kvtest.NewMemory()).config.Logger
	s, err := newServer(Config{Engine: engine, Expiry: kv.NewExpiry(engine, time.Second, log), Logger: log})
	require.NoError(t, err)
	var fields, members strings.Builder
	for _, i := range rand.New(rand.NewPCG(5, 6)).Perm(size) {
		fmt.Fprintf(&fields, " m%d %d", i, i)
		fmt.Fprintf(&members, " %d m%d", i, i)
	}
	require.Equal(t, fmt.Sprintf(":%d\r\n", size), s.ask("HSET h"+fields.String()))
	require.Equal(t, fmt.Sprintf(":%d\r\n", size), s.ask("ZADD z"+members.String()))
	return s
}

// TestAReadAllocatesWhatItTouches counts bytes, because no test asserts a time. Decoding takes over 1 MB.
func TestAReadAllocatesWhatItTouches(t *testing.T) {
	s := largeServer(t, 20_000)
	for command, want := range map[string]string{
		"HGET h m7":                        "$1\r\n7\r\n",
		"HLEN h":                           ":20000\r\n",
		"ZSCORE z m7":                      "$1\r\n7\r\n",
		"ZCARD z":                          ":20000\r\n",
		"ZCOUNT z 10 +inf":                 ":19990\r\n",
		"ZREVRANGE z 0 0":                  "*1\r\n$6\r\nm19999\r\n",
		"ZRANGE z -2 -2":                   "*1\r\n$6\r\nm19998\r\n",
		"ZRANGEBYSCORE z 5 +inf LIMIT 2 1": "*1\r\n$2\r\nm7\r\n",
	} {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		answer := s.ask(command)
		runtime.ReadMemStats(&after)
		assert.Equal(t, want, answer, command)
		assert.Less(t, after.TotalAlloc-before.TotalAlloc, uint64(200<<10), command)
	}
}

// TestAnIndexLastsUntilItsValueChanges moves a field to the end, so the length of the data stays.
func TestAnIndexLastsUntilItsValueChanges(t *testing.T) {
	s := largeServer(t, 1000)
	for _, moved := range []string{"1", "2", "3"} {
		for i := range 2 * scans {
			n := strconv.Itoa(100 + i)
			require.Equal(t, "$3\r\n"+n+"\r\n", s.ask("HGET h m"+n))
		}
		require.NotEmpty(t, s.indexes.byKey["h"].table)
		s.ask("HDEL h m" + moved)
		s.ask("HSET h m" + moved + " x")
		require.Equal(t, "$1\r\nx\r\n", s.ask("HGET h m"+moved))
		require.Empty(t, s.indexes.byKey["h"].table)
	}
}

func TestIndexesAreBounded(t *testing.T) {
	var s indexes
	data := make([]byte, indexedFrom)
	for i := range 100 {
		key := strconv.Itoa(i % 50)
		x := s.of(key, data)
		x.bytes.Store(indexesBytes / 10)
		s.keep(key, data, x)
		require.Same(t, x, s.of(key, data))
		require.Len(t, s.byKey, min(i+1, 9))
	}
}

// TestASelectionIsTheBeginningOfTheOrder has many ties of scores.
func TestASelectionIsTheBeginningOfTheOrder(t *testing.T) {
	random := rand.New(rand.NewPCG(7, 8))
	for range 500 {
		s := selection{most: random.IntN(20), down: random.IntN(2) == 0}
		var all []scored
		for _, i := range random.Perm(random.IntN(100)) {
			m := scored{[]byte(strconv.Itoa(i)), float64(random.IntN(5))}
			all = append(all, m)
			s.add(m)
			require.LessOrEqual(t, len(s.kept), 2*s.most)
		}
		slices.SortFunc(all, func(a, b scored) int {
			return cmp.Or(cmp.Compare(a.score, b.score), slices.Compare(a.member, b.member))
		})
		if s.down {
			slices.Reverse(all)
		}
		require.Equal(t, len(all), s.count)
		require.Equal(t, fmt.Sprint(all[:min(s.most, len(all))]), fmt.Sprint(s.first()))
	}
}
