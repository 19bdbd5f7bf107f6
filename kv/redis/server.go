package redis

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"math"
	"net"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/tidwall/redcon"

	"paxon/internal/budget"
	"paxon/internal/ports"
	"paxon/kv"
)

// Server answers clients. Listen starts it, and Close ends it.
type Server struct {
	config   Config
	commands map[string]*command // By name, in lower case.
	// transactor is the engine if it changes several keys at once, and otherwise nil.
	transactor kv.Transactor
	listener   net.Listener
	started    time.Time
	spreadAt   int // Bytes of a sorted set that is not spread.

	// base is the context of FLUSHALL and the parent of each client's context. It ends when Close stops
	// waiting.
	base context.Context
	stop context.CancelFunc

	running sync.WaitGroup // The goroutine that accepts, and one for each client.
	ids     atomic.Int64
	handled atomic.Int64 // Commands, for INFO.
	counts  counts
	memory  memories
	buffers buffers
	indexes indexes
	crowd   budget.Crowd
	turn    chan struct{} // Of one element: see giveWay.

	mu      sync.Mutex
	clients map[*client]struct{}
	closing atomic.Bool // It is set under the lock.
}

// Listen starts a server. The error is a *ConfigError, or wraps one of the network.
func Listen(config Config) (*Server, error) {
	s, err := newServer(config)
	if err != nil {
		return nil, err
	}
	var network net.ListenConfig
	if s.listener, err = network.Listen(context.Background(), "tcp", config.Address); err != nil {
		return nil, fmt.Errorf("redis: cannot listen at %s: %w: %s", config.Address, err, ports.Advice(err))
	}
	if err := config.checkExposure(s.listener.Addr()); err != nil {
		_ = s.listener.Close() // It has accepted nothing.
		return nil, err
	}
	s.running.Go(s.accept)
	return s, nil
}

// newServer returns a server that does not listen yet.
func newServer(config Config) (*Server, error) {
	if err := config.fill(); err != nil {
		return nil, err
	}
	s := &Server{
		config: config, started: time.Now(), spreadAt: spreadAt, clients: map[*client]struct{}{},
		turn: make(chan struct{}, 1),
	}
	s.transactor, _ = config.Engine.(kv.Transactor)
	if s.transactor != nil || !config.SplitCommands {
		s.spreadAt = math.MaxInt // Commands on the parts of a spread set would not be atomic.
	}
	s.commands = table(config.Commands, s.transactor != nil)
	s.memory.init(config.Limits)
	s.base, s.stop = context.WithCancel(context.Background())
	return s, nil
}

// Addr returns the address where the server listens.
func (s *Server) Addr() net.Addr { return s.listener.Addr() }

// Close stops listening, waits until the commands in flight are answered, and closes all connections. If
// ctx ends first, Close returns its error. The remaining commands are then answered as unknown, if at
// all.
func (s *Server) Close(ctx context.Context) error {
	s.mu.Lock()
	s.closing.Store(true)
	for c := range s.clients {
		// This ends the wait for the next request. Answers are still written.
		_ = c.socket.SetReadDeadline(time.Unix(1, 0))
	}
	s.mu.Unlock()
	_ = s.listener.Close() // The error says that it is closed already.

	done := make(chan struct{})
	go func() {
		s.running.Wait()
		close(done)
	}()
	defer s.stop()
	select {
	case <-done:
		return nil
	case <-ctx.Done():
	}
	s.stop()
	s.mu.Lock()
	for c := range s.clients {
		_ = c.socket.SetWriteDeadline(time.Now().Add(farewell))
	}
	s.mu.Unlock()
	<-done
	return ctx.Err()
}

// farewell is how long the last write to a client may take, when Close stops waiting or the server is full.
const farewell = 100 * time.Millisecond

// accept takes connections until the listener is closed.
func (s *Server) accept() {
	const least, most = 5 * time.Millisecond, time.Second
	wait := least
	for {
		conn, err := s.listener.Accept()
		if errors.Is(err, net.ErrClosed) {
			return
		}
		if err != nil { // For instance, there are no file descriptors left. That may change.
			s.config.Logger.WithError(err).Warn("cannot accept a connection")
			time.Sleep(wait)
			wait = min(2*wait, most)
			continue
		}
		wait = least
		s.admit(conn)
	}
}

// admit serves a connection, or closes it if there are too many and none of them lags.
func (s *Server) admit(conn net.Conn) {
	c := newClient(s, conn)
	ports.LimitUnsent(conn, longBuffer)
	s.mu.Lock()
	defer s.mu.Unlock()
	full := len(s.clients) >= s.config.Limits.Connections && !s.crowd.MakeRoom()
	serves := !full && !s.closing.Load()
	if serves {
		s.clients[c] = struct{}{}
		s.crowd.Join(&c.pace)
	}
	s.running.Go(func() {
		defer s.leave(c)
		switch {
		case full:
			s.counts.refused(refusedFull)
			if s.config.TLS != nil {
				c.conn = tls.Server(conn, s.config.TLS)
			}
			c.lastWords(errClients)
		case serves && c.handshake():
			c.serve()
		}
	})
}

// lastWords writes an error to a connection that is about to be closed.
func (c *client) lastWords(err error) {
	_ = c.socket.SetDeadline(time.Now().Add(farewell))
	_, _ = c.conn.Write(redcon.AppendError(nil, err.Error())) // The connection ends in any case.
}

func (s *Server) leave(c *client) {
	s.mu.Lock()
	delete(s.clients, c)
	s.mu.Unlock()
	s.crowd.Leave(&c.pace)
	c.stop()
	c.forgetWatches()
	c.batch.stopObservers()
	c.out, c.ahead, c.multi = nil, nil, nil // A change without an outcome keeps the client.
	c.backlog.parts = nil
	c.backlog.share.Release()
	unread := errors.Is(c.late.failed, os.ErrDeadlineExceeded)
	c.requests.end(unread || c.pace.Closed())
	c.values.end(unread)
	if tcp, is := c.socket.(*net.TCPConn); is && unread {
		_ = tcp.SetLinger(0) // The system drops the unread answers.
		_ = tcp.Close()      // TLS would wait to write its last record.
	}
	_ = c.conn.Close()
}

func (s *Server) connected() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.clients)
}
