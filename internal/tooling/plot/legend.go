package plot

import (
	"gonum.org/v1/plot"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// entry is a name of the legend with what it stands for.
type entry struct {
	name   string
	thumbs []plot.Thumbnailer
}

// legend is entries in rows.
type legend struct {
	rows  []legendRow
	style text.Style
}

type legendRow struct {
	entries []placed
	lines   int // Of the longest name.
}

// placed is an entry whose name is cut into lines, x from the left.
type placed struct {
	entry
	x     vg.Length
	lines []string
}

const (
	thumb  = vg.Length(22) // As wide as a thumbnail.
	gap    = vg.Length(4)  // To its name.
	apart  = vg.Length(14) // To the next.
	legrow = vg.Length(14)
	more   = vg.Length(11) // For each further line of a name.
)

// flow lays entries out as words in lines. A single one is needed only if it has a name.
func flow(entries []entry, style text.Style, width vg.Length) legend {
	l := legend{style: style}
	next := width + 1
	for _, e := range entries {
		if e.name == "" {
			continue
		}
		p := placed{entry: e, lines: wrap(e.name, style, width-thumb-gap)}
		wide := vg.Length(0)
		for _, line := range p.lines {
			wide = max(wide, style.Width(line))
		}
		if next+thumb+gap+wide > width {
			l.rows = append(l.rows, legendRow{})
			next = 0
		}
		p.x = next
		next += thumb + gap + wide + apart
		row := &l.rows[len(l.rows)-1]
		row.entries = append(row.entries, p)
		row.lines = max(row.lines, len(p.lines))
	}
	return l
}

func (r legendRow) height() vg.Length { return legrow + more*vg.Length(r.lines-1) }

func (l legend) height() vg.Length {
	var all vg.Length
	for _, r := range l.rows {
		all += r.height()
	}
	return all
}

// draw puts the legend at the bottom.
func (l legend) draw(c draw.Canvas) {
	top := c.Min.Y + l.height()
	middle := l.style
	middle.YAlign = text.YCenter
	for _, row := range l.rows {
		for _, e := range row.entries {
			x := c.Min.X + e.x
			box := draw.Canvas{
				Canvas: c.Canvas,
				Min:    vg.Point{X: x, Y: top - legrow + 2}, Max: vg.Point{X: x + thumb, Y: top - 2},
			}
			for _, t := range e.thumbs {
				t.Thumbnail(&box)
			}
			for i, line := range e.lines {
				at := vg.Point{X: x + thumb + gap, Y: top - legrow/2 - more*vg.Length(i)}
				c.FillText(middle, at, line)
			}
		}
		top -= row.height()
	}
}
