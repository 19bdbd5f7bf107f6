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
	// affect the connection.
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
	tcp, ok := below(c).(*net.TCPConn)
	if sorted, shared := below(c).(*tcpReplay); shared {
		tcp = sorted.TCPConn
	} else if !ok {
		return nil
	}
	if err := tcp.SetNoDelay(true); err != nil {
		return err
	}
	err := tcp.SetKeepAliveConfig(net.KeepAliveConfig{
		Enable:   true,
		Idle:     5 * time.Second,
		Interval: 2 * time.Second,
		Count:    3,
	})
	if err != nil {
		return err
	}
	return boundSilence(tcp, l.config.WriteTimeout)
}
