//go:build long

package machinetest_test

import (
	"fmt"
	"testing"

	"paxon/internal/killboard/slips"
)

func TestTenThousandCommandsHideNoShortState(t *testing.T) { findsInBulk(t, slips.List(1_009, 8_980)) }

func TestBulkHidesNoShortState(t *testing.T) {
	for _, before := range []int{0, 27, 59, 92, 140} { // Three of these states cross the edge of a piece.
		t.Run(fmt.Sprint("after ", before), func(t *testing.T) {
			findsInBulk(t, slips.List(before, 140-before))
		})
	}
}
