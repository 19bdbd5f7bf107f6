package proxy

import (
	"context"
	"io"
	"net"
	"sync"
)

// Relay is a fixed address for a process that listens at another port after each start. It passes bytes on
// unchanged. Its methods are safe for concurrent use.
type Relay struct {
	proxy   *Proxy
	address string

	mu     sync.Mutex
	target string
	ended  <-chan struct{}
	joined map[net.Conn]net.Conn // The target's side of each connection, by the dialer's.
}

// NewRelay returns a Relay that refuses connections until Point.
func NewRelay() (*Relay, error) {
	r := &Relay{proxy: New(), joined: map[net.Conn]net.Conn{}}
	var err error
	if r.address, err = r.proxy.Listen(Route{Target: r.current, Carry: r.carry}); err != nil {
		return nil, err
	}
	return r, nil
}

// Address is where the relay listens.
func (r *Relay) Address() string { return r.address }

// Point forwards new connections to a target, until ended is closed. Another program may have the port of
// the target after that. A nil channel never ends the target.
func (r *Relay) Point(target string, ended <-chan struct{}) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.target, r.ended = target, ended
}

// Cut closes the connections that the relay carries, before it returns. Later ones work.
func (r *Relay) Cut() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for dialer, target := range r.joined {
		_, _ = dialer.Close(), target.Close() // They only carry bytes.
	}
}

// Close is that of Proxy.
func (r *Relay) Close() { r.proxy.Close() }

func (r *Relay) current(context.Context) string {
	r.mu.Lock()
	defer r.mu.Unlock()
	select {
	case <-r.ended:
		return ""
	default:
		return r.target
	}
}

func (r *Relay) carry(_ context.Context, end func(), dialer, target net.Conn) {
	r.mu.Lock()
	r.joined[dialer] = target
	r.mu.Unlock()
	pass := func(to, from net.Conn) {
		_, _ = io.Copy(to, from) // An error ends the connection, as the end of the stream does.
		end()
	}
	var back sync.WaitGroup
	back.Go(func() { pass(dialer, target) })
	pass(target, dialer)
	back.Wait()
	r.mu.Lock()
	delete(r.joined, dialer)
	r.mu.Unlock()
}
