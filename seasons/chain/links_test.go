package chain_test

import (
	"context"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// This file runs real processes in virtual time, on links with a bandwidth and round trips of 0.5 ms. The
// processor and the disks take no time there.

const (
	chained = "chain+fall+spring"
	// link is the bytes a second of each uplink and downlink: 20 Mbit/s.
	link = 2_500_000
)

// setting is a cluster with load at its leader p1.
type setting struct {
	variant   string
	processes int
	spares    int
	size      int     // The bytes of a message.
	short     int     // Those of every second message, unless it is 0. Rates do not allow for it.
	flight    int     // So many messages wait at most.
	offer     float64 // The load in links. With 0, each answer brings the next message.
}

type cluster struct {
	*nodetest.Cluster
	setting
	t *testing.T

	mu        sync.Mutex
	delivered map[process.ID]int // The last instance of each process.
	messages  []int              // How many p1 has delivered up to each instance.
	waits     []time.Duration    // Of the messages since the last measurement.
	orders    []string           // What p1 has logged about the chain since then.
	leaders   int                // How often p1 has seen the leader change under load.
}

func (s setting) run(t *testing.T, script func(c *cluster)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		t.Helper()
		c := &cluster{setting: s, t: t, delivered: map[process.ID]int{}}
		c.Cluster = nodetest.New(t, nodetest.Config{
			Processes: s.processes, Spares: s.spares, Variant: s.variant, Configure: c.configure,
			Bandwidth: func(process.ID) (up, down int64) { return 8 * link, 8 * link },
		})
		for p := range process.ID(s.processes + s.spares) {
			for q := range p {
				c.Delay(p+1, q+1, 250*time.Microsecond)
				c.Delay(q+1, p+1, 250*time.Microsecond)
			}
		}
		require.EqualValues(t, 1, c.AwaitLeader())
		for range 20 { // The leader then writes without a read.
			c.Broadcast(1, []byte("first"))
		}
		pass(time.Second)
		c.locked(func() { c.leaders = 0 })
		ctx, end := context.WithCancel(t.Context())
		var load sync.WaitGroup
		defer load.Wait()
		defer end()
		load.Go(func() { c.submit(ctx) })
		script(c)
		c.locked(func() { require.Zero(t, c.leaders, "changes of the leader") })
	})
}

func pass(d time.Duration) { <-time.After(d) } //nolint:forbidigo // The time is virtual.

func now() time.Time { return time.Now() } //nolint:forbidigo // Likewise.

func (c *cluster) locked(do func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	do()
}

func (c *cluster) configure(p process.ID, config *node.Config) {
	config.Timeouts.Failover, config.Log = "doubt", "error"
	config.Deliver = func(d node.Delivery) {
		c.locked(func() {
			c.delivered[p] = int(d.Position.Instance)
			for p == 1 && len(c.messages) <= int(d.Position.Instance) {
				c.messages = append(c.messages, c.upTo(len(c.messages)-1))
			}
			if p == 1 {
				c.messages[d.Position.Instance]++
			}
		})
	}
	if p == 1 {
		config.Log, config.Slog = "info", slog.New(slog.NewTextHandler(c, nil))
		config.LeaderChanged = func(process.ID) { c.locked(func() { c.leaders++ }) }
	}
}

// Write takes a line of the leader's log.
func (c *cluster) Write(line []byte) (int, error) {
	if _, order, is := strings.Cut(string(line), "the chain is "); is {
		order, _, _ = strings.Cut(order, `"`)
		c.locked(func() { c.orders = append(c.orders, order) })
	}
	return len(line), nil
}

// upTo counts the messages up to an instance.
func (c *cluster) upTo(instance int) int {
	if instance = min(instance, len(c.messages)-1); instance < 0 {
		return 0
	}
	return c.messages[instance]
}

// submit makes the load. What finds no room is not made up for.
func (c *cluster) submit(ctx context.Context) {
	leader, room, payload := c.Node(1), make(chan struct{}, c.flight), make([]byte, c.size)
	for i := 0; ; i++ {
		if payload = payload[:c.size]; c.short > 0 && i%2 == 1 {
			payload = payload[:c.short]
		}
		if c.offer > 0 {
			pass(time.Duration(float64(c.size) / (c.offer * link) * float64(time.Second)))
		}
		select {
		case room <- struct{}{}:
		case <-ctx.Done():
			return
		}
		begun := now()
		// A message that fails is missed in the rate.
		_ = leader.Submit(ctx, tob.Broadcast{Payload: payload}, func(tob.Outcome) {
			c.locked(func() { c.waits = append(c.waits, now().Sub(begun)) })
			<-room
		})
	}
}

// figures are those of a period. Rates are in links, and the lag is in seconds of a link.
type figures struct {
	rate    float64 // At the leader.
	slowest float64 // The rate of the slowest process that runs.
	lag     float64 // Of the last process that runs, at the end.
	copies  float64 // The bytes that the leader has sent for each delivered one.

	median, longest time.Duration // Of the waits for an answer.
	orders          []string
}

func (c *cluster) measure(period time.Duration) (f figures) {
	c.t.Helper()
	before := map[process.ID]int{}
	c.locked(func() {
		for p, l := range c.delivered {
			before[p] = c.upTo(l)
		}
		c.waits, c.orders = nil, nil
	})
	sent, _ := c.Carried(1)
	pass(period)
	up, _ := c.Carried(1)
	running := c.Running()
	c.locked(func() {
		seconds := func(messages int) float64 { return float64(messages*c.size) / link }
		rate := func(p process.ID) float64 {
			return seconds(c.upTo(c.delivered[p])-before[p]) / period.Seconds()
		}
		f.rate, f.slowest, f.orders = rate(1), rate(1), c.orders
		for _, p := range running {
			f.slowest = min(f.slowest, rate(p))
			f.lag = max(f.lag, seconds(c.upTo(c.delivered[1])-c.upTo(c.delivered[p])))
		}
		f.copies = float64(up-sent) / (f.rate * link * period.Seconds())
		require.NotEmpty(c.t, c.waits)
		slices.Sort(c.waits)
		f.median, f.longest = c.waits[len(c.waits)/2], c.waits[len(c.waits)-1]
	})
	return f
}
