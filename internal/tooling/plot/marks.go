package plot

import (
	"cmp"
	"slices"

	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// flag is the name of a mark, above the chart in one of several rows. Row 0 is the lowest.
type flag struct {
	Mark
	left, right vg.Length
	row         int
}

const flagRow = vg.Length(12)

// flags finds places for the names of marks, between the left end of the data and the right end of the
// picture. A name begins at its line, or ends there if it would not fit.
func flags(marks []Mark, x func(float64) vg.Length, right vg.Length, style text.Style) []flag {
	const space = 4
	marks = slices.Clone(marks)
	slices.SortStableFunc(marks, func(a, b Mark) int { return cmp.Compare(b.X, a.X) })
	var all []flag
	for _, m := range marks {
		at, wide := x(m.X), style.Width(m.Name)+2*space
		f := flag{Mark: m, left: at, right: at + wide}
		if f.right > right+space {
			f.left, f.right = at-wide, at
		}
		for _, other := range all {
			if f.left < other.right && other.left < f.right {
				f.row = max(f.row, other.row+1)
			}
		}
		f.left += space // Of the letters.
		all = append(all, f)
	}
	return all
}

// flagsHeight is that of their rows.
func flagsHeight(all []flag) vg.Length {
	rows := 0
	for _, f := range all {
		rows = max(rows, f.row+1)
	}
	return flagRow * vg.Length(rows)
}

// drawFlags draws the lines of marks through the data, and their names above it.
func drawFlags(all []flag, x func(float64) vg.Length, data draw.Canvas, style text.Style) {
	for _, f := range all {
		top := data.Max.Y + flagRow*vg.Length(f.row+1)
		data.StrokeLines(dotted(), []vg.Point{{X: x(f.X), Y: data.Min.Y}, {X: x(f.X), Y: top}})
	}
	style.YAlign = text.YCenter
	for _, f := range all { // A name hides the lines of those above it.
		low := data.Max.Y + flagRow*vg.Length(f.row)
		data.SetColor(grey(255))
		data.Fill(vg.Rectangle{
			Min: vg.Point{X: f.left - 1, Y: low + 1},
			Max: vg.Point{X: f.left + style.Width(f.Name) + 1, Y: low + flagRow},
		}.Path())
		data.FillText(style, vg.Point{X: f.left, Y: low + flagRow/2}, f.Name)
	}
}

// dotted is the line of marks.
func dotted() draw.LineStyle {
	return draw.LineStyle{Color: grey(60), Width: 1.2, Dashes: []vg.Length{1.5, 2.5}}
}
