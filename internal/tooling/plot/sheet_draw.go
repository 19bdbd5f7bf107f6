package plot

import (
	"errors"
	"image/color"
	"math"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// The lengths of a Sheet.
const (
	panelHeight = vg.Length(46)
	noteHeight  = vg.Length(14) // At the top of a panel.
	panelApart  = vg.Length(8)  // Between two columns.
	rowApart    = vg.Length(17) // Between two rows. The labels of X are there.
	textApart   = vg.Length(2)  // Between two texts in a line.
	namesWidth  = vg.Length(56) // For the names of the rows.
	leastBand   = vg.Length(1)  // A narrower band could not be seen.
)

// sheetLayout is a Sheet with places for its parts.
type sheetLayout struct {
	Sheet
	texts []paragraph
	heads []paragraph // Of the columns.
	head  vg.Length   // The height of the highest one.
	panel vg.Length   // The width of a panel.
}

func (s Style) laySheet(sheet Sheet) (page, error) {
	if err := errors.Join(s.Check(), sheet.Check()); err != nil {
		return page{}, err
	}
	l, width := sheetLayout{Sheet: sheet}, max(s.width(), sheet.leastWidth())
	l.texts = s.heading(sheet.Title, sheet.Conditions, width-2*margin)
	l.panel = (width-2*margin-namesWidth+panelApart)/vg.Length(len(sheet.Columns)) - panelApart
	for _, name := range sheet.Columns {
		style := headStyle()
		head := paragraph{style, wrap(name, style, l.panel)}
		l.heads, l.head = append(l.heads, head), max(l.head, head.height())
	}
	height := 2*margin + 3*between + l.head + vg.Length(len(sheet.Rows))*(panelHeight+rowApart) + legrow
	return page{width, height + heightOf(l.texts), l.draw}, nil
}

// leastWidth is the width at which no text runs into its neighbour, or out of the page.
func (s Sheet) leastWidth() vg.Length {
	var panel vg.Length
	for _, name := range s.Columns {
		for _, word := range words(name) {
			panel = max(panel, headStyle().Width(word)+textApart-panelApart)
		}
	}
	for _, row := range s.Rows {
		panel = max(panel, row.leastPanel())
	}
	return 2*margin + namesWidth - panelApart + vg.Length(len(s.Columns))*(panel+panelApart)
}

// leastPanel is the width of a panel that the notes and the labels of X need.
func (r Row) leastPanel() (panel vg.Length) {
	for _, p := range r.Panels { // A note may reach up to the next one.
		panel = max(panel, noteStyle().Width(p.Note)+textApart-panelApart)
	}
	span := r.To - r.From
	if behindZero := (r.To - max(r.From, 0)) / span; behindZero > 0 { // The last one has only the margin.
		last := r.Panels[len(r.Panels)-1].Note
		panel = max(panel, (noteStyle().Width(last)+textApart-margin)/vg.Length(max(behindZero, leastBehind)))
	}
	ticks := roundTicks(r.To)
	for i := 1; i < len(ticks); i++ {
		halves := (tickStyle().Width(number(ticks[i-1])) + tickStyle().Width(number(ticks[i]))) / 2
		panel = max(panel, (halves+textApart)*vg.Length(min(span/ticks[1], mostTickSteps)))
	}
	return panel
}

// These bound the width of a sheet whose range of X lies mostly before 0.
const (
	leastBehind   = 0.25
	mostTickSteps = 16
)

func headStyle() text.Style { return centred(10.5, grey(0)) }
func noteStyle() text.Style { return letters(9.5, grey(0), plot.DefaultTextHandler) }
func tickStyle() text.Style { return centred(7.5, grey(90)) }

func centred(size float64, c color.Color) text.Style {
	style := letters(size, c, plot.DefaultTextHandler)
	style.XAlign = text.XCenter
	return style
}

// below clears a page, writes its heading, and returns the rest within the margins.
func below(c draw.Canvas, heading []paragraph) draw.Canvas {
	c.SetColor(grey(255))
	c.Fill(c.Rectangle.Path())
	c = draw.Crop(c, margin, -margin, margin, -margin)
	for _, t := range heading {
		t.draw(c, vg.Point{X: c.Min.X, Y: c.Max.Y})
		c.Max.Y -= t.height()
	}
	return c
}

// draw fills a canvas that is as large as the page.
func (l sheetLayout) draw(c draw.Canvas) {
	c = below(c, l.texts)
	y := c.Max.Y - 2*between
	left := func(column int) vg.Length {
		return c.Min.X + namesWidth + vg.Length(column)*(l.panel+panelApart)
	}
	for i, head := range l.heads {
		head.draw(c, vg.Point{X: left(i) + l.panel/2, Y: y})
	}
	y -= l.head + between
	style := letters(10.5, grey(0), plot.DefaultTextHandler)
	for _, row := range l.Rows {
		name := paragraph{style, wrap(row.Name, style, namesWidth-between)}
		name.draw(c, vg.Point{X: c.Min.X, Y: y - (panelHeight-name.height())/2})
		for i := range row.Panels {
			l.drawPanel(draw.Canvas{
				Canvas: c.Canvas,
				Min:    vg.Point{X: left(i), Y: y - panelHeight}, Max: vg.Point{X: left(i) + l.panel, Y: y},
			}, row, i)
		}
		y -= panelHeight + rowApart
	}
	c.FillText(centred(9.5, grey(0)), vg.Point{X: (left(0) + c.Max.X) / 2, Y: y}, l.X)
}

// drawPanel fills a canvas with one panel, and writes the labels of X below it.
func (l sheetLayout) drawPanel(c draw.Canvas, row Row, column int) {
	p := row.Panels[column]
	x := func(v float64) vg.Length {
		return c.X((min(max(v, row.From), row.To) - row.From) / (row.To - row.From))
	}
	y := func(v float64) vg.Length {
		return c.Min.Y + (panelHeight-noteHeight)*vg.Length(min(max(v, 0), l.Top)/l.Top)
	}
	fill := func(with color.Color, from, to vg.Length) {
		c.SetColor(with)
		c.Fill(vg.Rectangle{Min: vg.Point{X: from, Y: c.Min.Y}, Max: vg.Point{X: to, Y: y(l.Top)}}.Path())
	}
	fill(grey(247), c.Min.X, c.Max.X)
	if len(p.Steps) > 0 {
		outline := []vg.Point{{X: x(p.Steps[len(p.Steps)-1].To), Y: y(0)}, {X: x(p.Steps[0].From), Y: y(0)}}
		for _, s := range p.Steps {
			outline = append(outline, vg.Point{X: x(s.From), Y: y(s.Y)}, vg.Point{X: x(s.To), Y: y(s.Y)})
		}
		var with color.Color = color.RGBA{125, 138, 150, 255}
		if column == 0 {
			with = tone(0)
		}
		c.FillPolygon(with, outline)
	}
	if from := x(p.Band[0]); p.Band[1] > p.Band[0] { // Last, because a wider step would hide it.
		fill(color.RGBA{248, 190, 180, 255}, from, max(x(p.Band[1]), from+leastBand))
	}
	thin := draw.LineStyle{Color: grey(60), Width: 0.5}
	c.StrokeLine2(thin, c.Min.X, c.Min.Y, c.Max.X, c.Min.Y)
	c.StrokeLine2(draw.LineStyle{Color: grey(0), Width: 0.7}, x(0), c.Min.Y, x(0), y(l.Top))
	for _, tick := range roundTicks(row.To) {
		c.StrokeLine2(thin, x(tick), c.Min.Y, x(tick), c.Min.Y-2)
		c.FillText(tickStyle(), vg.Point{X: x(tick), Y: c.Min.Y - 2}, number(tick))
	}
	thin.Dashes = []vg.Length{1, 2}
	c.StrokeLine2(thin, c.Min.X, y(l.Level), c.Max.X, y(l.Level))
	c.FillText(noteStyle(), vg.Point{X: x(0), Y: c.Max.Y}, p.Note)
}

// roundTicks returns at most four round numbers from 0 on. They keep clear of the end, where the next panel
// is near.
func roundTicks(end float64) (ticks []float64) {
	if end <= 0 {
		return nil
	}
	end *= 0.95
	step := math.Pow(10, math.Floor(math.Log10(end))-1)
	for _, factor := range []float64{5, 10, 20, 50} {
		if end/(step*factor) < 4 {
			step *= factor
			break
		}
	}
	for i := 0.; i*step <= end; i++ {
		ticks = append(ticks, i*step)
	}
	return ticks
}
