package node_test

import (
	"fmt"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/ports"
	"paxon/node"
	"paxon/node/secure/securetest"
	"paxon/process"
)

// BenchmarkTLS measures the cost of TLS for three processes in this program, with fsync. Callers at the
// leader each broadcast one message after the other.
func BenchmarkTLS(b *testing.B) {
	leaders := map[string]*node.Node{"plain": leaderOfThree(b, false), "tls": leaderOfThree(b, true)}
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

// leaderOfThree starts three processes, and returns the first when each has delivered a message.
func leaderOfThree(b *testing.B, tls bool) *node.Node {
	b.Helper()
	addresses, err := ports.Free(3)
	require.NoError(b, err)
	peers, ca := map[process.ID]string{1: addresses[0], 2: addresses[1], 3: addresses[2]}, securetest.New(b)
	var all []*node.Node
	for p := process.ID(1); p <= 3; p++ {
		config := node.Config{
			Cluster: "red", Process: p, Peers: peers, Dir: b.TempDir(), Log: "error", AutoInit: true,
		}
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
