package draw

import (
	"cmp"
	"fmt"
	"iter"
	"path/filepath"
	"strconv"
	"strings"

	"paxon/sim"
	"paxon/sim/tell"
)

const (
	margin     = 18.0
	nameRoom   = 40.0 // For the name of a lane.
	roleLeft   = 26.0 // Its role begins there.
	stripGap   = 16.0
	axisHeight = 16.0
	cutHeight  = 13.0
	legendRoom = 80.0
	leastWidth = 400.0   // Of a page, so that its legend takes few rows.
	pageZoom   = 4.0 / 3 // Pixels in a unit, so that letters have 12 pixels.
)

// Pages draws the events of a trace, in their order, and gives the diagram as SVG documents, one
// for each page. It returns an error of the events, or if the options do not fit the trace or
// leave nothing to draw.
func Pages(events iter.Seq2[sim.TraceEvent, error], o Options) ([][]byte, error) {
	s, err := read(events, o)
	if err != nil {
		return nil, err
	}
	c, err := choose(s, o, false)
	if err != nil {
		return nil, err
	}
	return arrange(c).pages(), nil
}

// PageNames names the files of a diagram. A single page has the name given. Several have numbers, with
// leading zeros so that all names are of one length.
func PageNames(name string, pages int) []string {
	if pages == 1 {
		return []string{name}
	}
	extension := filepath.Ext(name)
	digits := len(strconv.Itoa(pages))
	names := make([]string, pages)
	for i := range names {
		names[i] = fmt.Sprintf("%s-%0*d%s", strings.TrimSuffix(name, extension), digits, i+1, extension)
	}
	return names
}

// pages lays the strips on pages.
func (l *layout) pages() [][]byte {
	var places []placed
	for i := range l.strips {
		places = append(places, l.place(i, lanePad, laneBelow))
	}
	head := l.heading()
	var split [][]placed
	var used float64
	for _, p := range places {
		room := l.options.Height/pageZoom - 2*margin - head.height - legendRoom
		full := l.options.Height > 0 && used+p.height > room
		if len(split) == 0 || full {
			split = append(split, nil)
			used = 0
		}
		split[len(split)-1] = append(split[len(split)-1], p)
		used += p.height + stripGap
	}
	pages := make([][]byte, len(split))
	for i, strips := range split {
		pages[i] = l.page(head, strips, i+1, len(split))
	}
	return pages
}

// heading stands above every page.
type heading struct {
	title, violations []string // Their lines.
	width, height     float64  // The width is the most that a line may take.
}

func (l *layout) heading() heading {
	h := heading{width: cmp.Or(l.options.Width, DefaultOptions().Width)/pageZoom - 2*margin}
	h.title = wrap(l.options.Title, h.width, titleSize)
	for _, r := range l.rules {
		if r.violated {
			text := l.options.Words.Say("violates " + tell.Pretty(r.text))
			h.violations = append(h.violations, wrap(text, h.width, sentenceSize)...)
		}
	}
	h.height = leading * (titleSize*float64(len(h.title)) + fontSize +
		sentenceSize*float64(len(h.violations)))
	return h
}

// page writes one page.
func (l *layout) page(head heading, strips []placed, number, of int) []byte {
	first, last := l.strips[strips[0].index].first, l.strips[strips[len(strips)-1].index].last
	subtitle := fmt.Sprintf("%s to %s ms, not to scale", l.stamps[first].text, l.stamps[last].text)
	if of > 1 {
		subtitle = fmt.Sprintf("page %d of %d · %s", number, of, subtitle)
	}
	d := &drawn{height: margin, width: min(leastWidth, head.width)}
	d.paragraph("title", titleSize, head.title)
	d.paragraph("subtitle", fontSize, []string{subtitle})
	d.paragraph("text-violation headline", sentenceSize, head.violations)
	for _, p := range strips {
		d.element(`<g transform="translate(%v %v)">`, margin, d.height+stripGap/2)
		pen{&d.canvas, l, p, l.strips[p.index]}.draw()
		d.element(`</g>`)
		d.height += p.height + stripGap
		d.width = max(d.width, l.gutter+l.strips[p.index].width)
	}
	legend := l.legend(d.String(), d.width)
	var c canvas
	width, height := max(d.width, legend.width)+2*margin, d.height+legend.height+margin
	c.open(l.options.Title, l.sheet(), width, height, pageZoom)
	c.WriteString(d.String())
	c.element(`<g transform="translate(%v %v)">`, margin, d.height)
	c.WriteString(legend.String())
	c.element(`</g>`)
	c.element(`</svg>`)
	return []byte(c.String())
}

// drawn is a part of a page and how large it is.
type drawn struct {
	canvas
	width, height float64
}

// paragraph adds lines of text at the left margin. Size is that of the class.
func (d *drawn) paragraph(class string, size float64, lines []string) {
	for _, line := range lines {
		d.text(class, "start", margin, d.height+size, line)
		d.width, d.height = max(d.width, textWidth(line)*size/fontSize), d.height+leading*size
	}
}
