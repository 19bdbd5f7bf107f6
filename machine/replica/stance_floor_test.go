package replica

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine/state"
)

func TestAReplicaWithAWrongClockLeavesTheFloorToTheOthersFirst(t *testing.T) {
	for behind, waits := range map[bool]int{false: 0, true: yieldIntervals} {
		w, open := newWorking(nil), state.Floor{Number: 7, Open: true}
		w.part.config.Floor = func(highest uint64) uint64 { return highest + 1 }
		w.part.config.ClockIsBehind = func(uint64) bool { return behind }
		for range waits {
			w.part.proposeFloor(open)
			require.Zero(t, w.part.tob.Waiting())
		}
		w.part.proposeFloor(open)
		require.Equal(t, 1, w.part.tob.Waiting())
	}
}
