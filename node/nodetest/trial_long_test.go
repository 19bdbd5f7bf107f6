//go:build long

package nodetest_test

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
	"paxon/node/nodetest"
)

// twoVotes has a follower's fsync begin after the leader's.
const twoVotes = "fall+spring+two-votes"

// awaitingVariants have seasons.Variant.AwaitsLeaderDisk.
var awaitingVariants = []string{twoVotes, "cheap+fall+spring", "vertical"}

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
	for _, variant := range sweep.Sample(awaitingVariants, 3) {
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
		twoVotes:            leastShare / 2, // A follower's disk begins after the leader's.
		"cheap+fall+spring": leastShare,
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

// writeInTurn sends messages of 1 MB at p2, each a second after the answer to the one before.
func writeInTurn(c *nodetest.Cluster, times int) {
	for range times {
		c.Broadcast(2, make([]byte, mB))
		<-time.After(time.Second)
	}
}

// While p3 is down, nobody can decide without p1. So the first trial is in vain.
func TestAFollowerThatReturnsEndsThePauseOfTrials(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := variantOnDisks(t, twoVotes, 200*kB, fastDisk, fastDisk)
		writeInTurn(c, 1)
		c.Kill(3)
		b := sendBurst(t, c, mB, mB, 2)
		<-time.After(10 * time.Second)
		c.Start(3)
		b.requireAnswers(t, time.Minute)
		writeInTurn(c, 3)
		require.NotEqualValues(t, 1, c.Node(2).Leader())
	})
}

func TestALeaderThatIsAFewTimesSlowerIsReplaced(t *testing.T) {
	const rate = 200 * kB
	for _, others := range []int64{5 * rate / 2, 7 * rate / 2} {
		t.Run(fmt.Sprint(others), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := variantOnDisks(t, twoVotes, rate, others, others)
				writeInTurn(c, 2)
				for range 4 {
					writeInTurn(c, 1)
					require.NotEqualValues(t, 1, c.Node(2).Leader())
				}
			})
		})
	}
}
