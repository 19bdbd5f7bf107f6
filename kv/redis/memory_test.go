package redis

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/budget"
	"paxon/kv"
	"paxon/kv/kvtest"
)

const mib, piece = 1 << 20, 2 * budget.Piece

// tight runs a test on a server whose pools have some 10 MiB. They must be whole in the end.
func tight(t *testing.T, engine kv.Engine, test func(*testing.T, *Server)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		config := quietServer(t, kvtest.NewMemory()).config
		config.Engine, config.Expiry = engine, kv.NewExpiry(engine, time.Second, config.Logger)
		config.Limits = Limits{Value: mib, Answer: 2 * mib, Arguments: 2000}
		s, err := newServer(config)
		require.NoError(t, err)
		all := free(s)
		t.Cleanup(func() {
			s.running.Wait()
			s.stop()
			assert.Equal(t, all, free(s))
			assert.Zero(t, s.memory.overdraft.Load())
		})
		test(t, s)
	})
}

func free(s *Server) int {
	m := &s.memory
	return m.requests.short.Free() + m.requests.long.Free() + m.values.short.Free() + m.values.long.Free() +
		m.backlogs.Free()
}

// peer is the client's end of a connection without buffers.
type peer struct {
	net.Conn
	in *bufio.Reader
}

func connect(t *testing.T, s *Server) peer {
	t.Helper()
	near, far := net.Pipe()
	t.Cleanup(func() { near.Close() })
	s.admit(far)
	return peer{near, bufio.NewReaderSize(near, 256)}
}

func (p peer) send(b []byte) { go func() { _, _ = p.Write(b) }() }

// answer returns the first line of an answer, and skips its string.
func (p peer) answer() string {
	line, err := p.in.ReadString('\n')
	var n int
	if _, is := fmt.Sscanf(line, "$%d", &n); is == nil && n >= 0 {
		_, err = p.in.Discard(n + 2)
	}
	if err != nil {
		return err.Error()
	}
	return strings.TrimSpace(line)
}

func (p peer) ask(args ...string) string {
	p.send([]byte(encoded(args...)))
	return p.answer()
}

func encoded(args ...string) string {
	var b strings.Builder
	fmt.Fprintf(&b, "*%d\r\n", len(args))
	for _, arg := range args {
		fmt.Fprintf(&b, "$%d\r\n%s\r\n", len(arg), arg)
	}
	return b.String()
}

// numbered returns some arguments, and n times some others with a number in them.
func numbered(n int, format string, args ...string) []string {
	for i := range n {
		args = append(args, strings.Fields(fmt.Sprintf(format, i))...)
	}
	return args
}

func heap() int {
	var m runtime.MemStats
	runtime.GC()
	runtime.GC() // The second one empties the pools of buffers.
	runtime.ReadMemStats(&m)
	return int(m.HeapAlloc)
}

// TestLongCommandsTakeTurns shows that clients which keep up wait for each other, and get no error.
func TestLongCommandsTakeTurns(t *testing.T) {
	tight(t, kvtest.NewMemory(), func(t *testing.T, s *Server) {
		t.Helper()
		long, answers := strings.Repeat("x", mib), make(chan string)
		for range 20 {
			p := connect(t, s)
			go func() {
				answers <- p.ask("SET", "k", long) + p.ask("GETSET", "k", long) + p.ask("GET", "k")
			}()
		}
		for range 20 {
			assert.Equal(t, "+OK$1048576$1048576", <-answers)
		}
	})
}

// TestRefusal shows that a client which keeps moving keeps its memory, and what the others are told.
func TestRefusal(t *testing.T) {
	tight(t, kvtest.NewMemory(), func(t *testing.T, s *Server) {
		t.Helper()
		long, other := strings.Repeat("x", mib), connect(t, s)
		require.Equal(t, "+OK", other.ask("SET", "k", long))
		steady := []peer{connect(t, s), connect(t, s)}
		done := make(chan error)
		for _, p := range steady {
			go func() {
				_, err := io.WriteString(p, "GET k\r\n")
				for left := len(encoded(long)) - len("*1\r\n"); left > 0 && err == nil; left -= piece {
					<-time.After(budget.MemoryLag / 2)
					_, err = io.CopyN(io.Discard, p, int64(min(left, piece)))
				}
				done <- err
			}()
			synctest.Wait()
		}
		other.send([]byte("GETDEL k\r\nSET flag 1\r\n"))
		assert.Equal(t, "-"+errBusy.Error(), other.answer())
		assert.Equal(t, "-"+errNotBegun.Error(), other.answer())
		require.NoError(t, <-done)
		require.NoError(t, <-done)
		assert.Equal(t, "$1048576", other.ask("GET", "k"))
		assert.Equal(t, "$-1", other.ask("GET", "flag"))
		assert.EqualValues(t, 1, s.Stats().Errors["OOM"])
	})
}

// TestStalledRequest shows that Config.Unread closes neither an idle client nor one that gets on.
func TestStalledRequest(t *testing.T) {
	tight(t, kvtest.NewMemory(), func(t *testing.T, s *Server) {
		t.Helper()
		s.config.Unread = 10 * time.Second
		slow, stalled, idle := connect(t, s), connect(t, s), connect(t, s)
		stalled.send([]byte("GET "))
		require.Equal(t, "+OK", idle.ask("MULTI"))
		require.Equal(t, "+QUEUED", idle.ask("SET", "k", strings.Repeat("x", mib/2)))
		go func() {
			for text := encoded("SET", "k", strings.Repeat("x", mib)); text != ""; {
				n, _ := io.WriteString(slow, text[:min(len(text), piece)])
				if text = text[n:]; text != "" {
					<-time.After(s.config.Unread * 2 / 5)
				}
			}
		}()
		assert.Equal(t, "-"+errStalled.Error(), stalled.answer())
		assert.Equal(t, "EOF", stalled.answer())
		assert.Equal(t, "+OK", slow.answer())
		assert.Equal(t, "*1", idle.ask("EXEC"))
		assert.EqualValues(t, 1, s.Stats().Refusals["stalled"])
	})
}

// hoarding is an engine without a quorum. It keeps all changes, like the registers.
type hoarding struct {
	kv.Engine
	changes chan func(kv.Item) (kv.Item, any)
}

func (h hoarding) Begin(
	ctx context.Context, _ string, f func(kv.Item) (kv.Item, any),
) (end func() (kv.Item, any, error)) {
	h.changes <- f
	return func() (kv.Item, any, error) {
		<-ctx.Done()
		return kv.Item{}, nil, ctx.Err()
	}
}

func newHoarding() hoarding {
	return hoarding{kvtest.NewMemory(), make(chan func(kv.Item) (kv.Item, any), 100)}
}

func TestAChangeWithoutAnOutcomeKeepsNoRequest(t *testing.T) {
	engine := newHoarding()
	tight(t, engine, func(t *testing.T, s *Server) {
		t.Helper()
		p, long, before := connect(t, s), strings.Repeat("x", mib), heap()
		for range 20 {
			require.Contains(t, p.ask("SET", "k", long), "-UNKNOWN")
		}
		assert.Less(t, heap()-before, 4*mib)
		assert.Len(t, engine.changes, 20)
	})
}

// TestAValueGrowsUnderItsChanges has many changes in flight when their value becomes long.
func TestAValueGrowsUnderItsChanges(t *testing.T) {
	engine := newHoarding()
	tight(t, engine, func(t *testing.T, s *Server) {
		t.Helper()
		value, copied := kv.Value{Data: make([]byte, mib/2)}, 0
		item := kv.Item{Exists: true, Version: 1, Value: value.Encode()}
		for range 50 {
			connect(t, s).send([]byte("APPEND k x\r\n"))
			if next, _ := (<-engine.changes)(item); !item.Same(next) {
				copied += mib / 2
			}
		}
		assert.Equal(t, s.config.Limits.Answer, copied)
	})
}

// TestTransactionWork shows that steps count which go through a long value, and change nothing. A hash
// that is near the limit of a value does not stay open.
func TestTransactionWork(t *testing.T) {
	tight(t, kvtest.NewMemory(), func(t *testing.T, s *Server) {
		t.Helper()
		p := connect(t, s)
		require.Equal(t, ":1", p.ask("HSET", "h", "f", strings.Repeat("x", mib-100)))
		require.Equal(t, "+OK", p.ask("MULTI"))
		for range 100 {
			require.Equal(t, "+QUEUED", p.ask("HSETNX", "h", "f", "v"))
		}
		assert.Equal(t, "-"+errTransaction(2*mib).Error(), p.ask("EXEC"))
	})
}
