package bandwidth

import (
	"cmp"
	"io"
	"net"
	"os"
	"slices"
	"sync"
	"time"
)

// Stream is one direction of a connection. Its methods are safe for concurrent use.
type Stream struct {
	network  *Network
	up, down *link
	target   io.WriteCloser

	// The lock of the network guards the rest.
	arrived, room sync.Cond
	queue         []byte    // Until the target has taken them.
	passed        int       // So many bytes of the queue are through the links.
	piece         int       // So many after those have a turn.
	due           time.Time // The end of that turn.
	deadline      time.Time
	err           error // Why no more can be written.
}

// Writer returns a stream from one process to another. A goroutine writes its bytes to the target as they
// pass the links, and closes the target at the end. The target's Close must end a Write that waits, and may
// be called twice.
func (n *Network) Writer(from, to int, target io.WriteCloser) *Stream {
	n.mu.Lock()
	defer n.mu.Unlock()
	s := &Stream{network: n, up: &n.host(from).up, down: &n.host(to).down, target: target}
	s.arrived.L, s.room.L = &n.mu, &n.mu
	n.streams = append(n.streams, s)
	n.group.Go(s.forward)
	return s
}

// Write queues all of p, and waits while the queue is full.
func (s *Stream) Write(p []byte) (written int, err error) {
	n := s.network
	n.mu.Lock()
	defer n.mu.Unlock()
	for {
		switch {
		case s.err != nil:
			return written, s.err
		case !s.deadline.IsZero() && time.Until(s.deadline) <= 0:
			return written, os.ErrDeadlineExceeded
		}
		n.advance() // Otherwise the new bytes could get turns in the past.
		more := min(len(p)-written, n.queueBytes-len(s.queue))
		s.queue, written = append(s.queue, p[written:written+more]...), written+more
		if s.piece == 0 {
			s.book(later(time.Now(), s.due))
			n.advance()
		}
		if written == len(p) {
			return written, nil
		}
		s.awaitRoom()
	}
}

func (s *Stream) awaitRoom() {
	if !s.deadline.IsZero() {
		defer time.AfterFunc(time.Until(s.deadline), func() { s.change(func() {}) }).Stop()
	}
	s.room.Wait()
}

// Close returns at once. The target gets the bytes that wait, and is closed then.
func (s *Stream) Close() error {
	s.change(func() { s.err = cmp.Or(s.err, net.ErrClosed) })
	return nil
}

// Abort drops the bytes that wait, and closes the target.
func (s *Stream) Abort() {
	s.change(func() { s.drop(net.ErrClosed) })
	_ = s.target.Close() // It only carries bytes.
}

func (s *Stream) drop(why error) { s.queue, s.passed, s.piece, s.err = nil, 0, 0, cmp.Or(s.err, why) }

func (s *Stream) change(by func()) {
	s.network.mu.Lock()
	defer s.network.mu.Unlock()
	by()
	s.arrived.Signal()
	s.room.Broadcast()
}

// book gives the next piece, if there is one, a turn on both links.
func (s *Stream) book(ready time.Time) {
	if s.piece = len(s.queue) - s.passed; s.up.rate > 0 || s.down.rate > 0 {
		s.piece = min(s.piece, s.network.piece)
	}
	if s.piece > 0 {
		s.due = later(s.up.book(s.piece, ready), s.down.book(s.piece, ready))
	}
}

// pass ends the turn of a piece.
func (s *Stream) pass() {
	s.passed += s.piece
	s.up.carried += int64(s.piece)
	s.down.carried += int64(s.piece)
	s.arrived.Signal()
	s.book(s.due)
}

// forward writes to the target what has passed the links.
func (s *Stream) forward() {
	n := s.network
	defer s.Abort()
	n.mu.Lock()
	defer n.mu.Unlock()
	for s.err == nil || len(s.queue) > 0 {
		if s.passed == 0 {
			s.arrived.Wait()
			continue
		}
		bytes := s.queue[:s.passed]
		n.mu.Unlock()
		_, err := s.target.Write(bytes)
		n.mu.Lock()
		if err != nil || s.queue == nil {
			s.drop(err)
			break
		}
		s.queue, s.passed = s.queue[len(bytes):], s.passed-len(bytes)
		s.room.Broadcast()
	}
	n.streams = slices.DeleteFunc(n.streams, func(other *Stream) bool { return other == s })
}

// Conn returns the end c of a connection, with its writes limited. The other end needs a call of its own.
// After Close the bytes that wait still arrive, as with a socket.
func (n *Network) Conn(from, to int, c net.Conn) net.Conn { return conn{c, n.Writer(from, to, c)} }

type conn struct {
	net.Conn
	out *Stream
}

// Write and the other methods implement net.Conn.
func (c conn) Write(p []byte) (int, error) { return c.out.Write(p) }

func (c conn) Close() error {
	_ = c.SetReadDeadline(time.Now()) // It ends a Read, and fails only if that has ended.
	return c.out.Close()
}

func (c conn) SetDeadline(t time.Time) error {
	return cmp.Or(c.SetWriteDeadline(t), c.SetReadDeadline(t))
}

func (c conn) SetWriteDeadline(t time.Time) error {
	c.out.change(func() { c.out.deadline = t })
	return nil
}
