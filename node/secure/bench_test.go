package secure_test

import (
	"fmt"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/ports"
	"paxon/node"
	"paxon/node/link"
	"paxon/node/secure/securetest"
	"paxon/process"
	"paxon/retransmit"
)

// compare runs a benchmark with two processes on loopback, once plain and once with TLS. The function that
// run gets starts and connects them; each calls its receiver.
func compare(b *testing.B, name string, run func(b *testing.B, pair func(r1, r2 receiver) (p1, p2 *host))) {
	b.Helper()
	for _, transport := range []string{"plain", "tls"} {
		b.Run(name+"/links="+transport, func(b *testing.B) {
			ca := securetest.New(b)
			one := func(self process.ID, r receiver) *host {
				var network link.Network
				if transport == "tls" {
					network = over(ca.Process("red", self), self)
				}
				return start(b, self, network, func(c *link.Config) { c.Receive = r })
			}
			run(b, func(r1, r2 receiver) (p1, p2 *host) {
				p1, p2 = one(1, r1), one(2, r2)
				connect(b, p1, p2)
				return p1, p2
			})
		})
	}
}

type receiver = func(process.ID, []retransmit.Packet)

// BenchmarkLinks measures the cost of TLS: for a round trip of one packet, and for a flow of packets. The
// flow has a Flush for each 16 KiB, and is at most 4 MiB ahead of the receiver.
func BenchmarkLinks(b *testing.B) {
	compare(b, "roundtrip=256", func(b *testing.B, pair func(r1, r2 receiver) (p1, p2 *host)) {
		b.Helper()
		back := make(chan struct{}, 1)
		var answering atomic.Pointer[host]
		p1, p2 := pair(func(process.ID, []retransmit.Packet) { back <- struct{}{} },
			func(_ process.ID, batch []retransmit.Packet) {
				answering.Load().Send(1, batch[0])
				answering.Load().Flush()
			})
		answering.Store(p2)
		for p := packet(1, 256); b.Loop(); <-back {
			p1.Send(2, p)
			p1.Flush()
		}
	})
	for _, size := range []int{256, 256 << 10} {
		compare(b, fmt.Sprint("flow=", size), func(b *testing.B, pair func(r1, r2 receiver) (p1, p2 *host)) {
			b.Helper()
			turn, ahead := max(16<<10/size, 1), 4<<20/size
			var count atomic.Int64
			progress := make(chan struct{}, 1)
			receive := func(_ process.ID, batch []retransmit.Packet) {
				count.Add(int64(len(batch)))
				select {
				case progress <- struct{}{}:
				default:
				}
			}
			p1, _ := pair(receive, receive)
			b.SetBytes(int64(size))
			for p, sent := packet(1, size), 1; b.Loop(); sent++ {
				if p1.Send(2, p); sent%turn == 0 {
					p1.Flush()
				}
				for sent-int(count.Load()) > ahead {
					<-progress
				}
			}
		})
	}
}

// BenchmarkBroadcast measures the cost of TLS for three processes in this program, with fsync. Callers at the
// leader each broadcast one message after the other.
func BenchmarkBroadcast(b *testing.B) {
	leaders := map[string]*node.Node{"plain": cluster(b, false), "tls": cluster(b, true)}
	for _, load := range []struct{ callers, size int }{{1, 256}, {64, 256}, {64, 16 << 10}} {
		for _, transport := range []string{"plain", "tls"} {
			name := fmt.Sprintf("callers=%d/size=%d/links=%s", load.callers, load.size, transport)
			b.Run(name, func(b *testing.B) {
				leader, payload := leaders[transport], make([]byte, load.size)
				var begun atomic.Int64
				var callers sync.WaitGroup
				b.SetBytes(int64(load.size))
				for range load.callers {
					callers.Go(func() {
						for begun.Add(1) <= int64(b.N) && !b.Failed() {
							_, err := leader.Broadcast(b.Context(), payload)
							assert.NoError(b, err)
						}
					})
				}
				callers.Wait()
			})
		}
	}
}

// cluster starts three processes, and returns the first when each has delivered a message.
func cluster(b *testing.B, tls bool) *node.Node {
	b.Helper()
	addresses, err := ports.Free(3)
	require.NoError(b, err)
	peers, ca := map[process.ID]string{1: addresses[0], 2: addresses[1], 3: addresses[2]}, securetest.New(b)
	var all []*node.Node
	for p := process.ID(1); p <= 3; p++ {
		config := node.Config{Cluster: "red", Process: p, Peers: peers, Dir: b.TempDir(), Log: "error"}
		if tls {
			config.TLS = ca.Process("red", p)
		}
		n, err := node.Open(config)
		require.NoError(b, err)
		b.Cleanup(func() { assert.NoError(b, n.Close()) })
		all = append(all, n)
	}
	for _, n := range all {
		_, err := n.Broadcast(b.Context(), []byte("ready"))
		require.NoError(b, err)
	}
	return all[0]
}
