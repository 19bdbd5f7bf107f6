package stage

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/register"
)

func TestALongStoryKeepsItsBeginning(t *testing.T) {
	var s Stage
	for step := range 100 {
		s.steps = append(s.steps, fmt.Sprint("step ", step+1))
	}
	require.Contains(t, s.history(), strings.Join(s.steps, "\n\t"))
}

func TestASituationHasOnlyTheOutlineOfTheDisks(t *testing.T) {
	type record struct {
		Stamp uint64
		Value register.Value
	}
	const stamp = 2 // The record itself is field 1.
	outline := func(field int, decision string, records ...record) situation {
		var disks []disk
		for _, r := range records {
			disks = append(disks, disk{}.with(0, r))
		}
		return situationOf(disks, field, register.Value(decision))
	}
	x := func(stamp uint64) record { return record{stamp, register.Value("x")} }
	y := func(stamp uint64) record { return record{stamp, register.Value("y")} }

	base := outline(stamp, "", x(1), x(1), y(2))
	require.Equal(t, base, outline(stamp, "", x(9), y(4), y(4)), "other names and numbers")
	require.NotEqual(t, base, outline(stamp, "", x(2), x(2), y(1)), "another order")
	require.NotEqual(t, base, outline(stamp, "", x(1), y(1), y(2)), "other holders")
	require.NotEqual(t, base, outline(stamp, "x", x(1), x(1), y(2)), "a decision")
	require.Equal(t, outline(0, "", x(1), y(1)), outline(0, "", x(1), y(2)), "a view without numbers")
}
