package draw

import (
	"fmt"
	"slices"
	"strings"

	"paxon/sim/tell"
)

const (
	barRow    = 6.0
	lanePad   = 9.0
	laneBelow = 15.0 // Below the line, before labels: room for marks.
	ruleRow   = 12.0
)

// placed is a strip with the heights of its parts, from its top.
type placed struct {
	index  int
	cuts   []cutBar
	rules  []ruleLabel
	lines  []float64 // Of the lanes.
	top    float64   // Of the first lane.
	bottom float64   // Of the last lane.
	height float64
}

// cutBar is links that are broken at the same time.
type cutBar struct {
	begin, end int
	links      []string
	row        int
	x          float64 // Of its label, which may begin left of the bar where that begins late.
	label      string
}

// ruleLabel is the word on a rule, and where it stands.
type ruleLabel struct {
	class, text, title string
	column             int
	x                  float64
	row                int // Upwards.
}

// ruleLabels places the words on the rules in a strip. Those that would overlap are in different rows.
func (l *layout) ruleLabels(s strip) []ruleLabel {
	var labels []ruleLabel
	var ends []float64
	for _, r := range l.rules {
		column := l.column(r.at)
		if !s.shows(column, column) {
			continue
		}
		b := ruleLabel{class: "heal", text: "heal", title: "heal: all faults end", column: column}
		if r.violated {
			b.class, b.text, b.title = "violation", "violation", tell.Pretty(r.text)
		}
		width := textWidth(b.text) + 2
		if b.x = l.x[column] + 3; b.x+width > s.width {
			b.x = max(l.x[column]-1-width, 1) // Left of the rule.
		}
		b.row = slices.IndexFunc(ends, func(end float64) bool { return end <= b.x })
		if b.row < 0 {
			b.row = len(ends)
			ends = append(ends, 0)
		}
		ends[b.row] = b.x + width + 2
		labels = append(labels, b)
	}
	return labels
}

// operationRow is the height of a row of operations.
func (l *layout) operationRow() float64 {
	if l.options.Compact {
		return 7
	}
	return 17
}

// place measures a strip, with some space above and below each lane.
func (l *layout) place(index int, above, below float64) placed {
	s := l.strips[index]
	p := placed{index: index, cuts: l.cutBars(s), rules: l.ruleLabels(s)}
	y := axisHeight
	cutRows := 0
	for _, b := range p.cuts {
		cutRows = max(cutRows, b.row+1)
	}
	y += cutHeight * float64(cutRows)
	ruleRows := 0
	for _, r := range p.rules {
		ruleRows = max(ruleRows, r.row+1)
	}
	y += ruleRow * float64(ruleRows)
	p.top = y
	for i, r := range s.rows {
		y += above + l.operationRow()*float64(r.operations[0]+r.operations[1])
		y += lineHeight*float64(r.above) + 8
		p.lines = append(p.lines, y)
		y += 6 + barRow*float64(r.bars)
		if r.below > 0 {
			y += 2 + lineHeight*float64(r.below)
		}
		if i < len(s.rows)-1 {
			y += below
		}
	}
	p.bottom = y + 4
	p.height = p.bottom
	return p
}

// cutBars finds which links are cut in a strip, those that are at the same time as one.
func (l *layout) cutBars(s strip) []cutBar {
	var bars []cutBar
	for _, c := range s.content.cuts {
		begin, end := l.column(c.begin), l.column(c.end)
		if !s.shows(begin, end) {
			continue
		}
		link := fmt.Sprintf("%v→%v", c.from, c.to)
		same := slices.IndexFunc(bars, func(b cutBar) bool { return b.begin == begin && b.end == end })
		if same >= 0 {
			bars[same].links = append(bars[same].links, link)
		} else {
			bars = append(bars, cutBar{begin: begin, end: end, links: []string{link}})
		}
	}
	var ends []float64
	for i := range bars {
		b := &bars[i]
		b.label = tell.Shorten(strings.Join(b.links, " ")+" cut", max(int(s.width/glyphWidth)-2, 1))
		if l.slides {
			b.label = tell.Shorten(b.label, maxLabel)
		}
		left, width := l.left(s, b.begin), textWidth(b.label)+labelGap
		b.x = max(0, min(left, s.width-width))
		b.row = slices.IndexFunc(ends, func(end float64) bool { return end <= b.x })
		if b.row < 0 {
			b.row = len(ends)
			ends = append(ends, 0)
		}
		ends[b.row] = max(b.x+width, l.right(s, b.end)+4)
	}
	return bars
}

// left is where something that begins in a column begins in a strip.
func (l *layout) left(s strip, column int) float64 {
	if column < s.first {
		return s.edge
	}
	return l.x[column]
}

// right is where something that ends in a column ends in a strip.
func (l *layout) right(s strip, column int) float64 {
	if column > s.last {
		return s.width
	}
	return l.x[column]
}

// pen draws one strip.
type pen struct {
	*canvas
	*layout
	placed
	strip strip
}

// draw draws the strip, from the background to the labels.
func (d pen) draw() {
	d.names()
	d.element(`<g transform="translate(%v 0)">`, d.gutter-d.strip.edge)
	if !d.slides {
		d.axis()
	}
	d.cutLinks()
	d.phasesOfLanes()
	d.lifelines()
	d.allRules()
	d.allMessages()
	d.blocksToDisks()
	d.allBars()
	d.allMarks()
	d.allIntervals()
	d.allLabels()
	d.element(`</g>`)
}

func (d pen) names() {
	for i, lane := range d.lanes {
		class := "lane"
		if lane.disk != 0 {
			class = "subtitle"
		}
		d.text(class, "start", 0, d.lines[i]+4, lane.name())
		if role := d.roles[lane.process]; role == liarRole {
			d.text("text-lie", "start", roleLeft, d.lines[i]+3, role)
		} else if role != "" {
			d.text("subtitle", "start", roleLeft, d.lines[i]+3, role)
		}
	}
}

// titled writes a group with a title in the chosen words.
func (d pen) titled(title string, draw func()) { d.canvas.titled(d.options.Words.Say(title), draw) }

// ahead says whether a column comes after the step of a slide. A slide does not give its outcome away.
func (d pen) ahead(column int) bool { return d.slides && column > d.strip.last }

func (d pen) cutLinks() {
	for _, b := range d.cuts {
		y := axisHeight + cutHeight*float64(b.row)
		left, right := d.left(d.strip, b.begin), d.right(d.strip, b.end)
		d.titled(strings.Join(b.links, " ")+" cut", func() {
			d.rect("cut", left, y+1, max(right-left, 2), cutHeight-3)
			d.text("text-nack", "start", b.x+2, y+9, b.label)
		})
	}
}

// phasesOfLanes draws when processes are down, when they lead and when they lie.
func (d pen) phasesOfLanes() {
	for _, p := range d.strip.content.phases {
		begin, end := d.column(p.begin), d.column(p.end)
		if !d.strip.shows(begin, end) {
			continue
		}
		class, half, title := "down", 6.0, p.process.String()+" is down"
		if p.begin < 0 {
			title = p.process.String() + " has not started"
		}
		if p.kind == isLeader {
			class, half, title = "leads", 5.0, p.process.String()+" trusts itself as leader"
		}
		if p.kind == isLiar {
			class, half, title = "lies", 7.0, p.process.String()+" is a liar"
		}
		if p.kind == isPaused {
			class, half, title = "paused", 8.0, p.process.String()+" is paused"
		}
		left, right := d.left(d.strip, begin), d.right(d.strip, end)
		y := d.lines[d.laneOf(p.process)]
		d.titled(title, func() { d.rect(class, left, y-half, right-left, 2*half) })
	}
}

// lifelines draws the line of each lane, but where the process is down.
func (d pen) lifelines() {
	for i, lane := range d.lanes {
		y := d.lines[i]
		if lane.disk != 0 {
			d.line("diskline", d.strip.edge, y, d.strip.width, y)
			continue
		}
		x := d.strip.edge
		for _, p := range d.strip.content.phases {
			begin, end := d.column(p.begin), d.column(p.end)
			if p.kind != isDown || p.process != lane.process || !d.strip.shows(begin, end) {
				continue
			}
			if left := d.left(d.strip, begin); left > x {
				d.line("life", x, y, left, y)
			}
			x = d.right(d.strip, end)
		}
		if x < d.strip.width {
			d.line("life", x, y, d.strip.width, y)
		}
	}
}

// allRules draws the lines first, so that none goes through the word on another.
func (d pen) allRules() {
	for _, r := range d.rules {
		d.titled(r.title, func() {
			d.line(r.class, d.x[r.column], d.top-ruleRow*float64(r.row+1), d.x[r.column], d.bottom)
		})
	}
	for _, r := range d.rules {
		d.titled(r.title, func() {
			d.boxed("text-"+r.class, "start", r.x, d.top-3-ruleRow*float64(r.row), r.text)
		})
	}
}
