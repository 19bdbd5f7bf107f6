//go:build long

package setting_test

import (
	"testing"

	"paxon/explore/setting"
)

func TestTable(t *testing.T) {
	searchRows(t, func(row setting.Row) bool { return !row.Large && !small(row) })
}
