package plot

import (
	"encoding/csv"
	"errors"
	"io"
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"paxon/internal/text"
)

// Scores is a table with a bar in each cell. Each column has a linear scale of its own, from 0.
type Scores struct {
	Title, Conditions string // As in a Picture.
	Rows              []string
	Columns           []ScoreColumn
}

// ScoreColumn is a column of Scores. Its bars have a value for each row.
type ScoreColumn struct {
	Bars
	Group  string   // Neighbours of one group share this heading, and a colour.
	Labels []string // One for each row. A label stands above its bar, or in the place of a missing one.
}

// SaveScores is Save for Scores. They are wider than the style if their columns need that.
func (s Style) SaveScores(dir, name string, scores Scores) error {
	p, err := Picture{Title: scores.Title, Conditions: scores.Conditions, Groups: scores.Rows}, s.Check()
	lines := [][]string{{"row", "column", "label", "value", "low", "high"}}
	for _, c := range scores.Columns {
		if p.Bars = append(p.Bars, c.Bars); len(c.Labels) != len(p.Groups) || len(c.Values) != len(p.Groups) {
			return p.wrong("labels and values of "+c.Name, len(c.Labels), "one of each for every row")
		}
		for i, v := range c.Values {
			lines = append(lines, []string{
				text.Inert(scores.Rows[i]), text.Inert(c.Name), text.Inert(c.Labels[i]),
				number(v.Y), number(v.Low), number(v.High),
			})
		}
	}
	if err = errors.Join(err, p.Check()); err != nil {
		return err
	}
	names, width := scores.names(), max(s.width(), vg.Length(scores.LeastWidth())*vg.Inch)
	texts := s.heading(p.Title, p.Conditions, width-2*margin)
	height := 2*margin + scoreHead + vg.Length(len(scores.Rows))*scoreRow + heightOf(texts)
	return page{width, height, func(c draw.Canvas) { scores.draw(below(c, texts), names) }}.save(dir, name,
		func(w io.Writer) error { return csv.NewWriter(w).WriteAll(lines) }, p.caption)
}

// LeastWidth is the width that the columns need, in inches.
func (s Scores) LeastWidth() float64 {
	return float64((2*margin + s.names() + vg.Length(len(s.Columns))*scoreColumn) / vg.Inch)
}

func (s Scores) names() (width vg.Length) {
	for _, row := range s.Rows {
		width = max(width, centred(11, grey(0)).Width(row)+2*panelApart)
	}
	return width
}

// The lengths of Scores.
const scoreHead, scoreRow, scoreColumn vg.Length = 56, 30, 64

func (s Scores) draw(c draw.Canvas, names vg.Length) {
	top := func(row int) vg.Length { return c.Max.Y - scoreHead - vg.Length(row)*scoreRow }
	width := (c.Size().X - names) / vg.Length(len(s.Columns))
	style := letters(11, grey(0), plot.DefaultTextHandler)
	write := func(words string, x, middle, room vg.Length) {
		p := paragraph{style, wrap(words, style, room)}
		p.draw(c, vg.Point{X: x, Y: middle + p.height()/2})
	}
	for i, name := range s.Rows {
		c.StrokeLine2(draw.LineStyle{Color: grey(215), Width: 0.5}, c.Min.X, top(i), c.Max.X, top(i))
		write(name, c.Min.X, top(i)-scoreRow/2, names-between)
	}
	style.Font.Size = 9.5
	var groups []string
	for n, column := range s.Columns {
		x, room := c.Min.X+names+vg.Length(n)*width, width-panelApart
		if !slices.Contains(groups, column.Group) {
			c.FillText(letters(11, tone(len(groups)), style.Handler), vg.Point{X: x, Y: c.Max.Y - 10},
				column.Group)
			groups = append(groups, column.Group)
		}
		write(column.Name, x, top(0)+scoreRow/2, room)
		most := 0.
		for _, v := range column.Values {
			most = max(most, v.Y, v.High)
		}
		at := func(v float64) vg.Length { return x + max(leastBand, room*vg.Length(v/most)) }
		for i, v := range column.Values {
			if v.Y <= 0 {
				write(column.Labels[i], x, top(i)-scoreRow/2, room)
				continue
			}
			write(column.Labels[i], x, top(i)-9, width)
			y := top(i) - 21
			c.StrokeLine2(draw.LineStyle{Color: tone(len(groups) - 1), Width: 9}, x, y, at(v.Y), y)
			c.StrokeLine2(draw.LineStyle{Color: grey(0), Width: 0.7}, at(v.Low), y, at(v.High), y)
		}
	}
}
