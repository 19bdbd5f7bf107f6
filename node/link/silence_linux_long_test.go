//go:build long && linux

package link

import (
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"paxon/process"
	"paxon/retransmit"
)

// unrelayed is pair without relays, whose sockets would answer in place of the peer's.
func unrelayed(t *testing.T, change2 func(c *Config)) (p1, p2 *host) {
	t.Helper()
	p1, p2 = start(t, &relays{}, 1, nil), start(t, &relays{}, 2, change2)
	p2.Add(1, p1.Addr().String())
	p1.Add(2, p2.Addr().String())
	p1.awaitConnected(t, 2)
	p2.awaitConnected(t, 1)
	return p1, p2
}

// deafen drops all segments that come on the present connection with a peer, as a firewall does.
func (h *host) deafen(t *testing.T, peer process.ID) {
	t.Helper()
	p := h.peer(peer).outgoing
	p.mu.Lock()
	defer p.mu.Unlock()
	drop := unix.SockFprog{Len: 1, Filter: &unix.SockFilter{Code: unix.BPF_RET}}
	require.NoError(t, p.raw.Control(func(fd uintptr) {
		require.NoError(t, unix.SetsockoptSockFprog(int(fd), unix.SOL_SOCKET, unix.SO_ATTACH_FILTER, &drop))
	}))
}

// outlastSilence returns once the links have replaced a silent connection, on which p1 has sent some packets.
func outlastSilence(t *testing.T, packets uint64) {
	t.Helper()
	p1, p2 := unrelayed(t, nil)
	p1.deafen(t, 2)
	p2.deafen(t, 1)
	for i := range packets {
		p1.Send(2, packet(i, 1))
		p1.Flush()
	}
	p1.awaitLog(t, "closed a silent connection")
	p2.awaitConnected(t, 1)
	p2.Send(1, packet(7, 1))
	p2.Flush()
	require.Equal(t, received{2, packet(7, 1)}, await(t, p1.received, anything))
}

func TestASilentConnectionIsDialledAnew(t *testing.T) {
	t.Parallel()
	outlastSilence(t, 1)
}

// Both keep their connection for as long as it takes to replace two silent ones that are idle.
func TestAPausedPeerAndAnIdleOneKeepTheirConnections(t *testing.T) {
	t.Parallel()
	idle, _ := unrelayed(t, nil)
	resume := make(chan struct{})
	p1, p2 := unrelayed(t, func(c *Config) {
		receive := c.Receive
		c.Receive = func(from process.ID, batch []retransmit.Packet) {
			select {
			case <-resume:
			case <-t.Context().Done():
			}
			receive(from, batch)
		}
	})
	const packets = 24 // They fill both sockets.
	for i := range uint64(packets) {
		p1.Send(2, packet(i, 1<<20))
	}
	outlastSilence(t, 0)
	outlastSilence(t, 0)
	close(resume)
	for range packets {
		await(t, p2.received, anything)
	}
	require.EqualValues(t, 1, p1.Stats().Peers[2].Connects)
	require.EqualValues(t, 1, idle.Stats().Peers[2].Connects)
}

// The packet takes longer than a connection may be silent, and p2 sends none.
func TestAFullLinkKeepsItsConnection(t *testing.T) {
	t.Parallel()
	p1, p2 := unrelayed(t, nil)
	require.NoError(t, p1.peer(2).outgoing.raw.Control(func(fd uintptr) {
		require.NoError(t, unix.SetsockoptInt(int(fd), unix.SOL_SOCKET, unix.SO_MAX_PACING_RATE, 1<<20))
	}))
	p1.Send(2, packet(1, 5<<20))
	await(t, p2.received, anything)
	require.EqualValues(t, 1, p1.Stats().Peers[2].Connects)
}
