package grid

import (
	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"
)

// Table is a header and rows. A cell is any value that fmt prints, and may have several lines. A column of
// numbers stands to the right, and any other one to the left. Columns count from 0.
type Table struct {
	writer  table.Writer
	columns []table.ColumnConfig

	// The writer does not hand its cells back, so Fit has them here.
	header []string
	rows   [][]any
	rules  []int // The rows that have a line above them.
	keys   int
}

// New returns a table whose header and footer are printed in capitals.
func New(header ...string) *Table {
	t := &Table{writer: table.NewWriter(), columns: make([]table.ColumnConfig, len(header))}
	t.header, t.keys = header, 1
	t.writer.SetStyle(table.StyleLight)
	var row table.Row
	for i, name := range header {
		row, t.columns[i].Number = append(row, name), i+1
	}
	t.writer.AppendHeader(row)
	return t
}

// Verbatim returns a table whose header keeps its case, as units such as "MiB" need it.
func Verbatim(header ...string) *Table {
	t := New(header...)
	t.writer.Style().Format.Header = text.FormatDefault
	return t
}

// Keys says how many of the first columns name a row, 1 by default. Each part of a split table has them.
func (t *Table) Keys(columns int) { t.keys = columns }

// Right aligns the cells of a column to the right.
func (t *Table) Right(column int) { t.columns[column].Align = text.AlignRight }

// Wrap breaks the lines of some columns between words, so that each is at most so wide.
func (t *Table) Wrap(width int, columns ...int) {
	for _, i := range columns {
		t.columns[i].WidthMax, t.columns[i].WidthMaxEnforcer = width, text.WrapSoft
	}
}

// Wrapped is Wrap for a part of a cell.
func Wrapped(s string, width int) string { return text.WrapSoft(s, width) }

// Break is Wrap for a column of long words. It breaks within them.
func (t *Table) Break(width, column int) {
	t.columns[column].WidthMax, t.columns[column].WidthMaxEnforcer = width, text.WrapText
}

// Add adds a row. Its missing cells are empty.
func (t *Table) Add(cells ...any) {
	t.writer.AppendRow(cells)
	t.rows = append(t.rows, cells)
}

// Rule draws a line below the last row.
func (t *Table) Rule() {
	t.writer.AppendSeparator()
	t.rules = append(t.rules, len(t.rows))
}

// Footer adds the last row, such as the sum of the others.
func (t *Table) Footer(cells ...any) {
	t.writer.AppendFooter(cells)
	var capitals []any
	for i := range cells {
		capitals = append(capitals, text.FormatUpper.Apply(cellOf(cells, i)))
	}
	t.rules = append(t.rules, len(t.rows))
	t.rows = append(t.rows, capitals)
}

// String is the table in a box, without a final line break.
func (t *Table) String() string {
	t.writer.SetColumnConfigs(t.columns)
	return t.writer.Render()
}
