//go:build long

package walk

import (
	"testing"
	"time"
)

var (
	burstsOnThree = Setting{Founders: 3, Bursts: true}
	bothEngines   = []Subject{Broadcast, Machine, Store, Registers}
)

func TestSlowDisksDrainABurst(t *testing.T) {
	story(t, burstsOnThree, bothEngines, Step{Do: Throttle}, Step{Do: Burst, N: 6})
}

func TestSlowDisksDrainABurstInWhichTheLeaderRestarts(t *testing.T) {
	story(t, burstsOnThree, bothEngines, Step{Do: Throttle}, Step{Do: Burst, P: 1, N: 3})
}

func TestSlowFsyncsServeWhileAProcessIsDown(t *testing.T) {
	story(t, Setting{Founders: 3}, bothEngines, Step{Do: Degrade, Q: 3, N: 1, Fsync: 2 * time.Second})
}
