//go:build hunt

package node

import (
	"context"
	"flag"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"paxon/caspaxos"
	"paxon/node/internal/loop"
	"paxon/process"
	"paxon/retransmit"
	"paxon/wire"
)

var fillKeys = flag.Int("fill-keys", 20_000, "keys in the store of TestFillingBesideClients")

// sweepCounts counts what the sweeps of all processes send.
type sweepCounts struct {
	codec          *wire.Codec
	bytes          atomic.Int64
	missed, others atomic.Int64 // Values of missed keys, and of those that clients write meanwhile.
	had            atomic.Int64 // Values of all other keys.
}

// sweepSender is the links of one process, with counts.
type sweepSender struct {
	loop.Sender
	*sweepCounts
}

func (s sweepSender) Send(to process.ID, p retransmit.Packet) {
	page, is := p.Body.(caspaxos.Page)
	if _, added := p.Body.(wire.Tagged); is || added {
		encoded, _ := s.codec.AppendPacket(nil, p) // The links panic at an error.
		s.bytes.Add(int64(len(encoded)))
	}
	for _, r := range page.Records {
		switch {
		case len(r.Value) == 0:
		case strings.HasPrefix(r.Key, "missed"):
			s.missed.Add(1)
		case strings.HasPrefix(r.Key, "client"):
			s.others.Add(1)
		default:
			s.had.Add(1)
		}
	}
	s.Sender.Send(to, p)
}

// setAll sets so many keys at p1 to values of 100 bytes.
func (c *registersCluster) setAll(prefix string, keys int, letter string) {
	c.t.Helper()
	var g errgroup.Group
	g.SetLimit(1024)
	for n := range keys {
		g.Go(func() error {
			set := caspaxos.Set{Value: []byte(strings.Repeat(letter, 100))}
			_, err := c.running[1].Change(c.ctx, fmt.Sprint(prefix, n), set)
			return err
		})
	}
	require.NoError(c.t, g.Wait())
}

// changeRate is the changes per second during a call.
func changeRate(changes *atomic.Int64, during func()) float64 {
	before, begun := changes.Load(), time.Now()
	during()
	return float64(changes.Load()-before) / time.Since(begun).Seconds()
}

// write starts 64 clients at p1 and p2, with 100 keys each.
func (c *registersCluster) write() (changes *atomic.Int64, stop func()) {
	changes = &atomic.Int64{}
	var stopped atomic.Bool
	var g errgroup.Group
	for client := range 64 {
		at := c.running[process.ID(1+client%2)]
		g.Go(func() (err error) {
			for n := 0; err == nil && !stopped.Load(); n++ {
				key := fmt.Sprint("client", client, ":", n%100)
				_, err = at.Change(c.ctx, key, caspaxos.Set{Value: make([]byte, 100)})
				changes.Add(1)
			}
			return err
		})
	}
	return changes, func() {
		stopped.Store(true)
		require.NoError(c.t, g.Wait())
	}
}

// TestFillingBesideClients prints what it costs when a process has missed a thousand changes. Half of them
// overwrite a key. It does so three times, in turns with the usual rate.
func TestFillingBesideClients(t *testing.T) {
	const missed, warm, usualChanges = 1000, 20_000, 200_000
	c := newRegistersCluster(t, func(c *RegistersConfig) { c.Storage.SegmentBytes = 0 })
	c.ctx = context.Background()
	codec, err := wire.New(c.running[1].config.codec(), anys(caspaxos.Messages())...)
	require.NoError(t, err)
	counts := &sweepCounts{codec: codec}
	count := func(id process.ID) {
		r := c.running[id]
		r.inbox.Post(func() { r.loop.Network.Links = sweepSender{r.loop.Network.Links, counts} })
	}
	c.setAll("key", *fillKeys-missed/2, "a")
	for id := range c.running {
		count(id)
	}
	for round := range 3 {
		prefix := fmt.Sprint("missed", round, ":")
		c.setAll(prefix, missed/2, "a")
		changes, stop := c.write()
		await := func(n int64) {
			require.Eventually(t, func() bool { return changes.Load() >= n }, 5*guard, 10*time.Millisecond)
		}
		await(warm) // The clients get their promises.
		counts.bytes.Store(0)
		usual := changeRate(changes, func() { await(warm + usualChanges) })
		t.Logf("usual: %.0f changes/s; sweeps send %.1f bytes for each", usual,
			float64(counts.bytes.Load())/usualChanges)
		stop()
		require.Eventually(t, func() bool { return len(c.stored(3)) == len(c.stored(1)) }, guard, time.Second)

		c.close(3)
		c.setAll(prefix, missed, "b")
		for _, n := range []*atomic.Int64{&counts.bytes, &counts.missed, &counts.others, &counts.had} {
			n.Store(0)
		}
		c.open(3)
		opened := time.Now()
		count(3)
		changes, stop = c.write()
		c.awaitFilling(3, func(f caspaxos.Filling) bool { return f.Source != 0 || f.Whole })
		meanwhile := changeRate(changes, func() { c.awaitFilling(3, isWhole) })
		t.Logf("whole %.1f s after its start, by %d bytes with %d missed values and %d of the clients; "+
			"%.0f changes/s meanwhile, %.2f of the usual rate", time.Since(opened).Seconds(),
			counts.bytes.Load(), counts.missed.Load(), counts.others.Load(), meanwhile, meanwhile/usual)
		stop()
		require.Zero(t, counts.had.Load(), "values that it had")
		held := c.stored(3)
		for n := range missed {
			require.Equal(t, strings.Repeat("b", 100), held[fmt.Sprint(prefix, n)])
		}
	}
}
