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
