//go:build long

package walk

import "testing"

func TestANewcomerCatchesUpFromTwoDamagedSurvivors(t *testing.T) {
	rot := Step{Do: RotHistory, P: 1, Q: 2, N: 1}
	story(t, Setting{Founders: 3}, everything, rot)
	story(t, Setting{Founders: 3, Durable: true}, []Subject{Machine}, rot)
}

func TestTheOnlyProcessNamesItsDamagedHistory(t *testing.T) {
	story(t, Setting{Founders: 1}, everything, Step{Do: RotHistory, P: 1})
}

func TestADamagedSnapshotStaysUntilItIsReplaced(t *testing.T) {
	for _, founders := range []int{1, 2} {
		rot := Step{Do: RotSnapshot, P: 1}
		story(t, Setting{Founders: founders, Retain: true}, withState, rot)
		story(t, Setting{Founders: founders, Retain: true, Durable: true}, []Subject{Machine}, rot)
	}
}
