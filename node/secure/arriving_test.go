package secure_test

import (
	"context"
	"net"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/link"
	"paxon/node/secure"
	"paxon/node/secure/securetest"
	"paxon/process"
)

// halting is TCP whose dialled connections, once it is armed, stop in the middle of a write.
type halting struct {
	link.TCP
	armed *atomic.Bool
	goOn  chan struct{}
}

type halted struct {
	net.Conn
	halting
}

func (n halting) Dial(ctx context.Context, address string) (net.Conn, error) {
	conn, err := n.TCP.Dial(ctx, address)
	return halted{conn, n}, err
}

func (c halted) Write(p []byte) (n int, err error) {
	if c.armed.Swap(false) {
		n, _ = c.Conn.Write(p[:len(p)/2]) // An error comes again below.
		<-c.goOn
	}
	rest, err := c.Conn.Write(p[n:])
	return n + rest, err
}

// Under TLS the bytes are less than a record.
func TestTheFirstBytesOfAPacketAreTold(t *testing.T) {
	for _, tls := range []bool{false, true} {
		slow := halting{armed: new(atomic.Bool), goOn: make(chan struct{})}
		var sending, receiving link.Network = slow, link.TCP{}
		if tls {
			ca := securetest.New(t)
			sending = secure.Network(slow, ca.Process("red", 1), "red", 1, nil)
			receiving = over(ca.Process("red", 2), 2)
		}
		var told atomic.Uint32
		p1 := start(t, 1, sending, nil)
		p2 := start(t, 2, receiving, func(c *link.Config) {
			c.Arriving = func(from process.ID) { told.Store(uint32(from)) }
		})
		connect(t, p1, p2)
		require.Zero(t, told.Load())
		slow.armed.Store(true)
		p1.Send(2, packet(1, 500))
		p1.Flush()
		eventually(t, func() bool { return told.Load() == 1 })
		require.Empty(t, p2.received)
		close(slow.goOn)
		require.Equal(t, packet(1, 500), p2.next(t))
	}
}
