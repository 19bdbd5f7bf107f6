package grid

import (
	"strings"
	"text/tabwriter"
)

// Plain is Table.Fit for a table that scripts know without a box. It has a final line break.
func Plain(header []string, rows [][]string, width int) string {
	var plain strings.Builder
	columns := tabwriter.NewWriter(&plain, 0, 0, len(gap), ' ', 0)
	for _, row := range append([][]string{header}, rows...) {
		_, _ = columns.Write([]byte(strings.Join(row, "\t") + "\n")) // A strings.Builder does not fail.
	}
	_ = columns.Flush()
	if width == 0 || longest(plain.String()) <= width {
		return plain.String()
	}
	t := New(header...)
	for _, row := range rows {
		var cells []any
		for _, cell := range row {
			cells = append(cells, cell)
		}
		t.Add(cells...)
	}
	return t.Fit(width)
}
