package figures

import (
	"encoding/json"
	"fmt"
	"io"

	"paxon/bench"
	"paxon/internal/tooling/grid"
	"paxon/internal/tooling/plot"
)

// Chart is a picture with its values. Until Run measures it, its Name is that of the claims, such as "23a".
type Chart struct {
	Name       string // Of its files, without the ending.
	Title      string
	Conditions string
	Scale      Scale
	X, Y       plot.Axis
	Lines      []Line
	Host       bench.Host // What it ran on; of no influence at the scale of the paper.
}

// Line is a line of a chart.
type Line struct {
	Name   string
	Tone   int // As in package plot, like Dashed.
	Dashed bool
	Points []Point

	// variant is the name of the same line for another variant, with %s for that. "" if it has none.
	variant string
	needs   needs // What such a variant needs.
}

// Point is one measurement. It is Simulated, Measured or recovered.
type Point struct {
	X float64 `json:"x"`
	bench.Spread
	Values    []float64      `json:"values"` // Of all repetitions.
	Simulated *Simulation    `json:"simulated,omitempty"`
	Measured  *bench.Setting `json:"measured,omitempty"`

	recovered *recovery
	// reads says that a simulation shows the time of a recovery, and not the messages a second.
	reads bool
}

// picture draws the chart.
func (c Chart) picture() plot.Picture {
	p := plot.Picture{Title: c.Title, Conditions: c.Conditions, X: c.X, Y: c.Y}
	if p.Y.Label == perSecond().Label {
		p.Y.Label = "throughput, " + p.Y.Label
	}
	for _, l := range c.Lines {
		drawn := plot.Line{Name: l.Name, Tone: l.Tone, Dashed: l.Dashed}
		for _, at := range l.Points {
			drawn.Points = append(drawn.Points, plot.Point{X: at.X, Y: at.Median, Low: at.Min, High: at.Max})
		}
		p.Lines = append(p.Lines, drawn)
	}
	return p
}

// jsonLine is a point with all that is needed to understand it alone.
type jsonLine struct {
	Figure string `json:"figure"`
	Scale  Scale  `json:"scale"`
	Line   string `json:"line"`
	XLabel string `json:"xLabel"`
	YLabel string `json:"yLabel"`
	Point
	Conditions string     `json:"conditions"`
	Host       bench.Host `json:"host"`
}

// JSON writes the chart for programs, with a line for each point.
func (c Chart) JSON(w io.Writer) error {
	encoder := json.NewEncoder(w)
	for _, l := range c.Lines {
		for _, at := range l.Points {
			if err := encoder.Encode(jsonLine{
				c.Name, c.Scale, l.Name, c.X.Label, c.Y.Label, at, c.Conditions, c.Host,
			}); err != nil {
				return err
			}
		}
	}
	return nil
}

// Text writes the chart for people: medians, with the least and the most.
func (c Chart) Text(w io.Writer) error {
	header := []string{c.X.Label}
	for _, l := range c.Lines {
		header = append(header, l.Name)
	}
	t := grid.New(header...)
	for _, at := range c.Lines[0].Points {
		row := []any{fmt.Sprintf("%g", at.X)}
		for _, l := range c.Lines {
			row = append(row, l.text(at.X))
		}
		t.Add(row...)
	}
	_, err := fmt.Fprintf(w, "%s: %s, in %s\n%s\n%s\n\n", c.Name, c.Title, c.Y.Label, t.For(w),
		c.Conditions)
	return err
}

// text is the point at a place, or empty if there is none.
func (l Line) text(x float64) string {
	for _, at := range l.Points {
		if at.X == x {
			return at.Spread.Text(3)
		}
	}
	return ""
}

// Draw draws the chart into an existing directory, as bench.Report.Draw does. With "" it draws
// nothing.
func (c Chart) Draw(dir string, style bench.Style) error {
	if dir == "" {
		return nil
	}
	return style.Save(dir, c.Name, c.picture())
}
