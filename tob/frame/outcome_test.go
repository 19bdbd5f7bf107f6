package frame_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/tob/frame"
)

func TestAStatusHasANameOrANumber(t *testing.T) {
	require.Equal(t, "[Status(-1) pending taken Status(8)]",
		fmt.Sprint([]frame.Status{-1, frame.Pending, frame.Taken, frame.Taken + 1}))
}

func TestOnlyADeliveredOutcomeMovesOn(t *testing.T) {
	o := frame.Outcome{Status: frame.Delivered, Position: frame.Position{Instance: 9, Offset: 4}}
	require.Equal(t, "9/6", o.After(2).Position.String())
	o.Status = frame.Forgotten
	require.Equal(t, o, o.After(2))
}

func TestAShiftedDoneCountsFromItsIndex(t *testing.T) {
	var got []int
	done := frame.Done(func(first, count int, _ frame.Outcome) { got = append(got, first, count) })
	done.Shifted(200)(1, 3, frame.Outcome{})
	require.Equal(t, []int{201, 3}, got)
}
