//go:build long

package walk

import (
	"slices"
	"testing"

	"paxon/process"
)

func newDisk(old, fresh process.ID, arrival int) []Step {
	return []Step{{Do: Lose, P: old}, {Do: Replace, P: old, Q: fresh, N: arrival, SameMachine: true}}
}

func TestEachMachineGetsANewDiskAndOneGetsTwo(t *testing.T) {
	story(t, Setting{Founders: 3}, withRegisters, slices.Concat(
		newDisk(3, 4, Comes), newDisk(1, 5, Comes), newDisk(2, 6, Comes), newDisk(4, 7, Comes),
		[]Step{{Do: PowerCut}})...)
}

func TestAllRestartDuringAReplacementOnTheSameMachine(t *testing.T) {
	story(t, Setting{Founders: 3}, withRegisters, append(newDisk(3, 4, Late),
		Step{Do: PowerCut}, Step{Do: Start, P: 4}, Step{Do: Start, P: 1}, Step{Do: Kill, P: 4},
		Step{Do: Start, P: 2}, Step{Do: Start, P: 4}, Step{Do: Kill, P: 1})...)
}

func TestAMemberIsNeededThatMissedAReplacementOnTheSameMachine(t *testing.T) {
	story(t, Setting{Founders: 5}, withRegisters, slices.Concat(
		[]Step{{Do: Stop, P: 1}}, newDisk(3, 6, Comes),
		[]Step{{Do: Kill, P: 2}, {Do: Kill, P: 4}, {Do: Start, P: 1}})...)
}
