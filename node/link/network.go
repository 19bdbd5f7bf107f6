package link

import (
	"context"
	"net"
	"time"
)

// Network makes connections. Processes use Sockets. Tests give the links one of their own, which needs no
// ports and can cut connections. A connection must support deadlines, and must lose nothing while both ends
// are open.
//
// Package secure has a Network with TLS: see SecureConn.
type Network interface {
	// Listen accepts connections at an address.
	Listen(address string) (net.Listener, error)
	// Dial connects to an address. It gives up when ctx ends. Once it has returned, the end of ctx must not
	// affect the connection. The deadline of ctx moves by the time that package net takes for a lookup.
	Dial(ctx context.Context, address string) (net.Conn, error)
}

// TCP is the Network of the operating system.
type TCP struct{}

// Listen implements Network.
func (TCP) Listen(address string) (net.Listener, error) { return net.Listen("tcp", address) }

// Dial implements Network.
func (TCP) Dial(ctx context.Context, address string) (net.Conn, error) {
	var dialer net.Dialer
	return dialer.DialContext(ctx, "tcp", address)
}

// tune sets the options of a TCP connection, so that a dead peer is noticed. Other connections stay as they
// are.
func (l *Links) tune(c net.Conn) error {
	tcp := tcpOf(c)
	if tcp == nil {
		return nil
	}
	if err := tcp.SetNoDelay(true); err != nil {
		return err
	}
	err := tcp.SetKeepAliveConfig(net.KeepAliveConfig{
		Enable:   true,
		Idle:     time.Second,
		Interval: time.Second,
		Count:    10,
	})
	if err != nil {
		return err
	}
	return boundSilence(tcp, l.config.WriteTimeout)
}

// tcpOf returns the TCP connection below c, or nil.
func tcpOf(c net.Conn) *net.TCPConn {
	if sorted, shared := below(c).(*tcpReplay); shared {
		return sorted.TCPConn
	}
	tcp, _ := below(c).(*net.TCPConn)
	return tcp
}

// watch closes a connection that has gone silent (LK9). It returns then, or once gone is closed.
//
// The silence of a process would prove nothing: a process may pause, and CASPaxos has no heartbeats. But its
// kernel answers data and keep-alive probes, also on a full link.
func (p *outgoing) watch(tcp *net.TCPConn, gone <-chan struct{}) {
	limit := p.links.config.WriteTimeout / 4
	for unanswered(tcp) <= limit {
		select {
		case <-time.After(untilMultiple(time.Now(), limit/10)):
		case <-gone:
			return
		}
	}
	p.links.config.Log.WithField("peer", p.id.String()).Warn("closed a silent connection")
	_ = tcp.SetLinger(0) // A reset tells the peer at once, if that direction still works.
	closeConn(tcp)
}

// untilMultiple is the time from now to the next multiple of a period. The watchers of all connections then
// look at the same moment, which wakes an idle process once, and not once for each peer.
func untilMultiple(now time.Time, period time.Duration) time.Duration {
	return now.Truncate(period).Add(period).Sub(now)
}
