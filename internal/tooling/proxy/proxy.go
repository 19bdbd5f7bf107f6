package proxy

import (
	"context"
	"errors"
	"net"
	"sync"
	"time"

	"paxon/internal/wait"
)

// Route says where the connections of a listener go, and how their bytes get there.
type Route struct {
	// Target returns the address for a new connection, or "" to refuse it. It may wait until ctx ends.
	Target func(ctx context.Context) string
	// Carry moves the bytes of both directions, and returns once its goroutines have ended. A call of end
	// closes both connections and ends ctx. So does the end of the Proxy.
	Carry func(ctx context.Context, end func(), dialer, target net.Conn)
	// DialTime bounds the time to connect to the target. Zero is no bound.
	DialTime time.Duration
	// Reset makes the end of a connection drop the bytes that are not sent yet.
	Reset bool
}

// Proxy is listeners on the loopback interface. Its methods are safe for concurrent use.
type Proxy struct {
	ctx    context.Context
	cancel context.CancelFunc
	group  sync.WaitGroup

	mu        sync.Mutex
	listeners []net.Listener
}

// New returns a Proxy without any listener.
func New() *Proxy {
	ctx, cancel := context.WithCancel(context.Background())
	return &Proxy{ctx: ctx, cancel: cancel}
}

// Listen starts a route at a free port, and returns the address to dial. It must not be called after Close.
func (p *Proxy) Listen(r Route) (string, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	p.mu.Lock()
	p.listeners = append(p.listeners, listener)
	p.mu.Unlock()
	p.group.Go(func() { p.accept(listener, r) })
	return listener.Addr().String(), nil
}

// Abandon ends all connections, and all later ones at once. The ports stay taken.
func (p *Proxy) Abandon() { p.cancel() }

// Close ends all connections, frees the ports, and returns once all goroutines have ended.
func (p *Proxy) Close() {
	p.cancel()
	p.mu.Lock()
	for _, listener := range p.listeners {
		_ = listener.Close() // It was for accepting only.
	}
	p.mu.Unlock()
	p.group.Wait()
}

func (p *Proxy) accept(listener net.Listener, r Route) {
	const pause = 10 * time.Millisecond // After an error, such as too many open files.
	for {
		c, err := listener.Accept()
		switch {
		case errors.Is(err, net.ErrClosed):
			return
		case err != nil:
			_ = wait.For(p.ctx, pause) // Close also closes the listener.
		default:
			p.group.Go(func() { r.join(p.ctx, c) })
		}
	}
}

// join joins a connection with one to the target, until either ends.
func (r Route) join(ctx context.Context, dialer net.Conn) {
	defer r.hangUp(dialer)
	address := r.Target(ctx)
	if address == "" {
		return
	}
	d := net.Dialer{Timeout: r.DialTime}
	target, err := d.DialContext(ctx, "tcp", address)
	if err != nil {
		return
	}
	defer r.hangUp(target)
	ctx, end := context.WithCancel(ctx)
	defer end()
	stop := context.AfterFunc(ctx, func() {
		r.hangUp(dialer)
		r.hangUp(target)
	})
	defer stop()
	r.Carry(ctx, end, dialer, target)
}

func (r Route) hangUp(c net.Conn) {
	if tcp, ok := c.(*net.TCPConn); ok && r.Reset {
		_ = tcp.SetLinger(0) // It fails only if the connection is closed already.
	}
	_ = c.Close() // It only carries bytes.
}
