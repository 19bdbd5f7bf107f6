package nodetest

import (
	"context"
	"net"
	"sync"
	"syscall"
	"time"

	"paxon/internal/tooling/bandwidth"
	"paxon/internal/wait"
	"paxon/process"
)

// network connects the processes of one cluster in memory. It is safe for concurrent use.
type network struct {
	mu        sync.Mutex
	listeners map[string]*listener
	lanes     map[direction]*lane
	links     *bandwidth.Network
	limited   bool // Connections pass the links.
}

// direction is a pair of processes: a sender and a receiver.
type direction struct{ from, to process.ID }

// address is the address of a process in this network.
type address process.ID

// Network implements net.Addr.
func (address) Network() string { return "memory" }

func (a address) String() string { return process.ID(a).String() + ":1" }

func newNetwork(processes []process.ID, rates func(process.ID) (up, down int64)) *network {
	n := &network{listeners: map[string]*listener{}, lanes: map[direction]*lane{}}
	n.links, n.limited = bandwidth.New(4<<20), rates != nil // A socket of Linux holds as much.
	for _, from := range processes {
		if n.limited {
			up, down := rates(from)
			n.links.Limit(int(from), bandwidth.Rate(up), bandwidth.Rate(down))
		}
		for _, to := range processes {
			if from != to {
				n.lanes[direction{from, to}] = newLane()
			}
		}
	}
	return n
}

// through returns an end of a connection, whose writes pass the links if those are limited.
func (n *network) through(c *conn) net.Conn {
	if !n.limited {
		return c
	}
	return n.links.Conn(int(c.local), int(c.remote), c)
}

// endpoint is the network as one process uses it: a link.Network.
type endpoint struct {
	*network
	self process.ID
}

// Listen implements link.Network.
func (e endpoint) Listen(at string) (net.Listener, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.listeners[at] != nil {
		return nil, syscall.EADDRINUSE
	}
	l := &listener{
		network: e.network, self: e.self, at: at, dialled: make(chan *conn), closed: make(chan struct{}),
	}
	e.listeners[at] = l
	return l, nil
}

// Dial implements link.Network.
func (e endpoint) Dial(ctx context.Context, at string) (net.Conn, error) {
	e.mu.Lock()
	l := e.listeners[at]
	e.mu.Unlock()
	if l == nil {
		return nil, syscall.ECONNREFUSED
	}
	there, back := e.lanes[direction{e.self, l.self}], e.lanes[direction{l.self, e.self}]
	if l.self == e.self { // The process has moved to the former address of a peer.
		there, back = newLane(), newLane()
	}
	for _, way := range []*lane{there, back} {
		if err := way.open(ctx); err != nil {
			return nil, err
		}
	}
	out, in := &stream{lane: there}, &stream{lane: back}
	select {
	case l.dialled <- &conn{in: out, out: in, local: address(l.self), remote: address(e.self)}:
		return e.through(&conn{in: in, out: out, local: address(e.self), remote: address(l.self)}), nil
	case <-l.closed:
		return nil, syscall.ECONNREFUSED
	case <-ctx.Done():
		return nil, wait.Cause(ctx)
	}
}

// listener accepts the connections of one process.
type listener struct {
	network *network
	self    process.ID
	at      string
	dialled chan *conn
	closed  chan struct{}
	once    sync.Once
}

// Accept implements net.Listener.
func (l *listener) Accept() (net.Conn, error) {
	select {
	case c := <-l.dialled:
		return l.network.through(c), nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

// Close implements net.Listener.
func (l *listener) Close() error {
	l.once.Do(func() {
		l.network.mu.Lock()
		defer l.network.mu.Unlock()
		delete(l.network.listeners, l.at)
		close(l.closed)
	})
	return nil
}

// Addr implements net.Listener.
func (l *listener) Addr() net.Addr { return address(l.self) }

// conn is one end of a connection.
type conn struct {
	in, out       *stream
	local, remote address
}

// Read and the other methods implement net.Conn.
func (c *conn) Read(p []byte) (int, error) { return c.in.read(p) }

func (c *conn) Write(p []byte) (int, error) { return c.out.write(p) }

func (c *conn) Close() error {
	c.out.end()
	c.in.refuse()
	return nil
}

func (c *conn) LocalAddr() net.Addr  { return c.local }
func (c *conn) RemoteAddr() net.Addr { return c.remote }

func (c *conn) SetDeadline(t time.Time) error {
	_ = c.SetReadDeadline(t) // Neither fails.
	return c.SetWriteDeadline(t)
}

func (c *conn) SetReadDeadline(t time.Time) error {
	c.in.lane.change(func() { c.in.readBy = t })
	return nil
}

func (c *conn) SetWriteDeadline(t time.Time) error {
	c.out.lane.change(func() { c.out.writeBy = t })
	return nil
}
