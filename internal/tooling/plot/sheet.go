package plot

import (
	"encoding/csv"
	"fmt"
	"io"

	"paxon/internal/text"
)

// Sheet is a grid of small timelines. The panels of a row share their range of X, and all share that of Y.
type Sheet struct {
	Title, Conditions string // As in a Picture.
	X, Y              string // The labels of the axes, with their units.
	Columns           []string
	Rows              []Row
	Top               float64 // Y ranges from 0 to here. Higher values are cut.
	Level             float64 // A dotted line marks this Y.
}

// Row is a row of a Sheet. A line marks where X is 0.
type Row struct {
	Name     string
	From, To float64 // The range of X.
	Panels   []Panel // One for each column.
}

// Panel is one timeline, drawn as a filled area. The first column has a colour, and the others are grey.
type Panel struct {
	Steps []Step
	Band  [2]float64 // A range of X that is marked in red.
	Note  string     // It stands above the area, from where X is 0.
}

// Step is the value of a range of X.
type Step struct{ From, To, Y float64 }

// Check returns a *PictureError if a part of the sheet cannot be drawn.
func (s Sheet) Check() error {
	var linear Axis
	wrong := Picture{Title: s.Title}.wrong
	if len(s.Rows) == 0 || len(s.Columns) == 0 || !linear.takes(s.Top) || s.Top <= 0 {
		return wrong("data", fmt.Sprintf("%d rows, %d columns, up to %g", len(s.Rows), len(s.Columns), s.Top),
			"all three above 0")
	}
	for _, row := range s.Rows {
		if len(row.Panels) != len(s.Columns) {
			return wrong("panels of "+row.Name, len(row.Panels),
				fmt.Sprintf("%d, one for each column", len(s.Columns)))
		}
		if !linear.takes(row.To-row.From) || row.To <= row.From {
			return wrong("range of "+row.Name, fmt.Sprintf("%g to %g", row.From, row.To), "a rising one")
		}
		for _, p := range row.Panels {
			for _, step := range p.Steps {
				if !linear.takes(step.From + step.To + step.Y) {
					return wrong("step of "+row.Name, step, "finite numbers")
				}
			}
		}
	}
	return nil
}

// CSV writes the steps of all panels.
func (s Sheet) CSV(to io.Writer) error {
	lines := [][]string{{"row", "column", text.Inert(s.X), "until", text.Inert(s.Y)}}
	for _, row := range s.Rows {
		for i, p := range row.Panels {
			for _, step := range p.Steps {
				lines = append(lines, []string{
					text.Inert(row.Name), text.Inert(s.Columns[i]),
					number(step.From), number(step.To), number(step.Y),
				})
			}
		}
	}
	return csv.NewWriter(to).WriteAll(lines)
}

// SaveSheet is Save for a Sheet. The picture is wider than the style if its texts need that.
func (s Style) SaveSheet(dir, name string, sheet Sheet) error {
	page, err := s.laySheet(sheet)
	if err != nil {
		return err
	}
	return page.save(dir, name, sheet.CSV, Picture{Title: sheet.Title, Conditions: sheet.Conditions}.caption)
}
