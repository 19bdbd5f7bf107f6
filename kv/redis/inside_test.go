package redis

import (
	"bufio"
	"bytes"
	"io"
	"math"
	"math/big"
	"net"
	"os"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/sirupsen/logrus"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/kvtest"
)

// quietServer returns a server without a network. It splits commands.
func quietServer(tb testing.TB, engine kv.Engine) *Server {
	tb.Helper()
	log := logrus.New()
	log.SetOutput(io.Discard)
	s, err := newServer(Config{
		Engine: engine, Expiry: kv.NewExpiry(engine, time.Second, log), Logger: log, SplitCommands: true,
		Limits: Limits{Key: 100, Value: 1000, Arguments: 100, Request: 2000},
	})
	require.NoError(tb, err)
	return s
}

// ask carries out a command of words.
func (s *Server) ask(words string) string {
	conn := &stream{in: strings.NewReader("")}
	c := newClient(s, conn)
	defer c.stop()
	var args [][]byte
	for word := range strings.FieldsSeq(words) {
		args = append(args, []byte(word))
	}
	_ = c.take(request{args: args}) // Nothing is written that could fail.
	_ = c.carryOut()
	return conn.out.String() + string(c.out)
}

// The victim has no goroutine here, so it never leaves by itself.
func TestAKilledClientIsGoneAtOnce(t *testing.T) {
	s := quietServer(t, kvtest.NewMemory())
	conn, _ := net.Pipe()
	victim := newClient(s, conn)
	defer victim.stop()
	s.clients[victim] = struct{}{}
	assert.Equal(t, ":0\r\n", s.ask("CLIENT KILL ID 99"))
	assert.Contains(t, s.ask("CLIENT LIST"), "id=1 ")
	assert.Equal(t, ":1\r\n", s.ask("CLIENT KILL ID 1"))
	assert.Equal(t, ":0\r\n", s.ask("CLIENT KILL ID 1"))
	assert.NotContains(t, s.ask("CLIENT LIST"), "id=1 ")
}

// TestChangeAfterTTL shows that a change treats an item as deleted once its TTL has passed, before the
// item has expired. A counter that is always in use therefore restarts, and counting does not prolong its
// TTL.
func TestChangeAfterTTL(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := quietServer(t, kvtest.NewMemory())
		assert.Equal(t, "+OK\r\n", s.ask("SET n 5 PX 1000"))
		<-time.After(600 * time.Millisecond)
		assert.Equal(t, ":6\r\n", s.ask("INCR n"))
		assert.Equal(t, ":400\r\n", s.ask("PTTL n"))
		assert.Equal(t, ":2\r\n", s.ask("APPEND n 7"))
		assert.Equal(t, ":400\r\n", s.ask("PTTL n"))
		<-time.After(400 * time.Millisecond)
		assert.Equal(t, ":1\r\n", s.ask("INCR n"))
		assert.Equal(t, ":-1\r\n", s.ask("PTTL n"))

		assert.Equal(t, "+OK\r\n", s.ask("SET n 5 PX 1000"))
		<-time.After(time.Second)
		assert.Equal(t, "$-1\r\n", s.ask("SET n 6 XX"))
		assert.Equal(t, "$-1\r\n", s.ask("GET n"), "it is not seen again")
		assert.Zero(t, s.config.Expiry.Len())
	})
}

// TestSeveralAfterTTL shows that commands on several keys treat each item by its own TTL.
func TestSeveralAfterTTL(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := quietServer(t, kvtest.NewTransactional())
		s.ask("SET a 1 PX 1000")
		s.ask("SET b 2 PX 500")
		<-time.After(600 * time.Millisecond)
		assert.Equal(t, "-ERR no such key\r\n", s.ask("RENAME b c"))
		assert.Equal(t, ":1\r\n", s.ask("RENAMENX a b"))
		assert.Equal(t, ":400\r\n", s.ask("PTTL b"))
		assert.Equal(t, ":0\r\n", s.ask("MSETNX a 1 b 2"))
		<-time.After(400 * time.Millisecond)
		assert.Equal(t, ":0\r\n", s.ask("DEL a b"))
		assert.Equal(t, ":0\r\n", s.ask("EXISTS a b"))
		assert.Zero(t, s.config.Expiry.Len())
	})
}

// TestForeignLog shows that HTTP requests are logged once a second, however many there are.
func TestForeignLog(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := quietServer(t, kvtest.NewMemory())
		var out bytes.Buffer
		log := logrus.New()
		log.SetOutput(&out)
		s.config.Logger = log
		for range 3 {
			for range 100 {
				conn := &stream{in: bytes.NewReader([]byte("PING\r\nPOST / HTTP/1.1\r\nPING\r\n"))}
				c := newClient(s, conn)
				c.serve()
				c.stop()
				assert.Empty(t, conn.out.String())
			}
			<-time.After(time.Second)
		}
		assert.Equal(t, 3, strings.Count(out.String(), "this port speaks only the protocol of Redis"))
	})
}

// TestManual shows that the manual for users has all commands.
func TestManual(t *testing.T) {
	text, err := os.ReadFile("../../docs/store.md")
	require.NoError(t, err)
	for _, d := range sortedCommands(table(nil, true)) {
		assert.True(t, strings.Contains(string(text), "`"+strings.ToUpper(d.name)+"`"), d.name)
	}
}

// TestRoom shows that the reader allocates no memory for bytes that a client has only announced.
func TestRoom(t *testing.T) {
	r := reader{limits: Limits{Key: 1, Value: maxBulk, Arguments: maxCount, Request: math.MaxInt}}
	r.room = func(int) error { return nil }
	for _, text := range []string{
		"*1048576\r\n$536870912\r\nx", "*1\r\n$536870912\r\n" + strings.Repeat("x", 1000),
	} {
		r.in = bufio.NewReader(strings.NewReader(text))
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, err := r.next()
		runtime.ReadMemStats(&after)
		require.ErrorIs(t, err, io.ErrUnexpectedEOF)
		assert.Less(t, after.TotalAlloc-before.TotalAlloc, uint64(4*chunk))
	}
	long := strings.Repeat("x", 10*chunk+1)
	r.in = bufio.NewReader(strings.NewReader("*1\r\n$" + strconv.Itoa(len(long)) + "\r\n" + long + "\r\n"))
	q, err := r.next()
	require.NoError(t, err)
	assert.Equal(t, long, string(q.args[0]))
}

func TestParseInt(t *testing.T) {
	for text, want := range map[string]int64{
		"0": 0, "1": 1, "-1": -1, "9223372036854775807": math.MaxInt64, "-9223372036854775808": math.MinInt64,
	} {
		n, ok := parseInt([]byte(text))
		assert.True(t, ok, text)
		assert.Equal(t, want, n, text)
	}
	for _, text := range []string{
		"", "-", "+1", "01", "-01", "-0", " 1", "1 ", "1x", "9223372036854775808", "-9223372036854775809",
		"18446744073709551616", "99999999999999999999",
	} {
		_, ok := parseInt([]byte(text))
		assert.False(t, ok, text)
	}
}

// FuzzParseInt compares with strconv: what is read is written the same.
func FuzzParseInt(f *testing.F) {
	f.Add("-9223372036854775808")
	f.Add("007")
	f.Fuzz(func(t *testing.T, text string) {
		n, ok := parseInt([]byte(text))
		want, err := strconv.ParseInt(text, 10, 64)
		assert.Equal(t, err == nil && strconv.FormatInt(want, 10) == text, ok, "%q", text)
		if ok {
			assert.Equal(t, want, n)
		}
	})
}

// FuzzParseCursor compares with big integers. Like strtoul, parseCursor accepts 64 bits and a minus sign.
func FuzzParseCursor(f *testing.F) {
	for _, text := range []string{
		"", "0", "-1", "+18446744073709551615", "18446744073709551616", "-18446744073709551616", "--1",
		"1\x00x", "1_0", "0x1", " 1", "\u0661",
	} {
		f.Add(text)
	}
	decimal := regexp.MustCompile(`^[+-]?[0-9]+$`)
	f.Fuzz(func(t *testing.T, text string) {
		cursor, ok := parseCursor([]byte(text))
		number, _, _ := strings.Cut(text, "\x00")
		var want big.Int
		_, isNumber := want.SetString(number, 10)
		switch magnitude := new(big.Int).Abs(&want); {
		case number == "":
		case !isNumber || !decimal.MatchString(number) || !magnitude.IsUint64():
			assert.False(t, ok, "%q", text)
			return
		case want.Sign() < 0:
			want.Add(&want, new(big.Int).Lsh(big.NewInt(1), 64))
		}
		assert.True(t, ok, "%q", text)
		assert.Equal(t, want.Uint64(), cursor, "%q", text)
	})
}

// slowMatch is the recursive algorithm of Redis (stringmatchlen).
func slowMatch(p, s string) bool {
	for p != "" && s != "" {
		if p[0] == '*' {
			for len(p) > 1 && p[1] == '*' {
				p = p[1:]
			}
			for i := range len(s) + 1 {
				if slowMatch(p[1:], s[i:]) {
					return true
				}
			}
			return false
		}
		size, ok := matchOne(p, s[0])
		if !ok {
			return false
		}
		p, s = p[size:], s[1:]
	}
	return s == "" && strings.Trim(p, "*") == ""
}

// FuzzMatch compares match with slowMatch.
func FuzzMatch(f *testing.F) {
	for _, pattern := range []string{
		"", "*", "a?c*", "*[a-c]*[^x]", "[z-a]\\*", "[", "[^", "[]", "\\", "**a*b**",
	} {
		f.Add(pattern, "abcabc")
	}
	f.Fuzz(func(t *testing.T, pattern, s string) {
		pattern, s = pattern[:min(len(pattern), 12)], s[:min(len(s), 16)] // The other takes its time.
		is, _ := match(pattern, s, math.MaxInt)
		assert.Equal(t, slowMatch(pattern, s), is, "%q %q", pattern, s)
	})
}

// stream is a connection whose client has sent everything, and reads every answer.
type stream struct {
	net.Conn // Nil: there is no other.
	in       io.Reader
	out      bytes.Buffer
	writes   []int // Bytes of each.
}

func (s *stream) Read(p []byte) (int, error) { return s.in.Read(p) }
func (s *stream) Write(p []byte) (int, error) {
	s.writes = append(s.writes, len(p))
	return s.out.Write(p)
}
func (s *stream) SetReadDeadline(time.Time) error  { return nil }
func (s *stream) SetWriteDeadline(time.Time) error { return nil }
func (s *stream) LocalAddr() net.Addr              { return nil }
func (s *stream) RemoteAddr() net.Addr             { return nil }
func (s *stream) Close() error                     { return nil }

// behind returns what follows the first answer, in RESP2 or RESP3.
func behind(out []byte) (rest []byte, whole bool) {
	line, rest, whole := bytes.Cut(out, []byte("\r\n"))
	if !whole || len(line) == 0 {
		return nil, false
	}
	n, _ := strconv.Atoi(string(line[1:]))
	switch line[0] {
	case '+', '-', ':', '_':
		return rest, true
	case '$', '=':
		if n < 0 {
			return rest, true
		}
		if len(rest) < n+2 {
			return nil, false
		}
		return rest[n+2:], string(rest[n:n+2]) == "\r\n"
	case '%':
		n *= 2
	case '*', '~', '>':
	default:
		return nil, false
	}
	for ; n > 0 && whole; n-- {
		rest, whole = behind(rest)
	}
	return rest, whole
}

// TestWrites shows that the answers to commands that arrived together are one write. It also shows KR4: a
// write has at most writeAt bytes and one answer.
func TestWrites(t *testing.T) {
	const asked, value = 500, 1000
	set := "SET a " + strings.Repeat("x", value) + "\r\n"
	for _, c := range []struct {
		text         string
		writes, most int
	}{
		{strings.Repeat("SET a 1\r\n", asked) + strings.Repeat("PING\r\n", asked), 1, writeAt},
		{set + strings.Repeat("GET a\r\n", asked), 8, writeAt + value + 20},
		{set + strings.Repeat("GETSET a "+strings.Repeat("x", value)+"\r\n", 60), 1, writeAt},
	} {
		synctest.Test(t, func(t *testing.T) { // A slow batch would get a write of its own.
			s := quietServer(t, kvtest.NewMemory())
			conn := &stream{in: strings.NewReader(c.text)}
			client := newClient(s, conn)
			client.serve()
			client.stop()
			s.stop()
			assert.Len(t, conn.writes, c.writes)
			assert.LessOrEqual(t, slices.Max(conn.writes), c.most)
		})
	}
}

// FuzzConnection shows KR5, and that any input gets whole answers.
func FuzzConnection(f *testing.F) {
	for _, text := range []string{
		"PING\r\n", "*1\r\n$4\r\nPING\r\n", "*1\r\n$-2\r\n", "*9223372036854775807\r\n",
		"*1\r\n$9223372036854775807\r\n", "set a 1 ex 10 nx get\r\nincrby a 5\r\nmget a b\r\nttl a\r\n",
		"mset a 1 b\r\nscan 0 match [ count 5 type string\r\nkeys *\\\r\nflushall async\r\n",
		"hello 2 auth default x setname y\r\nclient setinfo lib-name \"\\x41\"\r\nconfig get *\r\ninfo\r\n",
		"paxon.cas a 0 x\r\npaxon.get a\r\ncommand docs get\r\ncommand info x\r\nselect 0\r\nquit\r\n",
		"multi\r\nclient reply skip\r\nclient reply off\r\nget a\r\nexec\r\nwatch a\r\nhello 3\r\nget a\r\n",
		"client tracking on\r\nhello 3\r\nget a\r\nclient reply skip\r\nget a\r\nclient kill id 1\r\n",
		"expire a -1 xx\r\npexpire a 9223372036854775807\r\npersist a\r\nappend a 'x'\r\n",
	} {
		f.Add([]byte(text))
	}
	for name := range table(nil, true) {
		f.Add([]byte("MULTI\r\n" + name + " a\r\n" + name + " on\r\n" + name + " a 1\r\nEXEC\r\nPING\r\n"))
		f.Add([]byte(name + " a 1 b 2\r\n" + name + "\r\n" + name + " a\r\n" + name + " a 1\r\n"))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		locked := quietServer(t, kvtest.NewTransactional())
		locked.config.Password = func(given string) bool { return given == "a" }
		for _, s := range []*Server{
			quietServer(t, kvtest.NewMemory()), quietServer(t, kvtest.NewTransactional()), locked,
		} {
			conn := &stream{in: bytes.NewReader(text)}
			c := newClient(s, conn)
			c.serve()
			c.stop()
			for out := conn.out.Bytes(); len(out) > 0; {
				rest, whole := behind(out)
				require.True(t, whole, "%q", out)
				out = rest
			}
			s.stop()
		}
	})
}
