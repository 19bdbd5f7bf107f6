//go:build long

package nodetest_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

const (
	// slowDisk is the bytes a second of a throttled volume.
	slowDisk = 3 * mB
	// overBacklog is more bytes than may wait for a disk while its process takes packets.
	overBacklog = 24 * mB
	// hangTime is how long a disk may make no progress in a healthy process.
	hangTime = 3 * time.Second
)

func TestTheDefaultAnswersAtTheRateOfItsDisks(t *testing.T) {
	for _, rate := range []int64{300 * kB, fastDisk} {
		servesAtTheRate(t, rate, 128, 8*mB)
		servesAtTheRate(t, rate, 8*mB, overBacklog)
	}
	servesAtTheRate(t, slowDisk, mB, 64*mB)
}

// The next leader may put a message into a second batch before it has delivered the first one.
func TestABurstOutlivesItsLeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const copies = 2
		c := onDisks(t, slowDisk, slowDisk, slowDisk)
		b := sendBurst(t, c, 8*mB, 2*overBacklog, 2, 3)
		<-time.After(2 * time.Second)
		c.Kill(1)
		b.requireAnswers(t, copies*b.timeAt(leastShare*slowDisk))
		require.Zero(t, b.unhealthy.Load(), "failed health probes")
	})
}

// The disk of p1 is ahead of the others at the crash. So the election finds open values.
func TestAClusterServesAfterARestartOfAllInABurst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := onDisks(t, fastDisk, slowDisk, slowDisk)
		b := sendBurst(t, c, 8*mB, 2*overBacklog, 1)
		<-time.After(b.timeAt(slowDisk) / 2)
		require.Less(t, b.answered.Load(), b.bytes)
		c.Kill()
		c.LimitDisk(1, slowDisk)
		c.Start()
		short := sendBurst(t, c, 1, 1, c.Processes()...)
		short.requireAnswers(t, b.timeAt(leastShare*slowDisk))
	})
}

func TestALeaderWhoseDiskAloneIsSlowIsReplaced(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := onDisks(t, slowDisk, fastDisk, fastDisk)
		b := sendBurst(t, c, mB, 96*mB, 2, 3)
		b.requireAnswers(t, hangTime+b.timeAt(leastShare*fastDisk))
		require.NotEqualValues(t, 1, c.Node(2).Leader())
	})
}

// The load stays below the bound of the backlog. The leaders of raft and cheap wait for their own disks.
func TestASlowLeaderIsReplacedUnderALightLoad(t *testing.T) {
	for _, variant := range []string{"fall+spring", "raft", "cheap+fall+spring"} {
		t.Run(variant, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := variantOnDisks(t, variant, 250*kB, fastDisk, fastDisk)
				for sent := 0; c.Node(3).Leader() == 1; sent++ {
					require.Less(t, sent, 10, "p1 still leads")
					c.Broadcast(3, make([]byte, mB))
					<-time.After(time.Second)
				}
				require.True(t, healthy(t.Context(), c.Node(1)))
			})
		})
	}
}

// awaitingVariants have seasons.Variant.AwaitsLeaderDisk.
var awaitingVariants = []string{"fall+spring+two-votes", "cheap+fall+spring", "vertical"}

// The client waits for each answer. So the slow disk limits the load, and nobody can outrun that disk.
func TestASlowLeaderThatAllDecisionsAwaitIsReplaced(t *testing.T) {
	for _, variant := range awaitingVariants {
		t.Run(variant, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := variantOnDisks(t, variant, mB, fastDisk, fastDisk)
				write := func(times int) time.Duration {
					begun := time.Now()
					for range times {
						c.Broadcast(3, make([]byte, 5*mB))
						<-time.After(time.Second / 2)
					}
					return time.Since(begun)
				}
				slowWrite := write(1) // It shows whose disk the cluster waits for.
				write(1)
				require.NotEqualValues(t, 1, c.Node(3).Leader())
				require.True(t, healthy(t.Context(), c.Node(1)))
				require.Less(t, write(6), 3*slowWrite, "six further writes")
			})
		})
	}
}

// The leader proposes further batches just after each fsync has begun.
func TestASlowLeaderThatAllDecisionsAwaitIsReplacedInABurst(t *testing.T) {
	for _, variant := range awaitingVariants {
		t.Run(variant, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := variantOnDisks(t, variant, slowDisk, fastDisk, fastDisk)
				b := sendBurst(t, c, mB, 96*mB, 3)
				b.requireAnswers(t, b.timeAt(slowDisk)/2)
				require.NotEqualValues(t, 1, c.Node(3).Leader())
			})
		})
	}
}

// A trial at each long fsync would leave two-votes a sixth of the rate, and cheap less than a half.
func TestTrialsLeaveEqualDisksMostOfTheirRate(t *testing.T) {
	for variant, share := range map[string]float64{
		"fall+spring+two-votes": leastShare / 2, // A follower's disk begins after the leader's.
		"cheap+fall+spring":     leastShare,
	} {
		t.Run(variant, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				const rate = mB
				c := variantOnDisks(t, variant, rate, rate, rate)
				b := sendBurst(t, c, 8*mB, 2*overBacklog, 1, 3)
				b.requireAnswers(t, b.timeAt(share*rate))
				require.Zero(t, b.unhealthy.Load(), "failed health probes")
			})
		})
	}
}

func TestASlowFollowerCausesNoElection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := onDisks(t, fastDisk, fastDisk, slowDisk)
		leaders := c.Node(2).LeaderChanges()
		b := sendBurst(t, c, mB, 2*overBacklog, 1, 2)
		b.requireAnswers(t, b.timeAt(leastShare*fastDisk))
		c.AwaitDelivered(c.Broadcast(1, nil))
		require.Equal(t, leaders, c.Node(2).LeaderChanges())
	})
}

func TestAHangOfABusyDiskIsNoticed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const rate = 300 * kB
		c := onDisks(t, rate, rate, rate)
		sendBurst(t, c, 2*mB, 4*mB, 2, 3)
		<-time.After(2 * hangTime)
		require.True(t, healthy(t.Context(), c.Node(1)), "while the disk is busy")
		c.StallDisk(1)
		<-time.After(hangTime)
		require.False(t, healthy(t.Context(), c.Node(1)), "while the disk hangs")
		c.AwaitLeader(2, 3)
	})
}
