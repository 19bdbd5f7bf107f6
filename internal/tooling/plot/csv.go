package plot

import (
	"cmp"
	"encoding/csv"
	"fmt"
	"io"
	"strconv"
	"strings"

	"paxon/internal/text"
)

// CSV writes the values of the picture. The columns are the series, the value or the group along X, the
// value along Y, and the lowest and the highest one. The header has the labels of the axes. Low and high
// are empty for a value without spread. Marks have no Y. A name that a spreadsheet would take for a formula
// gets an apostrophe before it.
func (p Picture) CSV(to io.Writer) error {
	if err := p.Check(); err != nil {
		return err
	}
	along := cmp.Or(p.X.Label, "x")
	if len(p.Bars) > 0 {
		along = cmp.Or(p.X.Label, "group")
	}
	rows := [][]string{{"series", text.Inert(along), text.Inert(cmp.Or(p.Y.Label, "y")), "low", "high"}}
	add := func(series, x string, y, low, high float64) {
		row := []string{text.Inert(series), x, number(y), "", ""}
		if low != 0 || high != 0 {
			row[3], row[4] = number(low), number(high)
		}
		rows = append(rows, row)
	}
	for _, l := range p.Lines {
		for _, at := range l.Points {
			add(l.Name, number(at.X), at.Y, at.Low, at.High)
		}
	}
	for _, b := range p.Bars {
		for i, v := range b.Values {
			if v != (Value{}) {
				add(b.Name, text.Inert(p.Groups[i]), v.Y, v.Low, v.High)
			}
		}
	}
	for _, m := range p.Marks {
		rows = append(rows, []string{text.Inert(m.Name), number(m.X), "", "", ""})
	}
	return csv.NewWriter(to).WriteAll(rows)
}

// number has ten digits, which hides what computing adds behind them.
func number(v float64) string { return strconv.FormatFloat(v, 'g', 10, 64) }

// caption writes the title and the conditions.
func (p Picture) caption(to io.Writer) error {
	_, err := fmt.Fprintln(to, strings.TrimSpace(p.Title+"\n"+p.Conditions))
	return err
}
