//go:build long

package chain_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"paxon/process"
)

// blaming runs a script on a chain that has 0.6 links of load.
func blaming(t *testing.T, processes int, script func(c *cluster)) {
	t.Helper()
	s := setting{variant: chained, processes: processes, size: 16 << 10, flight: 16, offer: 0.6}
	s.run(t, func(c *cluster) {
		pass(time.Second)
		script(c)
	})
}

func TestBlameIsForgiven(t *testing.T) {
	blaming(t, 3, func(c *cluster) {
		for _, p := range []process.ID{2, 3, 2} {
			c.Limit(p, link, 8*link)
			assert.Contains(t, append(c.measure(time.Second).orders, "")[0], p.String()+" has the blame")
			c.Limit(p, 8*link, 8*link)
			pass(2 * time.Second)
		}
	})
}

func TestBlameEndsIfNoOrderHelps(t *testing.T) {
	setting{variant: chained, processes: 3, size: 16 << 10, flight: 1, offer: 0.05}.run(t, func(c *cluster) {
		c.Cut(2, 3)
		c.Cut(3, 2)
		assert.NotEmpty(t, c.measure(3*time.Second).orders)
		assert.Empty(t, c.measure(5*time.Second).orders)
	})
}

// In a kernel, the GOTs and heartbeats of a feeder wait in its full uplink. A delay stands for that.
func TestBlameSparesTheEndsOfACatchUp(t *testing.T) {
	blaming(t, 5, func(c *cluster) {
		c.Stop(5)
		pass(4 * time.Second)
		c.Start(5)
		pass(500 * time.Millisecond)
		for step := range 8 {
			c.Delay(4, 1, time.Duration(step+1)*150*time.Millisecond)
			assert.Empty(t, c.measure(400*time.Millisecond).orders)
		}
	})
}

// In a kernel, second copies may get a small share of the leader's uplink. A delay stands for that.
func TestBlameSparesTheReceiverOfSecondCopies(t *testing.T) {
	setting{variant: chained, processes: 5, size: 16 << 10, flight: 16, offer: 0.3}.run(t, func(c *cluster) {
		for step := range 4 { // One step would make p5 suspect the leader.
			c.Delay(1, 5, time.Duration(150*step)*time.Millisecond)
			pass(time.Second)
		}
		c.Limit(4, link, 8*link)
		assert.Equal(t, []string{"[p2 p3 p5 p4], because p4 has the blame for the late hop from p4 to p5"},
			c.measure(2*time.Second).orders)
	})
}

// When p4 gets the blame, a long WRITE is on its way to p2. The second copy of a short one waits behind it.
func TestBlameSparesAHeadThatTakesALongerWrite(t *testing.T) {
	s := setting{variant: chained, processes: 5, size: 224 << 10, short: 16 << 10, flight: 4}
	s.offer = 100 // The pauses give each message a batch of its own.
	for at := 360; at <= 380; at += 5 {
		s.run(t, func(c *cluster) {
			pass(time.Duration(at) * time.Millisecond)
			c.Limit(4, 8*link/5, 8*link)
			orders := c.measure(1500 * time.Millisecond).orders
			assert.Equal(t, "[p2 p3 p5 p4], because p4 has the blame for the late hop from p4 to p5",
				strings.Join(orders, "; "), "from %d ms on", at)
		})
	}
}

// The leader takes its own uplink for the cause, although it cannot try p4 or p5 as the head.
func TestBlameEndsBesideACatchUp(t *testing.T) {
	blaming(t, 5, func(c *cluster) {
		c.Stop(4, 5)
		pass(4 * time.Second)
		c.Start(4, 5)
		pass(200 * time.Millisecond)
		c.Limit(1, link, 8*link)
		assert.Less(t, len(c.measure(2*time.Second).orders), 3)
	})
}

func TestThePredecessorOfADeadFollowerIsNoFeeder(t *testing.T) {
	blaming(t, 5, func(c *cluster) {
		c.Kill(5)
		pass(time.Second)
		c.Limit(3, 3*link, 8*link)
		assert.Less(t, c.measure(7*time.Second).lag, 0.2)
	})
}

// p5 gains on a long backlog, while its feeder p4 gets less than the load from p3.
func TestAFeederIsSparedOnlyForAWhile(t *testing.T) {
	blaming(t, 5, func(c *cluster) {
		c.Stop(5)
		pass(8 * time.Second)
		c.Limit(5, 8*link, 5*link)
		c.Start(5)
		pass(time.Second)
		c.Limit(3, 3*link, 8*link)
		assert.Empty(t, c.measure(6*time.Second).orders)
		assert.Contains(t, c.measure(6*time.Second).orders,
			"[p2 p3 p5], because p4 loses ground, and turns to the leader")
	})
}
