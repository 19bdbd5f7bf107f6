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

// The first restart uses up the room that it has released, so the next ones end at their first write.
func TestARestartThatEndsWhileItsDatabaseOpensLeavesAWayBack(t *testing.T) {
	story(t, Setting{Founders: 1, Durable: true}, []Subject{Machine}, Step{Do: Fill, N: 4})
}
