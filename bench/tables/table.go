package tables

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"paxon/bench"
	"paxon/internal/text"
	"paxon/internal/tooling/grid"
	"paxon/internal/tooling/plot"
)

// Source says where the values of a row come from.
type Source string

// The sources.
const (
	Paper     Source = "paper"            // Measured there.
	Estimate  Source = "paper, estimated" // Of round trips alone.
	Simulated Source = "simulated"        // In virtual time.
	Estimated Source = "estimated"        // Of round trips alone, by the method of the paper.
	Computed  Source = "computed"         // Of round trips alone, by a regions.Model.
	Machine   Source = "measured here"
)

// Table has measured values beside those of the paper.
type Table struct {
	Name       string
	Title      string
	Columns    []string // With the unit, if they have different ones.
	Unit       string   // Of all columns, or empty.
	Measures   string   // What the values are, for the axis of a picture.
	Rows       []Row
	Conditions []string
}

// Row has the values of one system, or of one setting.
type Row struct {
	Name   string `json:"row"`
	Source Source `json:"source"`
	Cells  []Cell `json:"cells"` // One for each column.
}

// emptyRow is a row that is measured here, before its first repetition.
func emptyRow(name string, of Table) Row { return Row{name, Machine, make([]Cell, len(of.Columns))} }

// add adds the values of one repetition to the first cells.
func (r Row) add(values ...float64) {
	for i, v := range values {
		r.Cells[i].Values = append(r.Cells[i].Values, v)
	}
}

// Cell has the values of all repetitions. An empty cell has none.
type Cell struct {
	Values []float64 `json:"values"`
	Note   string    `json:"note,omitempty"` // Why some repetitions have no value.
}

func one(v float64) Cell { return Cell{Values: []float64{v}} }

// over has the ratio to another cell in each round, times a factor. It leaves out a round in which the other
// cell has nothing.
func (c Cell) over(other Cell, factor float64) (ratios Cell) {
	for round, v := range other.Values[:min(len(c.Values), len(other.Values))] {
		if v > 0 {
			ratios.Values = append(ratios.Values, factor*c.Values[round]/v)
		}
	}
	return ratios
}

// Drawn is a picture and its name.
type Drawn struct {
	Name    string
	Picture plot.Picture
}

// Result has the tables and pictures for one of Config.Tables.
type Result struct {
	Tables   []Table
	Pictures []Drawn
	Host     bench.Host
	scores   *plot.Scores // The picture of the seasons, or nil.
}

// Text writes the tables for people: medians, with the least and the most.
func (r Result) Text(w io.Writer) error {
	for _, t := range r.Tables {
		if err := t.text(w); err != nil {
			return err
		}
	}
	return nil
}

func (t Table) text(w io.Writer) error {
	out := grid.New(append([]string{"", "from"}, t.Columns...)...)
	out.Keys(2)
	for i, r := range t.Rows {
		if i > 0 && t.Rows[i-1].Source != r.Source {
			out.Rule()
		}
		row := []any{r.Name, r.Source}
		for _, c := range r.Cells {
			row = append(row, c.String())
		}
		out.Add(row...)
	}
	title := t.Title
	if t.Unit != "" {
		title += ", in " + t.Unit
	}
	_, err := fmt.Fprintf(w, "%s: %s\n%s\n%s\n\n", t.Name, title, out.For(w),
		strings.Join(t.Conditions, "\n"))
	return err
}

// String returns the median with four digits. If the values differ, the range follows.
func (c Cell) String() string {
	if len(c.Values) == 0 {
		return c.Note
	}
	return strings.TrimSuffix(bench.SpreadOf(c.Values).Text(4)+", or "+c.Note, ", or ")
}

// Short returns the note, or else the median with three digits.
func (c Cell) Short() string {
	if len(c.Values) == 0 || c.Note != "" {
		return c.Note
	}
	return text.Rounded(c.bar().Y, 3)
}

// jsonLine is a cell with all that is needed to understand it alone.
type jsonLine struct {
	Table  string `json:"table"`
	Row    string `json:"row"`
	Source Source `json:"source"`
	Column string `json:"column"`
	Unit   string `json:"unit,omitempty"`
	*bench.Spread
	Values     []float64  `json:"values"`
	Conditions []string   `json:"conditions"`
	Host       bench.Host `json:"host"`
	Note       string     `json:"note,omitempty"`
}

// JSON writes the tables for programs, with a line for each cell.
func (r Result) JSON(w io.Writer) error {
	encoder := json.NewEncoder(w)
	for _, t := range r.Tables {
		for _, row := range t.Rows {
			for i, c := range row.Cells {
				var spread *bench.Spread
				if len(c.Values) > 0 {
					spread = new(bench.SpreadOf(c.Values))
				} else if c.Note == "" {
					continue
				}
				if err := encoder.Encode(jsonLine{
					t.Name, row.Name, row.Source, t.Columns[i], t.Unit, spread,
					c.Values, t.Conditions, r.Host, c.Note,
				}); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// LeastWidth is the width in inches that Draw takes in spite of a narrower style. It is 0 for most tables.
func (r Result) LeastWidth() float64 {
	if r.scores == nil {
		return 0
	}
	return r.scores.LeastWidth()
}

// Draw draws the pictures into an existing directory, as bench.Report.Draw does. With "" it draws
// nothing.
func (r Result) Draw(dir string, style bench.Style) error {
	if dir == "" {
		return nil
	}
	if r.scores != nil {
		return style.SaveScores(dir, SeasonsTable, *r.scores)
	}
	for _, d := range r.Pictures {
		if err := style.Save(dir, d.Name, d.Picture); err != nil {
			return err
		}
	}
	return nil
}

// bars draws rows side by side, in groups of columns.
func bars(t Table, rows []Row) plot.Picture {
	p := plot.Picture{
		Title: t.Title, Conditions: strings.Join(t.Conditions, "; "),
		Y:      plot.Axis{Label: t.Measures + ", " + t.Unit},
		Groups: t.Columns,
	}
	for _, r := range rows {
		b := plot.Bars{Name: r.Name}
		if r.Source == Paper {
			b.Name += ", paper"
		}
		for _, c := range r.Cells {
			b.Values = append(b.Values, c.bar())
		}
		p.Bars = append(p.Bars, b)
	}
	return p
}

func (c Cell) bar() plot.Value {
	if len(c.Values) == 0 {
		return plot.Value{}
	}
	s := bench.SpreadOf(c.Values)
	return plot.Value{Y: s.Median, Low: s.Min, High: s.Max}
}
