//go:build hunt

package setting_test

import (
	"testing"

	"paxon/explore/setting"
)

// "paxon explore --table" also does the rows with more transitions.
func TestLargeRows(t *testing.T) {
	searchRows(t, func(row setting.Row) bool { return row.Large && row.Transitions < 1_000_000 })
}
