//go:build !race

package node

import (
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node/internal/host"
	"paxon/node/internal/loop"
	"paxon/omega"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
	"paxon/wire"
)

// counting forwards and counts the packets of a process. Counts tells which: some depend on time, such as
// heartbeats, pulls that follow them, and bare acknowledgements.
type counting struct {
	loop.Sender
	codec           *wire.Codec
	counts          func(m process.Message) bool
	encoded         []byte // The last packet.
	messages, bytes int
}

func (c *counting) Send(to process.ID, p retransmit.Packet) {
	c.count(p)
	c.Sender.Send(to, p)
}

func (c *counting) SendDelayed(to process.ID, p retransmit.Packet) {
	c.count(p)
	c.Sender.SendDelayed(to, p)
}

func (c *counting) count(p retransmit.Packet) {
	if !c.counts(p.Body) {
		return
	}
	var err error
	if c.encoded, err = c.codec.AppendPacket(c.encoded[:0], p); err != nil {
		panic(err) // The links would panic, too.
	}
	const header = 4
	c.messages++
	c.bytes += header + len(c.encoded)
}

// ofDecisions says whether a message belongs to a decision.
func ofDecisions(m process.Message) bool {
	switch m.(type) {
	case nil, omega.Heartbeat, tob.Pull, tob.Update:
		return false
	}
	return true
}

// costOf is what decisions cost, summed over all three processes.
type costOf struct{ messages, bytes, forces, allocations float64 }

// countCosts broadcasts messages of 128 bytes one after the other at one of three processes, of which the
// first leads. Each message is decided by itself.
func countCosts(t *testing.T, variant string, at process.ID, decisions int) costOf {
	t.Helper()
	c := newCluster(t, 3, variant, func(c *Config) {
		c.Options.Retransmit.Interval, c.Options.Retransmit.MaxInterval = guard, guard
		c.Options.Omega.Interval = 250 * time.Millisecond
		c.Options.Omega.Timeout, c.Options.Omega.MaxTimeout = guard, guard
		c.Options.Limits.CheckpointBytes, c.Options.Limits.CheckpointBatches = 1<<30, 1<<30
		c.Storage.Unforced = true // Each fsync is counted all the same.
	})
	c.open()
	codec, err := wire.New(c.configs[1].codec(), anys(seasons.Messages())...)
	require.NoError(t, err)
	counted := map[process.ID]*counting{}
	for id, n := range c.nodes {
		for s := (Status{}); s.Leader != 1; runtime.Gosched() {
			s, err = n.Status(c.ctx)
			require.NoError(t, err)
		}
		counted[id], err = host.Ask(c.ctx, n.host, func() *counting {
			w := &counting{Sender: n.loop.Network.Links, codec: codec, counts: ofDecisions}
			n.loop.Network.Links = w
			return w
		})
		require.NoError(t, err)
	}
	payload := make([]byte, 128)
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	for range decisions {
		_, err := c.nodes[at].Broadcast(c.ctx, payload)
		require.NoError(t, err)
	}
	runtime.ReadMemStats(&after)
	sum := costOf{allocations: float64(after.Mallocs - before.Mallocs)}
	for id, n := range c.nodes {
		s, err := n.Status(c.ctx)
		require.NoError(t, err)
		sum.forces += float64(s.Storage.Forces)
		sent, err := host.Ask(c.ctx, n.host, func() counting { return *counted[id] })
		require.NoError(t, err)
		sum.messages += float64(sent.messages)
		sum.bytes += float64(sent.bytes)
	}
	return sum
}
