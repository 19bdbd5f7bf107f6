//go:build long

package walk

import "testing"

func TestFullDisksHaveAWayBack(t *testing.T) {
	story(t, Setting{Founders: 3}, everything, Step{Do: Fill})
}

func TestADurableMachineGivesItsRoomBack(t *testing.T) {
	story(t, Setting{Founders: 3, Durable: true}, []Subject{Machine}, Step{Do: Fill, N: 2})
}

func TestRestartsUnderLoadLeaveAWayBack(t *testing.T) {
	story(t, Setting{Founders: 1}, []Subject{Broadcast, Store}, Step{Do: Fill, N: 8})
}
