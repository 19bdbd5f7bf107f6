package plot

import (
	"math"
	"slices"
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// barPlan says how groups of bars are placed. Upright bars stand above the names of their groups. Where these
// names or the bars would be too narrow, the bars lie beside the names, and the height follows their number.
type barPlan struct {
	lying  bool
	names  []string // Of the groups, in lines.
	each   vg.Length
	length vg.Length // Of the axis with the groups.
	widest vg.Length // Of the names.
}

const (
	widestBar   = vg.Length(28)
	narrowest   = vg.Length(8) // Of upright bars, so that patterns can be seen.
	lyingBar    = vg.Length(10)
	betweenBars = vg.Length(6) // From group to group of lying bars.
	besideData  = vg.Length(70)
)

func (p Picture) planBars(width vg.Length, style text.Style) barPlan {
	most := 1 // Bars of a group.
	for i := range p.Groups {
		most = max(most, len(p.present(i)))
	}
	place := (width - besideData) / vg.Length(len(p.Groups))
	plan := barPlan{each: min(widestBar, place*0.8/vg.Length(most)), length: width - besideData}
	broad := func(name string) bool { return style.Width(name) > place-4 }
	if plan.each >= narrowest && !slices.ContainsFunc(p.Groups, broad) {
		plan.names = p.Groups
		return plan
	}
	plan.lying, plan.each = true, lyingBar
	plan.length = vg.Length(len(p.Groups)) * (lyingBar*vg.Length(most) + betweenBars)
	for _, name := range p.Groups {
		lines := wrap(name, style, width*2/5)
		plan.names = append(plan.names, strings.Join(lines, "\n"))
		for _, line := range lines {
			plan.widest = max(plan.widest, style.Width(line))
		}
	}
	return plan
}

// present lists the series that have a bar in a group.
func (p Picture) present(group int) []int {
	var all []int
	for i, b := range p.Bars {
		if b.Values[group] != (Value{}) {
			all = append(all, i)
		}
	}
	return all
}

// addBars draws groups of bars; group i is at i, or at -i below the others if bars lie.
func (p Picture) addBars(c *plot.Plot, plan barPlan) []entry {
	all := make([]series, len(p.Bars))
	for i := range p.Bars {
		all[i] = series{number: i, plan: plan, log: p.Y.Log}
	}
	ticks := make(plot.ConstantTicks, len(p.Groups))
	for g, name := range plan.names {
		at := float64(g)
		if plan.lying {
			at = -at
		}
		ticks[g] = plot.Tick{Value: at, Label: name}
		present := p.present(g)
		for place, i := range present {
			offset := plan.each * vg.Length(float64(place)-float64(len(present)-1)/2)
			if plan.lying {
				offset = -offset
			}
			all[i].bars = append(all[i].bars, bar{p.Bars[i].Values[g], at, offset})
		}
	}
	var entries []entry
	for i := range all {
		c.Add(&all[i])
		entries = append(entries, entry{p.Bars[i].Name, []plot.Thumbnailer{&all[i]}})
	}
	groups := &c.X
	if plan.lying {
		groups = &c.Y
	}
	groups.Tick.Marker = ticks
	groups.Tick.LineStyle.Color, groups.Tick.Length = grey(255), 3 // Room alone.
	ends := []float64{ticks[0].Value, ticks[len(ticks)-1].Value}
	groups.Min, groups.Max = slices.Min(ends)-0.5, slices.Max(ends)+0.5
	return entries
}

// series is the bars of one colour and pattern.
type series struct {
	number int
	plan   barPlan
	log    bool
	bars   []bar
}

// bar is at the place of its group, aside by offset.
type bar struct {
	Value
	at     float64
	offset vg.Length
}

// Plot draws the bars and their spread.
func (s *series) Plot(c draw.Canvas, p *plot.Plot) {
	toX, toY := p.Transforms(&c)
	values := p.Y
	if s.plan.lying {
		toX, toY, values = toY, toX, p.X
	}
	base := values.Min // Bars of a logarithmic axis have no other.
	if !s.log {
		base = min(max(0, values.Min), values.Max)
	}
	half := s.plan.each * 0.45
	for _, b := range s.bars {
		at := toX(b.at) + b.offset
		from, to := toY(min(base, b.Y)), toY(max(base, b.Y))
		r := vg.Rectangle{Min: vg.Point{X: at - half, Y: from}, Max: vg.Point{X: at + half, Y: to}}
		if s.plan.lying {
			r = vg.Rectangle{Min: vg.Point{X: from, Y: at - half}, Max: vg.Point{X: to, Y: at + half}}
		}
		fill(c, s.number, r)
		if !spreads(b.Y, b.Low, b.High) {
			continue
		}
		strokes := whisker(at, toY(b.Low), toY(b.High), min(5, half), s.plan.lying)
		c.StrokeLines(draw.LineStyle{Color: grey(255), Width: 3}, strokes...) // To be seen on dark bars.
		c.StrokeLines(draw.LineStyle{Color: grey(0), Width: 1}, strokes...)
	}
}

// DataRange returns the range of the bars and their spread.
func (s *series) DataRange() (xmin, xmax, ymin, ymax float64) {
	xmin, xmax, ymin, ymax = math.Inf(1), math.Inf(-1), math.Inf(1), math.Inf(-1)
	for _, b := range s.bars {
		xmin, xmax = min(xmin, b.at), max(xmax, b.at)
		ymin, ymax = min(ymin, b.Y), max(ymax, b.Y)
		if spreads(b.Y, b.Low, b.High) {
			ymin, ymax = min(ymin, b.Low), max(ymax, b.High)
		}
	}
	if s.plan.lying {
		return ymin, ymax, xmin, xmax
	}
	return xmin, xmax, ymin, ymax
}

// Thumbnail draws a bar for the legend.
func (s *series) Thumbnail(c *draw.Canvas) { fill(*c, s.number, c.Rectangle) }
