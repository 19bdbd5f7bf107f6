package redis

import (
	"bufio"
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"net"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/kvtest"
)

// pipelines counts those of a kv.Transactor.
type pipelines struct {
	kv.Transactor
	begun atomic.Int64
}

func (p *pipelines) BeginAll(ctx context.Context, steps []kv.Step) func() ([]kv.Outcome, error) {
	p.begun.Add(1)
	return p.Transactor.BeginAll(ctx, steps)
}

// corked keeps what is written while it has a buffer, so that many records can arrive at once.
type corked struct {
	net.Conn
	kept *bytes.Buffer
}

func (c *corked) Write(p []byte) (int, error) {
	if c.kept != nil {
		return c.kept.Write(p)
	}
	return c.Conn.Write(p)
}

func TestTheRecordsOfTLSShareABatch(t *testing.T) {
	certified := httptest.NewTLSServer(nil)
	certified.Close()
	roots := x509.NewCertPool()
	roots.AddCert(certified.Certificate())
	engine := &pipelines{Transactor: kvtest.NewTransactional()}
	tight(t, engine, func(t *testing.T, s *Server) {
		t.Helper()
		s.config.TLS = certified.TLS
		socket := connect(t, s)
		below := &corked{Conn: socket}
		conn := tls.Client(below, &tls.Config{RootCAs: roots, ServerName: "127.0.0.1"})
		p := peer{conn, bufio.NewReader(conn)}
		require.Equal(t, "+PONG", p.ask("PING"))

		const sets, missing = 100, 100 // The last record lacks some bytes, which must hold up no answer.
		below.kept = new(bytes.Buffer)
		for range sets + 1 {
			_, err := conn.Write([]byte(encoded("SET", "k", strings.Repeat("v", 3000))))
			require.NoError(t, err)
		}
		socket.send(below.kept.Next(below.kept.Len() - missing))
		for range sets {
			require.Equal(t, "+OK", p.answer())
		}
		require.EqualValues(t, 1, engine.begun.Load())
		socket.send(below.kept.Bytes())
		require.Equal(t, "+OK", p.answer())
	})
}
