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
}

// New returns a table whose header and footer are printed in capitals.
func New(header ...string) *Table {
	t := &Table{writer: table.NewWriter(), columns: make([]table.ColumnConfig, len(header))}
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
func (t *Table) Add(cells ...any) { t.writer.AppendRow(cells) }

// Rule draws a line below the last row.
func (t *Table) Rule() { t.writer.AppendSeparator() }

// Footer adds a row below all others, such as their sum.
func (t *Table) Footer(cells ...any) { t.writer.AppendFooter(cells) }

// String is the table, without a final line break.
func (t *Table) String() string {
	t.writer.SetColumnConfigs(t.columns)
	return t.writer.Render()
}
