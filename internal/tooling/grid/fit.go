package grid

import (
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/jedib0t/go-pretty/v6/text"

	"paxon/internal/tooling/terminal"
)

const (
	leastProse   = 16 // The width below which prose does not wrap, as long as the table can be split.
	digestDigits = 64
	keptDigits   = 12
)

// Fit is the table for a terminal of some width, or String if that is 0. It has no final line break. In a
// terminal its last line is empty, because no frame sets it off from the next text.
func (t *Table) Fit(width int) string {
	if width <= 0 {
		return t.String()
	}
	sheets := []sheet{t.sheet()}
	for _, step := range []func(sheet, int) []sheet{moveRanges, wrapText, split, wrapCells} {
		var next []sheet
		for _, s := range sheets {
			if s.width() <= width {
				next = append(next, s)
			} else {
				next = append(next, step(s, width)...)
			}
		}
		sheets = next
	}
	var drawn []string
	for _, s := range sheets {
		drawn = append(drawn, s.String())
	}
	return strings.Join(drawn, "\n")
}

// ranged matches the range of a number, and the unit that ends its cell.
var ranged = regexp.MustCompile(` \((-?\d\S*) to (\S+)\)((?: \S+|/s)$)?`)

// moveRanges is step 1.
func moveRanges(s sheet, _ int) []sheet {
	ranges := s.onlyKeys()
	ranges.title = "the ranges of these values:\n"
	for i := s.keys; i < len(s.columns); i++ {
		values := &s.columns[i]
		if values.prose || !slices.ContainsFunc(values.cells, ranged.MatchString) {
			continue
		}
		values.align = text.AlignRight
		moved := *values
		moved.cells = make([]string, len(values.cells))
		for row, cell := range values.cells {
			values.cells[row], moved.cells[row] = cutRange(cell)
		}
		ranges.columns = append(ranges.columns, moved)
	}
	if len(ranges.columns) == s.keys {
		return []sheet{s}
	}
	return []sheet{s, ranges}
}

// cutRange makes "5 ms" and "4–7 ms" of "5 (4 to 7) ms".
func cutRange(cell string) (value, itsRange string) {
	found := ranged.FindStringSubmatch(cell)
	if found == nil {
		return cell, ""
	}
	low, high, unit := found[1], found[2], found[3]
	return strings.Replace(cell, found[0], unit, 1), low + "–" + high + unit
}

// wrapText is step 2.
func wrapText(s sheet, width int) []sheet {
	for i := range s.columns {
		c := &s.columns[i]
		for row, cell := range c.cells {
			if isDigest(cell) {
				c.cells[row] = cell[:keptDigits] + "…"
				c.limit = keptDigits + 1
			}
		}
		longestWord := longest(strings.Fields(c.heading)...)
		narrow := column{limit: max(longestWord, longest(c.cells...))}
		c.heading = strings.Join(narrow.lines(c.heading), "\n")
	}
	s.narrow(width, func(c column) bool { return c.prose && c.width() > leastProse })
	return []sheet{s}
}

func isDigest(cell string) bool {
	return len(cell) == digestDigits && strings.Trim(cell, "0123456789abcdef") == ""
}

// split is step 3. It makes as few parts as possible, of like width.
func split(s sheet, width int) []sheet {
	best := s.parts(width)
	for limit := width - 1; limit > width/2; limit-- {
		narrower := s.parts(limit)
		if len(narrower) > len(best) {
			break
		}
		best = narrower
	}
	best[0].title = s.title
	return best
}

// parts fills one part after the other up to a width. Each has a column besides the keys.
func (s sheet) parts(width int) (all []sheet) {
	part := s.onlyKeys()
	for _, c := range s.columns[s.keys:] {
		hasValues := len(part.columns) > s.keys
		overflows := part.width()+len(gap)+c.width() > width
		if hasValues && overflows {
			all = append(all, part)
			part = s.onlyKeys()
		}
		part.columns = append(part.columns, c)
	}
	return append(all, part)
}

func (s sheet) onlyKeys() sheet {
	return sheet{columns: slices.Clone(s.columns[:s.keys]), keys: s.keys, rules: s.rules}
}

// wrapCells is step 4. It breaks a word only if breaks between words are not enough.
func wrapCells(s sheet, width int) []sheet {
	s.narrow(width, func(c column) bool {
		words := strings.Fields(c.heading + " " + strings.Join(c.cells, " "))
		return c.width() > max(1, longest(words...))
	})
	s.narrow(width, func(c column) bool { return c.width() > 1 })
	return []sheet{s}
}

// narrow takes from the widest column that yields, until the sheet has a width or none yields.
func (s sheet) narrow(width int, yields func(column) bool) {
	for s.width() > width {
		var widest *column
		for i, c := range s.columns {
			if yields(c) && (widest == nil || c.width() > widest.width()) {
				widest = &s.columns[i]
			}
		}
		if widest == nil {
			return
		}
		widest.limit = widest.width() - 1
	}
}

// For is Fit for the writer that gets the table.
func (t *Table) For(w io.Writer) string { return t.Fit(terminal.Width(w)) }
