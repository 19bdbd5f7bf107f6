//go:build long || hunt

package nodetest_test

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

const (
	kB, mB = 1_000, 1_000_000
	// fastDisk is the bytes a second of a usual volume in a cloud.
	fastDisk = 125 * mB
	// leastShare is the part of its disks' rate at which a cluster must answer.
	leastShare = 0.7
	// probeTime is the time-out of a health probe, and the pause before the next one.
	probeTime = time.Second
)

// onDisks starts a process for each rate, with the defaults of production, on a local network. p1 leads.
func onDisks(t *testing.T, rates ...int64) *nodetest.Cluster {
	t.Helper()
	return variantOnDisks(t, "", rates...)
}

func variantOnDisks(t *testing.T, variant string, rates ...int64) *nodetest.Cluster {
	t.Helper()
	const delay = 100 * time.Microsecond
	c := nodetest.New(t, nodetest.Config{
		Variant:   variant,
		Processes: len(rates),
		Configure: func(_ process.ID, c *node.Config) { c.Timeouts.Failover = "doubt" },
	})
	for i, from := range c.Processes() {
		for _, to := range slices.Delete(c.Processes(), i, i+1) {
			c.Delay(from, to, delay)
		}
	}
	<-time.After(2 * time.Second) // The processes learn the usual times of heartbeats.
	c.AwaitDelivered(c.Broadcast(1, nil))
	require.EqualValues(t, 1, c.AwaitLeader())
	for i, id := range c.Processes() {
		c.LimitDisk(id, rates[i])
	}
	return c
}

// burst is messages that some processes have got all at once.
type burst struct {
	begun     time.Time
	bytes     int64
	answered  atomic.Int64  // In bytes.
	done      chan struct{} // Closed when all are answered.
	unhealthy atomic.Int64  // The health probes that have failed at these processes.
}

// sendBurst gives each of some processes the same number of messages of a size, at least total bytes in all.
func sendBurst(t *testing.T, c *nodetest.Cluster, size, total int, at ...process.ID) *burst {
	t.Helper()
	round := size * len(at)
	rounds := (total + round - 1) / round
	payloads := slices.Repeat([][]byte{make([]byte, size)}, rounds)
	b := &burst{begun: time.Now(), bytes: int64(rounds * round), done: make(chan struct{})}
	count := func(_, messages int, o tob.Outcome) {
		if o.Status != tob.Delivered {
			return
		}
		answered := b.answered.Add(int64(messages * size))
		if answered == b.bytes {
			close(b.done)
		}
	}
	var clients sync.WaitGroup
	t.Cleanup(clients.Wait)
	for _, id := range at {
		n := c.Node(id)
		clients.Go(func() { _, _ = n.SubmitAll(t.Context(), payloads, count) }) // An error costs answers.
		clients.Go(func() { b.probeHealth(t.Context(), n) })
	}
	return b
}

func (b *burst) probeHealth(ctx context.Context, n *node.Node) {
	for ; ctx.Err() == nil; <-time.After(probeTime) {
		if !healthy(ctx, n) {
			b.unhealthy.Add(1)
		}
	}
}

func healthy(ctx context.Context, n *node.Node) bool {
	ctx, cancel := context.WithTimeout(ctx, probeTime)
	defer cancel()
	return n.Healthy(ctx) == nil
}

// timeAt is the time that the bytes of the burst take at a rate.
func (b *burst) timeAt(rate float64) time.Duration {
	return time.Duration(float64(b.bytes) / rate * float64(time.Second))
}

// requireAnswers requires all answers within a virtual time from the beginning of the burst.
func (b *burst) requireAnswers(t *testing.T, within time.Duration) {
	t.Helper()
	select {
	case <-b.done:
		t.Logf("%d bytes are answered after %v of %v", b.bytes, time.Since(b.begun), within)
	case <-time.After(within - time.Since(b.begun)):
		t.Fatalf("%d bytes are answered after %v: expected %d", b.answered.Load(), within, b.bytes)
	}
}

// servesAtTheRate requires that equal disks answer a burst at leastShare of their rate, and stay healthy.
func servesAtTheRate(t *testing.T, rate int64, size, total int) {
	t.Helper()
	t.Run(fmt.Sprintf("%d bytes a second, messages of %d", rate, size), func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			c := onDisks(t, rate, rate, rate)
			b := sendBurst(t, c, size, total, c.Processes()...)
			b.requireAnswers(t, b.timeAt(leastShare*float64(rate)))
			require.Zero(t, b.unhealthy.Load(), "failed health probes")
		})
	})
}
