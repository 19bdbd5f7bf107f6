package secure_test

import (
	"fmt"
	"sync/atomic"
	"testing"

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
