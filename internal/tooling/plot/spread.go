package plot

import (
	"math"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// spreads says whether a value has a spread to show.
func spreads(y, low, high float64) bool { return (low != 0 || high != 0) && (low != y || high != y) }

// whisker is a stroke with caps from low to high: upright at x, or lying at the height x.
func whisker(x, low, high, ends vg.Length, lying bool) [][]vg.Point {
	all := [][]vg.Point{
		{{X: x, Y: low}, {X: x, Y: high}},
		{{X: x - ends/2, Y: low}, {X: x + ends/2, Y: low}},
		{{X: x - ends/2, Y: high}, {X: x + ends/2, Y: high}},
	}
	if lying {
		for _, stroke := range all {
			for i, p := range stroke {
				stroke[i] = vg.Point{X: p.Y, Y: p.X}
			}
		}
	}
	return all
}

// whiskers show the spread of the points of a line.
type whiskers struct {
	points []Point
	style  draw.LineStyle
}

// add takes a point if it has a spread to show.
func (w *whiskers) add(p Point) {
	if spreads(p.Y, p.Low, p.High) {
		w.points = append(w.points, p)
	}
}

// Plot draws the strokes.
func (w *whiskers) Plot(c draw.Canvas, p *plot.Plot) {
	toX, toY := p.Transforms(&c)
	for _, at := range w.points {
		c.StrokeLines(w.style, whisker(toX(at.X), toY(at.Low), toY(at.High), 5, false)...)
	}
}

// DataRange returns the range of the strokes.
func (w *whiskers) DataRange() (xmin, xmax, ymin, ymax float64) {
	xmin, xmax, ymin, ymax = math.Inf(1), math.Inf(-1), math.Inf(1), math.Inf(-1)
	for _, p := range w.points {
		xmin, xmax = min(xmin, p.X), max(xmax, p.X)
		ymin, ymax = min(ymin, p.Low), max(ymax, p.High)
	}
	return xmin, xmax, ymin, ymax
}
