//go:build long

package setting_test

import (
	"math"
	"testing"

	"paxon/explore/setting"
	"paxon/internal/sweep"
)

func TestTable(t *testing.T) {
	// The few rows above this bound have about half of all transitions.
	most := sweep.Size[uint64](300_000, math.MaxUint64)
	searchRows(t, func(row setting.Row) bool { return !row.Large && !small(row) && row.Transitions <= most })
}
