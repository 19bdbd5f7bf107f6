package sim

import (
	"fmt"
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

// A name in Variant.Rare must waive one mark only.
func TestMarksHaveDifferentNames(t *testing.T) {
	seen := map[string]bool{}
	for _, names := range [][]string{
		markNames(marks), markNames(editMarks), markNames(machineMarks), markNames(lieMarks),
		markNames(memoryMarks),
	} {
		for _, name := range names {
			require.False(t, seen[name], name)
			seen[name] = true
		}
	}
}

func markNames[M ~uint8](end M) (names []string) {
	for mark := range end {
		names = append(names, fmt.Sprint(mark))
	}
	return names
}
