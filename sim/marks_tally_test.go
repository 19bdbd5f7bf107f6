package sim

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTallyHasRoomForEachEnumeration(t *testing.T) {
	longest := max(int(editMarks), int(lieMarks), int(machineMarks), int(memoryMarks))
	require.LessOrEqual(t, longest, len(tally[Mark]{}))
}

func TestMarksAddUp(t *testing.T) {
	var sum, one Marks
	one.Make(TombstoneKept)
	sum.Add(&one)
	sum.Add(&one)
	require.EqualValues(t, 2, sum.Count(TombstoneKept))
	require.Equal(t, []Mark{Stale}, sum.Missing([]Mark{TombstoneKept, Stale}))
}
