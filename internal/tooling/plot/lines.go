package plot

import (
	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// addLines draws lines and the spread of their points; the first line is on top.
func (p Picture) addLines(c *plot.Plot, width vg.Length) ([]entry, error) {
	entries := make([]entry, len(p.Lines))
	for i := len(p.Lines) - 1; i >= 0; i-- {
		l := p.Lines[i]
		number := l.Tone - 1
		if l.Tone == 0 {
			number = i
		}
		at := make(plotter.XYs, len(l.Points))
		var spread whiskers
		for j, point := range l.Points {
			at[j] = plotter.XY{X: point.X, Y: point.Y}
			spread.add(point)
		}
		line, points, err := plotter.NewLinePoints(at)
		if err != nil {
			return nil, err
		}
		line.LineStyle = draw.LineStyle{Color: tone(number), Width: 1.6, Dashes: dashes(number, l.Dashed)}
		points.GlyphStyle = draw.GlyphStyle{Color: tone(number), Radius: 3, Shape: marker(number)}
		points.GlyphStyleFunc = sparse(points.GlyphStyle, len(at), width)
		spread.style = draw.LineStyle{Color: tone(number), Width: 1}
		c.Add(line, &spread, points)
		entries[i] = entry{l.Name, []plot.Thumbnailer{line, points}}
	}
	return entries, nil
}

// sparse leaves out markers that would touch each other.
func sparse(style draw.GlyphStyle, points int, width vg.Length) func(int) draw.GlyphStyle {
	const room = 14 // For each.
	every := 1 + int(vg.Length(points*room)/width)
	return func(i int) draw.GlyphStyle {
		if i%every != 0 {
			return draw.GlyphStyle{Color: style.Color, Shape: none{}}
		}
		return style
	}
}

// none is no marker.
type none struct{}

// DrawGlyph draws nothing.
func (none) DrawGlyph(*draw.Canvas, draw.GlyphStyle, vg.Point) {}
