package walk

import "testing"

func onRegisters(t *testing.T, s Setting, steps ...Step) {
	t.Helper()
	story(t, s, []Subject{Registers}, steps...)
}

func TestRegistersServeWithAMemberThatMissedAReplacement(t *testing.T) {
	onRegisters(t, Setting{Founders: 3}, Step{Do: Stop, P: 3}, Step{Do: Replace, P: 1, Q: 4},
		Step{Do: Lose, P: 1}, Step{Do: Kill, P: 2}, Step{Do: Start, P: 3})
}

func TestRegistersGiveAnEmptiedNewcomerNoVote(t *testing.T) {
	onRegisters(t, Setting{Founders: 3}, emptiedNewcomer(Step{Do: Replace, P: 1, Q: 4}, 4, 3)...)
}

func TestRegistersOutliveTheirFounders(t *testing.T) {
	onRegisters(t, Setting{Founders: 1}, Step{Do: Add, P: 2}, Step{Do: Remove, P: 1}, Step{Do: Lose, P: 1},
		Step{Do: Add, P: 3}, Step{Do: Learn, P: 4})
}

func TestRegistersAreNotReadyBesideAHungMember(t *testing.T) {
	for _, hangs := range []Kind{Pause, Stall} {
		onRegisters(t, Setting{Founders: 3}, Step{Do: hangs, P: 3}, Step{Do: Stop, P: 2})
	}
}
