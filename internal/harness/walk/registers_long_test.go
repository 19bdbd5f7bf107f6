//go:build long

package walk

import (
	"testing"

	"paxon/internal/tooling/bandwidth"
)

// The processes p3 and p6 have never met, and have met no common one.
func TestRegistersKnowADirectoryByHearsay(t *testing.T) {
	for _, returns := range []Kind{Start, Empty} {
		onRegisters(t, Setting{Founders: 3}, Step{Do: Stop, P: 3},
			Step{Do: Replace, P: 1, Q: 4}, Step{Do: Lose, P: 1}, Step{Do: Replace, P: 2, Q: 5},
			Step{Do: Lose, P: 2}, Step{Do: Replace, P: 4, Q: 6}, Step{Do: Lose, P: 4},
			Step{Do: Kill, P: 5}, Step{Do: returns, P: 3})
	}
}

func TestRegistersRefuseARemovalBesideAHungMember(t *testing.T) {
	onRegisters(t, Setting{Founders: 3}, Step{Do: Pause, P: 3}, Step{Do: Remove, P: 2})
}

func TestRegistersGiveAFarMemberItsTurn(t *testing.T) {
	onRegisters(t, Setting{Founders: 3}, Step{Do: Distance, P: 3},
		Step{Do: Contend, N: 1}, Step{Do: Contend, P: 3, N: 1})
}

func TestRegistersCollectDeletionsThatAFarMemberHasMissed(t *testing.T) {
	onRegisters(t, Setting{Founders: 3}, Step{Do: Distance, P: 3}, Step{Do: Purge, P: 1, Q: 3, N: purgedKeys})
}

func TestRegistersBackUpLongValuesOnThinLinks(t *testing.T) {
	onRegisters(t, Setting{Founders: 3, Thin: 10 * bandwidth.Mbit},
		Step{Do: Flood, P: 2, N: 32}, Step{Do: Backup, P: 1})
}

func TestRegistersShrinkBesideClientsOnThinLinks(t *testing.T) {
	onRegisters(t, Setting{Founders: 5, Thin: 10 * bandwidth.Mbit},
		Step{Do: Flood, P: 2, N: 32}, Step{Do: Remove, P: 5})
}

// Each configuration restarts the requests, and the next one comes before a retransmission would.
func TestRegistersServeAtAFarMemberThatDrivesAChange(t *testing.T) {
	onRegisters(t, Setting{Founders: 2}, Step{Do: Distance, P: 2}, Step{Do: Replace, P: 1, Q: 3},
		Step{Do: Replace, P: 3, Q: 4}, Step{Do: Add, P: 5}, Step{Do: Replace, P: 4, Q: 6})
}

func TestRegistersEndAChangeThatIsRepeatedBesideAHungDriver(t *testing.T) {
	onRegisters(t, Setting{Founders: 3}, Step{Do: Replace, P: 3, Q: 4, N: Late},
		Step{Do: Stall, P: 1}, Step{Do: Start, P: 4})
}
