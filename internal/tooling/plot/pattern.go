package plot

import (
	"image/color"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// pattern is the strokes of a bar, which tell it from others in grey too.
type pattern struct{ rising, falling, level, upright bool }

// fill draws a bar with the colour and the pattern of series i. The first series has no pattern.
func fill(c draw.Canvas, i int, r vg.Rectangle) {
	all := [tones]pattern{
		{},
		{rising: true},
		{rising: true, falling: true},
		{level: true},
		{falling: true},
		{},
		{level: true, upright: true},
		{upright: true},
	}
	shape := shape(i)
	of := tone(i)
	ground := of
	switch shape {
	case 0:
	case 5:
		ground = lighter(of, 0.55)
	default:
		ground = lighter(of, 0.85)
	}
	c.SetColor(ground)
	c.Fill(r.Path())
	c.StrokeLines(draw.LineStyle{Color: of, Width: 1}, all[shape].strokes(r)...)
	x, y, right, top := r.Min.X, r.Min.Y, r.Max.X, r.Max.Y
	c.StrokeLines(draw.LineStyle{Color: of, Width: 0.8},
		[]vg.Point{{X: x, Y: y}, {X: right, Y: y}, {X: right, Y: top}, {X: x, Y: top}, {X: x, Y: y}})
}

// strokes are those within a rectangle.
func (p pattern) strokes(r vg.Rectangle) [][]vg.Point {
	const step = vg.Length(4)
	var all [][]vg.Point
	if p.level {
		for y := r.Min.Y + step/2; y < r.Max.Y; y += step {
			all = append(all, []vg.Point{{X: r.Min.X, Y: y}, {X: r.Max.X, Y: y}})
		}
	}
	if p.upright {
		for x := r.Min.X + step/2; x < r.Max.X; x += step {
			all = append(all, []vg.Point{{X: x, Y: r.Min.Y}, {X: x, Y: r.Max.Y}})
		}
	}
	const slanted = step * 1.4 // As far apart as the others.
	for above := r.Min.Y - r.Max.X + slanted/2; above < r.Max.Y-r.Min.X; above += slanted {
		// Points of this stroke are at y = x + above.
		left, right := max(r.Min.X, r.Min.Y-above), min(r.Max.X, r.Max.Y-above)
		if p.rising {
			all = append(all, []vg.Point{{X: left, Y: left + above}, {X: right, Y: right + above}})
		}
		if p.falling {
			mirror := r.Min.X + r.Max.X
			all = append(all, []vg.Point{
				{X: mirror - left, Y: left + above}, {X: mirror - right, Y: right + above},
			})
		}
	}
	return all
}

// lighter mixes a colour with a share of white.
func lighter(c color.RGBA, white float64) color.RGBA {
	mix := func(v uint8) uint8 { return uint8(float64(v)*(1-white) + 255*white) }
	return color.RGBA{mix(c.R), mix(c.G), mix(c.B), 255}
}
