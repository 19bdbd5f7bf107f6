package grid

import (
	"fmt"
	"slices"
	"strings"

	"github.com/jedib0t/go-pretty/v6/text"
)

// gap stands between two columns.
const gap = "  "

// column is one column of a sheet. Its heading and its cells may have several lines.
type column struct {
	heading string
	cells   []string
	align   text.Align
	prose   bool
	limit   int // Longer lines wrap, unless it is 0.
}

// sheet is a table, or a part of one, as a terminal shows it.
type sheet struct {
	title   string
	columns []column
	keys    int   // So many columns name a row.
	rules   []int // The rows that have a line above them.
}

// sheet returns the whole table.
func (t *Table) sheet() sheet {
	s := sheet{keys: t.keys, rules: t.rules}
	for i, config := range t.columns {
		c := column{
			heading: t.writer.Style().Format.Header.Apply(t.header[i]),
			align:   config.Align, prose: config.WidthMax > 0, limit: config.WidthMax,
		}
		for _, row := range t.rows {
			c.cells = append(c.cells, cellOf(row, i))
		}
		if i >= t.keys && !c.prose && !slices.ContainsFunc(c.cells, isText) {
			c.align = text.AlignRight
		}
		s.columns = append(s.columns, c)
	}
	return s
}

func cellOf(row []any, column int) string {
	if column >= len(row) {
		return ""
	}
	return fmt.Sprint(row[column])
}

// isText reports whether a cell has something else than one number with its unit, or a dash for none.
func isText(cell string) bool {
	isNumber := cell == "" || strings.ContainsAny(cell[:1], "-0123456789")
	return !isNumber || strings.Contains(cell, "\n") || isDigest(cell)
}

// lines returns the lines of a heading or a cell.
func (c column) lines(cell string) (lines []string) {
	for line := range strings.SplitSeq(cell, "\n") {
		if c.limit > 0 && text.LongestLineLen(line) > c.limit {
			line = text.WrapSoft(line, c.limit)
		}
		for wrapped := range strings.SplitSeq(line, "\n") {
			lines = append(lines, strings.TrimRight(wrapped, " "))
		}
	}
	return lines
}

func longest(texts ...string) int { return text.LongestLineLen(strings.Join(texts, "\n")) }

func (c column) width() int {
	width := max(longest(c.heading), longest(c.cells...))
	if c.limit > 0 {
		return min(width, c.limit)
	}
	return width
}

func (s sheet) width() int {
	width := len(gap) * (len(s.columns) - 1)
	for _, c := range s.columns {
		width += c.width()
	}
	return width
}

// String draws the sheet, with a final line break.
func (s sheet) String() string {
	var widths []int
	for _, c := range s.columns {
		widths = append(widths, c.width())
	}
	rule := strings.Repeat("─", s.width()) + "\n"

	var out strings.Builder
	out.WriteString(s.title)
	out.WriteString(s.row(widths, func(c column) string { return c.heading }))
	for i := range s.columns[0].cells {
		if i == 0 || slices.Contains(s.rules, i) {
			out.WriteString(rule)
		}
		out.WriteString(s.row(widths, func(c column) string { return c.cells[i] }))
	}
	return out.String()
}

// row draws one cell of each column.
func (s sheet) row(widths []int, cell func(column) string) string {
	var cells [][]string
	height := 0
	for _, c := range s.columns {
		lines := c.lines(cell(c))
		cells = append(cells, lines)
		height = max(height, len(lines))
	}
	var out strings.Builder
	for y := range height {
		line := make([]string, len(cells))
		for x, lines := range cells {
			if y < len(lines) {
				line[x] = lines[y]
			}
			line[x] = s.columns[x].align.Apply(line[x], widths[x])
		}
		out.WriteString(strings.TrimRight(strings.Join(line, gap), " ") + "\n")
	}
	return out.String()
}
