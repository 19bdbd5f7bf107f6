package main

import (
	"bufio"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"sync"

	"go.etcd.io/raft/v3/raftpb"

	"paxon/bench"
)

const (
	etcdFrameBytes  = 64 << 20  // Of a frame, at most.
	etcdBufferBytes = 256 << 10 // Of the reader of a connection.
)

// etcdLink is what goes to one peer. Frames are gathered and written together, by the goroutine that
// flushes. It is safe for concurrent use.
type etcdLink struct {
	mu   sync.Mutex
	conn net.Conn // The latest one.
	buf  []byte
}

// use replaces the connection.
func (l *etcdLink) use(conn net.Conn) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.conn = conn
}

// add gathers a message.
func (l *etcdLink) add(m *raftpb.Message) {
	l.mu.Lock()
	defer l.mu.Unlock()
	at := len(l.buf)
	l.buf = appendMessage(append(l.buf, 0, 0, 0, 0), m)
	binary.LittleEndian.PutUint32(l.buf[at:], uint32(len(l.buf)-at-4))
}

// flush writes the messages of add. Raft allows it to lose them if the write fails, as it does when the
// other member has ended.
func (l *etcdLink) flush() {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.buf) > 0 {
		_, _ = l.conn.Write(l.buf)
		l.buf = l.buf[:0]
	}
}

// receive takes the messages of a connection until it ends, and hands over together what has
// arrived together.
func receive(conn net.Conn, hand func([]raftpb.Message)) error {
	r := bufio.NewReaderSize(conn, etcdBufferBytes)
	var batch []raftpb.Message
	for {
		m, err := readFrame(r)
		if lost := (*net.OpError)(nil); errors.As(err, &lost) || errors.Is(err, io.EOF) ||
			errors.Is(err, io.ErrUnexpectedEOF) {
			return nil
		}
		if err != nil {
			return err
		}
		batch = append(batch, m)
		if r.Buffered() == 0 {
			hand(batch)
			batch = batch[:0]
		}
	}
}

// readFrame reads one message. Its entries share one piece of memory.
func readFrame(r io.Reader) (raftpb.Message, error) {
	var length [4]byte
	if _, err := io.ReadFull(r, length[:]); err != nil {
		return raftpb.Message{}, err
	}
	size := binary.LittleEndian.Uint32(length[:])
	if size > etcdFrameBytes {
		return raftpb.Message{}, fmt.Errorf("a frame of %d bytes: expected at most %d",
			size, etcdFrameBytes)
	}
	body := make([]byte, size)
	if _, err := io.ReadFull(r, body); err != nil {
		return raftpb.Message{}, err
	}
	return readMessage(body)
}

// etcdNetwork is the connections of a member, one with each other member. A member dials those after it, and
// says who it is. A connection that has ended is made again.
type etcdNetwork struct {
	links     []*etcdLink // nil for the member itself.
	self      int
	addresses []string
	listener  net.Listener
	open      context.Context // It ends with close.
	end       context.CancelFunc
	readers   sync.WaitGroup
}

// connect connects a member with all others.
func connect(ctx context.Context, s bench.Setup) (_ *etcdNetwork, err error) {
	n := &etcdNetwork{self: s.Member, addresses: s.Addresses, links: make([]*etcdLink, len(s.Addresses))}
	if n.listener, err = net.Listen("tcp", s.Addresses[s.Member]); err != nil {
		return nil, err
	}
	n.open, n.end = context.WithCancel(context.Background())
	stop := context.AfterFunc(ctx, func() { _ = n.listener.Close() })
	defer stop()
	for i := s.Member + 1; i < len(s.Addresses); i++ {
		c, err := dial(ctx, s.Addresses[i], byte(s.Member))
		if err != nil {
			return nil, errors.Join(err, n.close())
		}
		n.links[i] = &etcdLink{conn: c}
	}
	for slices.Contains(n.links[:s.Member], nil) {
		c, from, err := n.accept(ctx)
		if err != nil {
			return nil, errors.Join(err, n.close())
		}
		if n.links[from] != nil {
			_ = n.links[from].conn.Close() // Its dialer has given it up.
		}
		n.links[from] = &etcdLink{conn: c}
	}
	return n, nil
}

// accept returns the next connection of a member before this one.
func (n *etcdNetwork) accept(ctx context.Context) (c net.Conn, from int, err error) {
	for {
		c, err := n.listener.Accept()
		if err != nil {
			return nil, 0, err
		}
		var who [1]byte
		stop := context.AfterFunc(ctx, func() { _ = c.Close() })
		if _, err = io.ReadFull(c, who[:]); err == nil && int(who[0]) < n.self {
			_, err = c.Write(who[:]) // So that the dialer knows.
		}
		if stop() && err == nil && int(who[0]) < n.self {
			return c, int(who[0]), nil
		}
		_ = c.Close() // A member dials again.
	}
}

// serve hands over the messages of the others. After one that no member can have sent, it calls fail.
func (n *etcdNetwork) serve(hand func([]raftpb.Message), fail func(error)) {
	read := func(conn net.Conn) {
		stop := context.AfterFunc(n.open, func() { _ = conn.Close() })
		defer stop()
		if err := receive(conn, hand); err != nil {
			fail(fmt.Errorf("what came from %v: %w", conn.RemoteAddr(), err))
		}
		_ = conn.Close() // It has ended.
	}
	for i, l := range n.links {
		if l == nil {
			continue
		}
		conn := l.conn
		n.readers.Go(func() {
			for read(conn); i > n.self; read(conn) {
				var err error
				if conn, err = dial(n.open, n.addresses[i], byte(n.self)); err != nil {
					return
				}
				l.use(conn)
			}
		})
	}
	n.readers.Go(func() {
		for {
			conn, from, err := n.accept(n.open)
			if err != nil {
				return
			}
			n.links[from].use(conn)
			n.readers.Go(func() { read(conn) })
		}
	})
}

// dial connects to a member that may not listen yet, and says who this one is. A link with a delay accepts
// before the member does, so an answer is needed.
func dial(ctx context.Context, address string, self byte) (c net.Conn, err error) {
	err = bench.Until(ctx, "a connection to "+address, func() (bool, error) {
		if c, err = (&net.Dialer{}).DialContext(ctx, "tcp", address); err != nil {
			return false, nil
		}
		stop := context.AfterFunc(ctx, func() { _ = c.Close() })
		defer stop()
		var answer [1]byte
		if _, err = c.Write([]byte{self}); err == nil {
			_, err = io.ReadFull(c, answer[:])
		}
		if err != nil {
			_ = c.Close() // Nothing was sent.
		}
		return err == nil, nil
	})
	return c, err
}

// flush writes to all others what was gathered for them.
func (n *etcdNetwork) flush() {
	for _, l := range n.links {
		if l != nil {
			l.flush()
		}
	}
}

// close ends all connections. The zero etcdNetwork has none.
func (n *etcdNetwork) close() error {
	if n.listener == nil {
		return nil
	}
	n.end()
	err := n.listener.Close()
	n.readers.Wait()
	for _, l := range n.links {
		if l != nil {
			_ = l.conn.Close() // Its reader has closed it, if it had one.
		}
	}
	return err
}
