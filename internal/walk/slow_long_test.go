//go:build long

package walk

import "testing"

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
