package link

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"slices"
	"sync"
	"time"

	"paxon/internal/wait"
)

const (
	// Protocol is the name that links with TLS offer by ALPN.
	Protocol = "paxon"
	// sortTime is how long a connection to a shared port may take for its first bytes.
	sortTime = 5 * time.Second
	// maxUnsorted is how many such connections may wait.
	maxUnsorted = 1024
)

// Share divides the connections of one port. Links gets those of other processes, and others gets the rest,
// such as HTTP or gRPC. Either may use TLS. Share tells them by their first bytes, so the client must speak
// first, within 5 s. At most 1,024 connections wait for that or for Accept: beyond, the host with the most
// loses one. The port closes when both listeners are closed, and both end when the port closes.
func Share(port net.Listener) (links, others net.Listener) {
	s := &shared{port: port, lobby: newLobby(maxUnsorted)}
	s.ctx, s.end = context.WithCancelCause(context.Background())
	s.links, s.others = s.side(), s.side()
	go s.accept()
	return s.links, s.others
}

// shared is a port with two listeners.
type shared struct {
	port          net.Listener
	links, others *side
	lobby         *lobby
	ctx           context.Context // Ends with the port.
	end           context.CancelCauseFunc
	closing       sync.Mutex
}

// side is one listener of a shared port.
type side struct {
	of     *shared
	sorted chan net.Conn
	ctx    context.Context
	end    context.CancelCauseFunc
}

func (s *shared) side() *side {
	l := &side{of: s, sorted: make(chan net.Conn)}
	l.ctx, l.end = context.WithCancelCause(s.ctx)
	return l
}

func (s *shared) accept() {
	pace := backoff{start: time.Millisecond, max: time.Second}
	for {
		conn, err := s.port.Accept()
		switch {
		case err != nil && !passes(err):
			s.end(err)
			return
		case err != nil:
			time.Sleep(pace.next())
		case s.lobby.enter(conn):
			pace.reset()
			go s.sort(conn)
		default:
			closeConn(conn)
		}
	}
}

// sort passes a connection to its side.
func (s *shared) sort(conn net.Conn) {
	defer s.lobby.leave(conn)
	ctx, cancel := context.WithTimeout(s.ctx, sortTime)
	defer cancel()
	keep := context.AfterFunc(ctx, func() { closeConn(conn) })
	seen, to := &recorder{Conn: conn}, s.others
	if isLink(seen) {
		to = s.links
	}
	if !keep() {
		return
	}
	select {
	case to.sorted <- replaying(conn, seen.bytes):
	case <-to.ctx.Done():
		closeConn(conn)
	case <-ctx.Done():
		closeConn(conn)
	}
}

// isLink reads until it knows whether a connection begins with a greeting, or offers Protocol by TLS.
func isLink(r *recorder) bool {
	const handshake = 0x16
	var b [1]byte
	for i := range len(magic) {
		_, err := io.ReadFull(r, b[:])
		if err == nil && i == 0 && b[0] == handshake {
			return slices.Contains(protocolsOf(&replay{Conn: r, first: b[:]}), Protocol)
		}
		if err != nil || b[0] != magic[i] {
			return false
		}
	}
	return true
}

// protocolsOf reads the first message of TLS, and returns the protocols that it offers by ALPN.
func protocolsOf(conn net.Conn) (offers []string) {
	_ = tls.Server(conn, &tls.Config{ // The handshake fails after that message.
		GetConfigForClient: func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
			offers = hello.SupportedProtos
			return nil, errors.ErrUnsupported
		},
	}).Handshake()
	return offers
}

// Accept implements net.Listener.
func (l *side) Accept() (net.Conn, error) {
	select {
	case conn := <-l.sorted:
		return conn, nil
	case <-l.ctx.Done():
		return nil, wait.Cause(l.ctx)
	}
}

// Close implements net.Listener.
func (l *side) Close() error {
	s := l.of
	s.closing.Lock()
	defer s.closing.Unlock()
	l.end(net.ErrClosed)
	if s.links.ctx.Err() == nil || s.others.ctx.Err() == nil {
		return nil
	}
	if err := s.port.Close(); !errors.Is(err, net.ErrClosed) {
		return err
	}
	return nil
}

// Addr implements net.Listener.
func (l *side) Addr() net.Addr { return l.of.port.Addr() }

// recorder keeps what is read from a connection, and writes nothing to it.
type recorder struct {
	net.Conn
	bytes []byte
}

func (r *recorder) Read(p []byte) (int, error) {
	n, err := r.Conn.Read(p)
	r.bytes = append(r.bytes, p[:n]...)
	return n, err
}

func (*recorder) Write(p []byte) (int, error) { return len(p), nil }

// replay is a connection whose first bytes were read already.
type replay struct {
	net.Conn
	first []byte
}

func (r *replay) Read(p []byte) (int, error) {
	if len(r.first) == 0 {
		return r.Conn.Read(p)
	}
	n := copy(p, r.first)
	r.first = r.first[n:]
	return n, nil
}

// tcpReplay is a replay that keeps the methods of TCP, by which the links write without blocking.
type tcpReplay struct {
	*net.TCPConn
	replay replay
}

func (r *tcpReplay) Read(p []byte) (int, error) { return r.replay.Read(p) }

// WriteTo replaces that of TCP, which would skip the first bytes.
func (r *tcpReplay) WriteTo(w io.Writer) (int64, error) { return io.Copy(w, &r.replay) }

func replaying(conn net.Conn, first []byte) net.Conn {
	r := replay{conn, bytes.Clone(first)}
	if tcp, ok := conn.(*net.TCPConn); ok {
		return &tcpReplay{tcp, r}
	}
	return &r
}
