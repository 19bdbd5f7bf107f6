package plot

import (
	"errors"
	"math"
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// layout is a picture with places for its parts. The title and the conditions are above the chart, and the
// legend is below it.
type layout struct {
	width, height vg.Length
	texts         []paragraph
	chart         *plot.Plot
	x, y          paragraph // The labels of the axes.
	flags         []flag
	small         text.Style
	legend        legend
}

// paragraph is a text, cut into lines.
type paragraph struct {
	style text.Style
	lines []string
}

func (p paragraph) height() vg.Length { return p.style.Font.Size * 1.25 * vg.Length(len(p.lines)) }

// draw writes the lines below each other.
func (p paragraph) draw(c draw.Canvas, at vg.Point) {
	for _, line := range p.lines {
		c.FillText(p.style, at, line)
		at.Y -= p.style.Font.Size * 1.25
	}
}

// Room around the chart.
const (
	between = vg.Length(6) // Above and below.
	beside  = vg.Length(3) // From a label to the axis.
)

// lay finds the height that the parts of a picture need at its width.
func (s Style) lay(p Picture) (layout, error) {
	if err := errors.Join(s.Check(), p.Check()); err != nil {
		return layout{}, err
	}
	l := layout{width: s.width()}
	l.small = letters(9, grey(0), plot.DefaultTextHandler)
	var plan barPlan
	high, xLabel, yLabel := chartHeight(l.width), p.X.Label, p.Y.Label
	if len(p.Bars) > 0 {
		if plan = p.planBars(l.width, l.small); plan.lying {
			high, xLabel, yLabel = plan.length+20, yLabel, xLabel
		}
	}
	chart, entries, err := p.chart(l.width, plan)
	if err != nil {
		return layout{}, err
	}
	l.chart = chart
	inner := l.width - 2*margin
	l.texts = s.heading(p.Title, p.Conditions, inner)
	label := letters(9.5, grey(0), chart.TextHandler)
	label.XAlign = text.XCenter
	l.x = paragraph{label, wrap(xLabel, label, inner*3/4)}
	l.y = paragraph{label, wrap(yLabel, label, high*3/4)}
	l.legend = flow(entries, l.small, inner)

	// The places of marks depend on the width alone.
	data := chart.DataCanvas(draw.Canvas{
		Min: vg.Point{X: margin + l.y.height() + beside}, Max: vg.Point{X: l.width - margin, Y: l.width},
	})
	x, _ := chart.Transforms(&data)
	l.flags = flags(p.Marks, x, l.width-margin, l.small)

	l.height = 2*margin + l.above() + between + high + l.x.height() + flagsHeight(l.flags) +
		l.legend.height() + heightOf(l.texts)
	return l, nil
}

func (s Style) width() vg.Length {
	if s.Width == 0 {
		return defaultWidth
	}
	return vg.Length(s.Width) * vg.Inch
}

// heading is the title and the conditions, unless the style leaves them out.
func (s Style) heading(title, conditions string, width vg.Length) []paragraph {
	if s.NoTitle {
		return nil
	}
	large := letters(13, grey(0), plot.DefaultTextHandler)
	small := letters(9, grey(90), plot.DefaultTextHandler)
	return []paragraph{{large, wrap(title, large, width)}, {small, wrap(conditions, small, width)}}
}

func heightOf(texts []paragraph) (sum vg.Length) {
	for _, t := range texts {
		sum += t.height()
	}
	return sum
}

// above is the room between the texts and the chart.
func (l layout) above() vg.Length {
	if len(l.texts) == 0 {
		return 0
	}
	return between
}

// draw fills a canvas that is as large as the layout.
func (l layout) draw(c draw.Canvas) {
	c = below(c, l.texts)
	l.legend.draw(c)
	c = draw.Crop(c, l.y.height()+beside, 0, l.legend.height()+between+l.x.height(),
		-l.above()-flagsHeight(l.flags))
	l.chart.Draw(c)
	data := l.chart.DataCanvas(c)
	x, _ := l.chart.Transforms(&data)
	drawFlags(l.flags, x, data, l.small)

	l.x.draw(c, vg.Point{X: data.Center().X, Y: c.Min.Y - 2})
	if len(l.y.lines) == 0 {
		return
	}
	c.Push()
	c.Translate(vg.Point{X: c.Min.X - l.y.height() - beside, Y: data.Center().Y})
	c.Rotate(math.Pi / 2)
	l.y.draw(c, vg.Point{})
	c.Pop()
}

// wrap cuts a text at spaces into lines that are not wider than is given.
func wrap(all string, style text.Style, width vg.Length) []string {
	var lines []string
	line := ""
	for _, word := range words(all) {
		longer := strings.TrimSpace(line + " " + word)
		if line != "" && style.Width(longer) > width {
			lines = append(lines, line)
			longer = word
		}
		line = longer
	}
	if line != "" {
		lines = append(lines, line)
	}
	return lines
}

// words cuts a text at its spaces, but leaves a percent sign with its number.
func words(of string) (all []string) {
	for word := range strings.FieldsSeq(of) {
		if last := len(all) - 1; last >= 0 && word[0] == '%' {
			all[last] += " " + word
		} else {
			all = append(all, word)
		}
	}
	return all
}
