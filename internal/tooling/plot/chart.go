package plot

import (
	"math"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/vg"
)

// chart makes the axes and what is between them, and returns the legend.
func (p Picture) chart(width vg.Length, plan barPlan) (*plot.Plot, []entry, error) {
	c := plot.New()
	x, y := p.X, p.Y
	if plan.lying {
		x, y = y, x
	}
	x.style(&c.X, c)
	y.style(&c.Y, c)
	length := width - besideData
	if plan.lying {
		length = width - 3*margin - plan.widest
	}
	c.X.Tick.Marker = x.spaced(length, c.X.Tick.Label)
	grid := plotter.NewGrid()
	grid.Vertical.Color, grid.Horizontal.Color = grey(235), grey(225)
	c.Add(grid)
	values := &c.Y
	var entries []entry
	if len(p.Bars) > 0 {
		entries = p.addBars(c, plan)
		groups := &grid.Vertical
		if plan.lying {
			groups, values = &grid.Horizontal, &c.X
		}
		groups.Color = nil
	} else {
		var err error
		if entries, err = p.addLines(c, width); err != nil {
			return nil, nil, err
		}
		for _, m := range p.Marks {
			c.X.Min, c.X.Max = min(c.X.Min, m.X), max(c.X.Max, m.X)
		}
		p.X.widen(&c.X, false)
	}
	p.Y.widen(values, true)
	return c, entries, nil
}

// style sets the looks of an axis without its label, for which a layout has a place.
func (a Axis) style(to *plot.Axis, c *plot.Plot) {
	tick := letters(9, grey(0), c.TextHandler)
	tick.XAlign, tick.YAlign = to.Tick.Label.XAlign, to.Tick.Label.YAlign
	to.Tick.Label = tick
	to.Tick.Length = 4
	to.Padding = 0
	to.LineStyle.Color, to.Tick.LineStyle.Color = grey(80), grey(80)
	to.Tick.Marker = plot.TickerFunc(a.ticks)
	if a.Log {
		to.Scale = plot.LogScale{}
	}
}

// widen gives the range of the data some room.
func (a Axis) widen(to *plot.Axis, values bool) {
	if math.IsInf(to.Min, 1) { // There is no data.
		to.Min, to.Max = 1, 1
	}
	if a.Log {
		if span := to.Max / to.Min; values && span < 10 {
			// Small differences look small.
			to.Min, to.Max = to.Min/math.Sqrt(10/span), to.Max*math.Sqrt(10/span)
		}
		room := math.Pow(to.Max/to.Min, 0.04)
		if room == 1 {
			room = 2
		}
		to.Min, to.Max = to.Min/room, to.Max*room
		return
	}
	if !a.Free {
		to.Min = min(to.Min, 0)
	}
	room := (to.Max - to.Min) * 0.04
	if room == 0 {
		room = max(1, math.Abs(to.Max))
	}
	to.Max += room
	if a.Free && !values || to.Min < 0 {
		to.Min -= room
	}
}
