package walk

import (
	"slices"
	"testing"
)

var withRegisters = append(slices.Clone(everything), Registers)

func TestASnapshotOfARunningDiskStaysOut(t *testing.T) {
	story(t, Setting{Founders: 3}, withRegisters, Step{Do: RollBack, P: 3, N: OfRunning, Unplugged: true})
}

func TestACopyOfAStoppedDirectoryStaysOut(t *testing.T) {
	story(t, Setting{Founders: 3}, withRegisters, Step{Do: RollBack, P: 1, N: OfStopped})
}

// The snapshot of p1 has met no founder, and that of p2 has met one.
func TestASnapshotFromTheFoundingStaysOut(t *testing.T) {
	story(t, Setting{Founders: 3, Snapshots: true}, withRegisters,
		Step{Do: RollBack, P: 1, N: OfFounding}, Step{Do: RollBack, P: 2, N: OfFounding})
}
