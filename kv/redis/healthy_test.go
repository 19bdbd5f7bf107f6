package redis

import (
	"bufio"
	"context"
	"crypto/tls"
	"crypto/x509"
	"io"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/budget"
	"paxon/kv"
	"paxon/kv/kvtest"
)

// Each test has the nearest healthy client beside the one that a limit or a deadline is for.

func (p peer) write(t *testing.T, text string) {
	t.Helper()
	_, err := io.WriteString(p, text)
	require.NoError(t, err)
}

// TestAPipelineIsWrittenBeforeItIsRead shows KR10.
func TestAPipelineIsWrittenBeforeItIsRead(t *testing.T) {
	tight(t, kvtest.NewMemory(), func(t *testing.T, s *Server) {
		t.Helper()
		p, set := connect(t, s), encoded("SET", "k", strings.Repeat("x", 50_000))
		most := s.config.Limits.backlog() / len(set)
		for range 2 {
			p.write(t, "PING\r\n")
			p.write(t, strings.Repeat(set, most))
			<-time.After(time.Hour)
			require.Equal(t, "+PONG", p.answer())
			for range most {
				require.Equal(t, "+OK", p.answer())
			}
		}
		p.write(t, "DEL k\r\n")
		p.write(t, strings.Repeat(set, most+1))
		require.Equal(t, ":1", p.answer())
		for range most + 1 {
			require.Equal(t, "-"+errPipeline(4*mib).Error(), p.answer())
		}
		_, err := io.Copy(io.Discard, p)
		require.NoError(t, err)
		require.Equal(t, "$-1", connect(t, s).ask("GET", "k"))
		require.EqualValues(t, 1, s.Stats().Refusals["pipeline"])
	})
}

func TestAPipelineOfAnyLengthNeedsAReader(t *testing.T) {
	tight(t, kvtest.NewMemory(), func(t *testing.T, s *Server) {
		t.Helper()
		p, set := connect(t, s), encoded("SET", "k", strings.Repeat("x", mib/4))
		p.send([]byte(strings.Repeat(set, 40)))
		for range 40 {
			<-time.After(fullTime - time.Millisecond)
			require.Equal(t, "+OK", p.answer())
		}
		var err error
		for i := 0; i < 100 && err == nil; i++ {
			<-time.After(time.Second / 2)
			_, err = io.WriteString(p, set)
		}
		require.ErrorIs(t, err, io.ErrClosedPipe)
	})
}

func TestASlowClientStaysUntilItsConnectionIsNeeded(t *testing.T) {
	for _, parts := range [][2]string{{"GET long\r\n", ""}, {"GET lo", "ng\r\n"}} {
		tight(t, kvtest.NewMemory(), func(t *testing.T, s *Server) {
			t.Helper()
			s.config.Limits.Connections = 2
			idle, slow := connect(t, s), connect(t, s)
			require.Equal(t, "+OK", idle.ask("SET", "long", strings.Repeat("x", mib)))
			slow.write(t, parts[0])
			<-time.After(time.Hour)
			slow.write(t, parts[1])
			require.Equal(t, "$1048576", slow.answer())

			slow.write(t, parts[0])
			<-time.After(budget.PlaceLag - 1)
			require.Equal(t, "-"+errClients.Error(), connect(t, s).answer())
			<-time.After(1)
			require.Equal(t, "+PONG", connect(t, s).ask("PING"))
			require.Contains(t, []string{"EOF", "-" + errStalled.Error()}, slow.answer())
			require.Equal(t, "+PONG", idle.ask("PING"))
			require.EqualValues(t, 1, s.Stats().Refusals["stalled"])
		})
	}
}

func TestUnreadClosesAClientOnceItsPipelineStalls(t *testing.T) {
	tight(t, kvtest.NewMemory(), func(t *testing.T, s *Server) {
		t.Helper()
		s.config.Unread = 10 * time.Second
		p := connect(t, s)
		p.write(t, "PING\r\n")
		<-time.After(9 * time.Second)
		p.write(t, encoded("ECHO", strings.Repeat("x", budget.Piece)))
		for _, connected := range []int{1, 0} {
			<-time.After(9 * time.Second)
			require.Equal(t, connected, s.connected())
		}
	})
}

// delayed is an engine whose operations take a time.
type delayed struct {
	kv.Engine
	time time.Duration
}

func (d delayed) Begin(
	ctx context.Context, key string, f func(kv.Item) (kv.Item, any),
) (end func() (kv.Item, any, error)) {
	deadline, _ := ctx.Deadline()
	done := time.Now().Add(d.time)
	return func() (kv.Item, any, error) {
		if done.After(deadline) {
			<-ctx.Done()
			return kv.Item{}, nil, ctx.Err()
		}
		<-time.After(time.Until(done))
		return d.Engine.Begin(context.Background(), key, f)()
	}
}

// The command waits half a second for each pool, and then for the engine.
func TestAllWaitsOfACommandShareOneDeadline(t *testing.T) {
	for takes, want := range map[time.Duration]string{
		time.Second - 1: ":1000000", time.Second + 1: "-UNKNOWN",
	} {
		tight(t, delayed{kvtest.NewMemory(), takes}, func(t *testing.T, s *Server) {
			t.Helper()
			for i, b := range []*budget.Budget{s.memory.requests.long, s.memory.values.long} {
				all := b.Share(0)
				require.True(t, all.TryGrow(b.Free()))
				time.AfterFunc(time.Duration(i+1)*time.Second/2, all.Release)
			}
			p := connect(t, s)
			require.Contains(t, p.ask("SETRANGE", "k", "500000", strings.Repeat("x", 500_000)), want)
			require.Equal(t, ":1", p.ask("INCR", "n"), "the next command has its own time")
		})
	}
}

func TestALateAnswerDoesNotWaitWithTheNextCommand(t *testing.T) {
	tight(t, delayed{kvtest.NewMemory(), time.Second}, func(t *testing.T, s *Server) {
		t.Helper()
		for _, b := range []*budget.Budget{s.memory.values.short, s.memory.values.long} {
			all := b.Share(0)
			require.True(t, all.TryGrow(b.Free()))
			t.Cleanup(all.Release)
		}
		p := connect(t, s)
		p.write(t, "INCR n\r\nCOMMAND INFO"+strings.Repeat(" get", 900)+"\r\n")
		for _, want := range []string{":1", "-" + errBusy.Error()} {
			require.NoError(t, p.SetReadDeadline(time.Now().Add(s.config.Timeout+patience)))
			require.Equal(t, want, p.answer())
		}
	})
}

// ZCARD begins to read the parts of a spread set after the first answer is written.
func TestASlowReaderTakesNoTimeFromItsCommands(t *testing.T) {
	tight(t, delayed{Engine: kvtest.NewMemory()}, func(t *testing.T, s *Server) {
		t.Helper()
		p := connect(t, s)
		require.Equal(t, ":300", p.ask(numbered(300, "1 %0300d", "ZADD", "set")...))
		p.write(t, "ZRANGE set 0 -1\r\nZCARD set\r\n")
		<-time.After(time.Minute)
		require.Equal(t, "*300", p.answer())
		for range 300 {
			require.Equal(t, "$300", p.answer())
		}
		require.Equal(t, ":300", p.answer())
	})
}

func TestARequestAtEachLimitIsServed(t *testing.T) {
	tight(t, kvtest.NewMemory(), func(t *testing.T, s *Server) {
		t.Helper()
		l, xs := s.config.Limits, func(n int) string { return strings.Repeat("x", n) }
		for more := range 2 {
			require.Equal(t, "+OK", connect(t, s).ask("MSET", "a", xs(mib), "b", xs(mib-28+more)))
			for limit, args := range map[string][]string{
				"key":       {"GET", xs(l.Key + more)},
				"value":     {"SET", "k", xs(l.Value + more)},
				"arguments": numbered(l.Arguments-1+more, "%d", "DEL"),
				"request":   {"MSET", "k", xs(mib), "l", xs(mib), "m", xs(l.Request - 2*mib - 7 + more)},
				"answer":    {"MGET", "a", "b"}, // Its framing has 28 bytes.
			} {
				p := connect(t, s)
				answer := p.ask(args...)
				require.Equal(t, more > 0, strings.HasPrefix(answer, "-"), "%s: %s", limit, answer)
				require.NoError(t, p.Close())
				synctest.Wait()
			}
		}
	})
}

// The deadline ends with the handshake.
func TestAHandshakeHasADeadline(t *testing.T) {
	certified := httptest.NewTLSServer(nil)
	certified.Close()
	roots := x509.NewCertPool()
	roots.AddCert(certified.Certificate())
	for _, late := range []time.Duration{-1, 1} {
		tight(t, kvtest.NewMemory(), func(t *testing.T, s *Server) {
			t.Helper()
			s.config.TLS = certified.TLS
			conn := tls.Client(connect(t, s), &tls.Config{RootCAs: roots, ServerName: "127.0.0.1"})
			<-time.After(handshakeTime + late)
			require.Equal(t, late > 0, conn.Handshake() != nil)
			<-time.After(time.Hour)
			require.Equal(t, late < 0, peer{conn, bufio.NewReader(conn)}.ask("PING") == "+PONG")
		})
	}
}
