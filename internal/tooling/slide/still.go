package slide

import "paxon/internal/tooling/scene"

// New begins a slide with a small title and one thought. It returns the area below them.
func New(title, text string) (*Page, Area) {
	const top, bottom = 160, 36
	p := &Page{Width: Width, Height: Height}
	p.Paragraph(Area{Margin, 26, Width - 2*Margin, 22}, Style{14, Accent, true}, title)
	p.Paragraph(Area{Margin, 52, Width - 2*Margin, top - 58}, Style{25, Ink, false}, text)
	return p, Area{Margin, top, Width - 2*Margin, Height - top - bottom}
}

// Of makes the slide of a still.
func Of(s scene.Still) *Page {
	p, below := New(s.Title, s.Text)
	if s.Verdict != "" { // It may reach into the margin, because this slide has no footer.
		below.H += verdictHeight / 2
	}
	p.Judged(below, s)
	return p
}

const verdictHeight = 46

// Judged is Still with the verdict below the run, if there is one. It keeps the cause in sight.
func (p *Page) Judged(below Area, s scene.Still) {
	const mostColumns = 24 // With more, only the verdict can tell of the cause.
	s = cropped(s)
	if s.Verdict != "" {
		below.H -= verdictHeight
		foot := Area{below.X, below.Y + below.H + 4, below.W, verdictHeight}
		p.Paragraph(foot, Style{17, Bad, false}, s.Verdict)
		if s.Now-s.Cause < mostColumns {
			s.From = min(s.From, max(0, s.Cause-1))
		}
	}
	p.runs(below, s)
}

// Picture draws a still without its text, as high as its lanes need.
func Picture(s scene.Still) *Page {
	height := float64(max(1, len(s.Beside))) * (40 + min(330, 72*float64(len(s.Scene.Nodes))))
	p := &Page{Width: Width, Height: height}
	p.Still(Area{8, 4, Width - 16, height - 8}, s)
	return p
}

// Still draws the runs of a still into an area.
func (p *Page) Still(a Area, s scene.Still) { p.runs(a, cropped(s)) }

// So many columns fit beside a grid, and without one. More make the labels tiny.
const besideGrid, alone = 6, 9

// cropped lets a still with too many columns begin at a later call.
func cropped(s scene.Still) scene.Still {
	for _, t := range s.Turns {
		if t.Kind == "call" && s.Now-s.From > alone {
			s.From = max(s.From, t.Column)
		}
	}
	return s
}

// runs is Still, with all columns from Still.From on.
func (p *Page) runs(a Area, s scene.Still) {
	const gridWidth, gap = 236, 20
	switch {
	case len(s.Beside) > 0:
		p.beside(a, s.Beside)
	case s.Grid != nil && len(s.Grid.Rows) > 0 && s.Now-s.From <= besideGrid:
		p.Grid(Area{a.X + a.W - gridWidth, a.Y, gridWidth, a.H}, *s.Grid, 14)
		a.W -= gridWidth + gap
		fallthrough
	default:
		p.run(a, s)
	}
}

// beside draws runs above each other, with columns of one width.
func (p *Page) beside(a Area, runs []scene.Still) {
	const title = 116
	columns := 1
	for _, s := range runs {
		columns = max(columns, s.Now-firstCall(s))
	}
	a.H /= float64(len(runs))
	for _, s := range runs {
		p.Paragraph(Area{a.X, a.Y + a.H/3, title - 8, a.H / 2}, Style{17, Accent, true}, s.Title)
		p.delays(Area{a.X + title, a.Y, a.W - title, a.H - 10}, s, columns)
		a.Y += a.H
	}
}

// Grid draws a table of rounds or instances with letters of a size: as many of its last rows as fit.
func (p *Page) Grid(a Area, g scene.Grid, size float64) {
	small, height := Style{0.9 * size, Muted, false}, 2.1*size
	p.Write(Point{a.X, a.Y + size}, Words(g.Title).fitted(Style{size, Ink, true}, a.W), Words(g.Title))
	width := a.W / float64(len(g.Head))
	cell := func(n int, y float64) Point { return Point{a.X + (float64(n)+0.5)*width, y + height/2} }
	y := a.Y + 1.5*size
	for n, head := range g.Head {
		p.Centre(cell(n, y), width-2, small, Label(head, nil, ""))
	}
	y += height
	for _, row := range g.Rows[max(0, len(g.Rows)-int((a.Y+a.H-y)/(1.7*height))):] {
		p.Line(Rule, 0.8, Point{a.X, y}, Point{a.X + a.W, y})
		p.Centre(cell(0, y), width-2, Style{size, Ink, true}, Label(row.Name, nil, ""))
		for n, c := range row.Cells {
			at := cell(n+1, y)
			if c.Marked {
				p.Box(Area{at.X - width/2 + 1, y + 2, width - 2, height - 4}, 5, Lit, None)
			}
			p.cell(at, width-4, size, c)
		}
		if y += height; row.Note != nil {
			note := Label(row.Note.Text, row.Note.Values, row.Note.After)
			p.Write(Point{a.X + 4, y + 0.7*size}, note.fitted(small, a.W-4), note)
			y += 0.7 * height
		}
	}
}

func (p *Page) cell(at Point, width, size float64, c scene.Cell) {
	small := Style{0.8 * size, Muted, false}
	if len(c.Values) > 2 { // The gap between two cells must be wider than that between two values.
		width -= 0.6 * size
	}
	switch {
	case c.State == "promised" && c.Text != "":
		p.Centre(at, width, small, Label(c.Text, c.Values, ""))
	case c.State == "promised" && len(c.Values) > 0:
		p.Centre(at, width, small, Label("had", c.Values, ""))
	case c.State == "promised":
		p.Centre(at, width, small, Label("promise", nil, ""))
	case c.State == "proposed":
		p.Centre(at, width, small, Label(c.Text, c.Values, "?"))
	case c.State == "":
		p.Centre(at, width, small, Label("·", nil, ""))
	default:
		p.Centre(at, width, Style{1.15 * size, Ink, false}, Label(c.Text, c.Values, ""))
	}
}
