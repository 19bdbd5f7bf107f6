//go:build long

package setting_test

import (
	"math"
	"testing"

	"paxon/explore/setting"
	"paxon/internal/harness/sweep"
)

func TestTable(t *testing.T) {
	// The rows above this bound have most of all transitions.
	most := sweep.Size[uint64](50_000, math.MaxUint64)
	searchRows(t, func(row setting.Row) bool { return !row.Large && !small(row) && row.Transitions <= most })
}
