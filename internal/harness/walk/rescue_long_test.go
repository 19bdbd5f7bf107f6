//go:build long

package walk

import (
	"fmt"
	"slices"
	"testing"

	"paxon/internal/tooling/bandwidth"
)

// eachCrash plays a story whose last step is a Salvage: with a kill, and with a power cut.
func eachCrash(t *testing.T, s Setting, subjects []Subject, steps ...Step) {
	t.Helper()
	for _, unplugged := range []bool{false, true} {
		t.Run(fmt.Sprint("power cut: ", unplugged), func(t *testing.T) {
			steps := slices.Clone(steps)
			steps[len(steps)-1].Unplugged = unplugged
			story(t, s, subjects, steps...)
		})
	}
}

func TestASurvivorOfEachKindLacksOnlyItsLastSecond(t *testing.T) {
	for _, name := range []string{"fall+spring", "winter", "fall+summer"} {
		t.Run(name, func(t *testing.T) {
			eachCrash(t, Setting{Founders: 3, Variant: name}, withVariants,
				Step{Do: Kill, P: 3}, Step{Do: Start, P: 3},
				Step{Do: Salvage, P: 3, N: 3, Away: beyondTheWindow})
		})
	}
}

// No quorum lacks p3, so each write proves a durable vote. The crash comes before any timer.
func TestASurvivorHasEachDeliveryBeforeItsLastVote(t *testing.T) {
	eachCrash(t, Setting{Founders: 3}, everything,
		Step{Do: Kill, P: 3}, Step{Do: Kill, P: 2, Haste: linkDelay}, Step{Do: Start, P: 3, Haste: linkDelay},
		Step{Do: Salvage, P: 3, N: 3})
}

func TestADurableSurvivorStartsAloneAndGivesItsCommands(t *testing.T) {
	eachCrash(t, Setting{Founders: 3, Durable: true}, []Subject{Machine},
		Step{Do: Flood}, Step{Do: Salvage, P: 3, N: 3, Away: beyondTheWindow})
}

func TestTheManualChoosesNoDeposedLeader(t *testing.T) {
	eachCrash(t, Setting{Founders: 5}, everything,
		Step{Do: Salvage, P: 1, Q: 3, N: 1, Away: beyondTheWindow, Deposed: true})
}

func TestADeposedLeaderComesBackAndCallsNoVoteDecided(t *testing.T) {
	eachCrash(t, Setting{Founders: 3}, everything,
		Step{Do: Salvage, P: 1, N: 2, Deposed: true}, Step{Do: Start, P: 1, Haste: linkDelay},
		Step{Do: Salvage, P: 1, N: 2, Away: beyondTheWindow})
}

// No write follows the snapshot, so nothing else reaches the log of p3.
func TestADirectoryOpensAfterASnapshotIsInstalled(t *testing.T) {
	eachCrash(t, Setting{Founders: 3}, []Subject{Machine},
		Step{Do: Kill, P: 3}, Step{Do: Truncate, Haste: linkDelay}, Step{Do: Start, P: 3, Haste: linkDelay},
		Step{Do: Salvage, P: 3, Away: glance})
}

// Thin links make the copy last.
func TestTheDirectoryOfANewcomerOpensWhileItCopies(t *testing.T) {
	eachCrash(t, Setting{Founders: 3, Thin: 256 * bandwidth.Kbit}, []Subject{Broadcast},
		Step{Do: Flood}, Step{Do: Truncate}, Step{Do: Flood}, Step{Do: Learn, P: 4, Haste: heartbeat},
		Step{Do: Salvage, P: 4, Away: glance})
}

func TestTheDirectoryOfAnAuxiliaryOpensAndHasNoHistory(t *testing.T) {
	eachCrash(t, Setting{Founders: 3, Variant: "cheap+fall+spring"}, withVariants,
		Step{Do: Kill, P: 3}, Step{Do: Salvage, P: 2})
}

// Its history is truncated, and its state is discarded. It still owes its batches.
func TestTheDirectoryOfAReplicaOpensWhileItWaitsForASnapshot(t *testing.T) {
	eachCrash(t, Setting{Founders: 3}, []Subject{Machine},
		Step{Do: Truncate}, Step{Do: Empty, P: 3, Haste: linkDelay}, Step{Do: Salvage, P: 3})
}
