package rtt

import (
	"cmp"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"math"
	"strconv"
	"strings"
	"time"
)

// row is a line with its cells, without spaces around them.
type row struct {
	line  int
	cells []string
}

// fault is a mistake in a cell, from 0.
func (r row) fault(column int, came, expect string) error {
	return &Error{r.line, column + 1, came, expect}
}

// trimmed is the row without empty cells at its end. It keeps a least number of cells.
func (r row) trimmed(least int) row {
	for len(r.cells) > least && r.cells[len(r.cells)-1] == "" {
		r.cells = r.cells[:len(r.cells)-1]
	}
	return r
}

// split splits a text into rows. It leaves out empty ones and comments.
func split(all string, named rune) (rows []row, err error) {
	r := csv.NewReader(strings.NewReader(all))
	r.Comma, r.Comment = cmp.Or(named, separator(all)), '#'
	r.FieldsPerRecord, r.TrimLeadingSpace = -1, true
	if r.Comma == '\t' {
		r.TrimLeadingSpace = false // It would take an empty first cell for space.
	}
	for {
		cells, err := r.Read()
		if errors.Is(err, io.EOF) {
			return rows, nil
		}
		if wrong, ok := errors.AsType[*csv.ParseError](err); ok {
			return nil, &Error{wrong.Line, 0, wrong.Err.Error(), "a quote at both ends of a cell, or none"}
		}
		if err != nil {
			return nil, err
		}
		line, _ := r.FieldPos(0)
		for i := range cells {
			cells[i] = strings.TrimSpace(cells[i])
		}
		if strings.Join(cells, "") != "" && !strings.HasPrefix(cells[0], "#") {
			rows = append(rows, row{line, cells})
		}
	}
}

// separator finds the one of a text: that in the first line that has any.
func separator(all string) rune {
	for line := range strings.Lines(all) {
		if strings.HasPrefix(strings.TrimSpace(line), "#") {
			continue
		}
		for _, s := range separators {
			if strings.ContainsRune(line, s) {
				return s
			}
		}
	}
	return ','
}

const expectTime = "milliseconds, such as 12.3 or 12.3ms"

// parse reads the time in a cell.
func (r row) parse(column int) (time.Duration, error) {
	cell := strings.ReplaceAll(strings.ToLower(r.cells[column]), " ", "")
	if strings.Count(cell, ",") == 1 && !strings.Contains(cell, ".") {
		cell = strings.Replace(cell, ",", ".", 1)
	}
	number, unit := cell, time.Millisecond
	for _, u := range []struct {
		name string
		is   time.Duration
	}{
		{"ms", time.Millisecond},
		{"us", time.Microsecond},
		{"µs", time.Microsecond},
		{"μs", time.Microsecond},
		{"s", time.Second},
	} {
		if rest, ok := strings.CutSuffix(cell, u.name); ok {
			number, unit = rest, u.is
			break
		}
	}
	f, err := strconv.ParseFloat(number, 64)
	came := fmt.Sprintf("%.40q", r.cells[column])
	if err != nil && !errors.Is(err, strconv.ErrRange) || math.IsNaN(f) {
		return 0, r.fault(column, came, expectTime)
	}
	nanoseconds := f * float64(unit)
	if !(nanoseconds >= 0 && nanoseconds <= float64(Longest)) {
		return 0, r.fault(column, came, fmt.Sprintf("0 to %d ms", Longest.Milliseconds()))
	}
	return time.Duration(math.Round(nanoseconds)), nil
}
