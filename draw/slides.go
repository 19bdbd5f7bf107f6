package draw

import (
	"cmp"
	"fmt"
	"iter"
	"maps"
	"math"
	"slices"

	"paxon/sim"
)

// MaxSlides is the highest number of steps that Slides draws.
const MaxSlides = 500

// Measures of a slide, in units of the layout.
const (
	slideZoom     = 3.0 // Pixels in a unit, so that letters have 27 pixels.
	slideWidth    = 1920 / slideZoom
	slideHeight   = 1080 / slideZoom
	slideMargin   = 8.0  // At the top and the bottom.
	slideStep     = 18.0 // Between two columns, at least.
	slideLead     = 14.0 // Lines and arrows reach so far beyond the current column.
	titleLines    = 4
	sentenceLines = 3
	sentenceTop   = slideHeight - slideMargin - sentenceLines*leading*sentenceSize
)

// Slides draws a run as SVG documents of 1,920 by 1,080 pixels, one for each step, with the step's sentence.
// A step is a turn of one process, or a fault. No text is smaller than 27 pixels. A slide adds to the one
// before, and the diagram scrolls as a whole when the slide is full. The title wraps to four lines at most.
// Width and Height have no effect.
//
// The errors are those of Pages. Slides also refuses more than MaxSlides steps, and lanes that do not fit.
func Slides(events iter.Seq2[sim.TraceEvent, error], o Options) ([][]byte, error) {
	d, err := newDeck(events, o, MaxSlides)
	if err != nil {
		return nil, err
	}
	slides := make([][]byte, len(d.columns))
	for step := range slides {
		slides[step] = d.slide(step)
	}
	return slides, nil
}

// Slide draws only the last picture of Slides, for a run of any length.
func Slide(events iter.Seq2[sim.TraceEvent, error], o Options) ([]byte, error) {
	d, err := newDeck(events, o, math.MaxInt)
	if err != nil {
		return nil, err
	}
	return d.slide(len(d.columns) - 1), nil
}

// deck is a run laid out as one strip. Each slide shows a window of it.
type deck struct {
	*layout
	whole placed
	title []string
}

func newDeck(events iter.Seq2[sim.TraceEvent, error], o Options, most int) (*deck, error) {
	s, err := read(events, o)
	if err != nil {
		return nil, err
	}
	c, err := choose(s, o, true)
	if err != nil {
		return nil, err
	}
	if len(c.columns) > most {
		instance := "an instance, or "
		if len(o.Instances) == 1 || len(s.instanceNumbers()) == 0 {
			instance = ""
		}
		return nil, fmt.Errorf("%d steps: expected at most %d for slides; select %sa time before %v",
			len(c.columns), most, instance, c.columns[most])
	}
	d := &deck{title: atMost(titleLines, o.Title, titleSize)}
	top := slideMargin + leading*titleSize*float64(len(d.title))
	d.layout, d.whole, err = c.squeeze(sentenceTop - top - slideMargin)
	return d, err
}

// atMost wraps a text to a number of lines of a slide. An ellipsis marks a cut.
func atMost(most int, text string, size float64) []string {
	lines := wrap(text, slideWidth-2*margin, size)
	if len(lines) > most {
		lines = lines[:most]
		lines[most-1] += "…"
	}
	return lines
}

// slideView is the width of the lanes on a slide.
func (c *scene) slideView() float64 { return slideWidth - 2*margin - c.gutter }

// window is the part of the strip that the slide of a step shows.
func (d *deck) window(step int) (strip, placed) {
	s, p := d.strips[0], d.whole
	s.last, s.width = step, d.x[step]+slideLead
	right := d.slideView()
	for i := range step + 1 {
		right = max(right, d.x[i]+max(d.reach(i), textWidth("violation")))
	}
	for _, b := range p.cuts {
		if b.begin <= step {
			right = max(right, b.x+textWidth(b.label))
		}
	}
	s.edge = math.Ceil(right - d.slideView())
	s.first, _ = slices.BinarySearch(d.x, s.edge)
	s.intervals, s.bars = maps.Clone(s.intervals), maps.Clone(s.bars)
	maps.DeleteFunc(s.intervals, func(i *interval, _ int) bool { return !s.shows(i.begin, i.end) })
	maps.DeleteFunc(s.bars, func(b *bar, _ int) bool { return !s.shows(b.begin, b.end) })
	p.rules = keep(p.rules, func(r ruleLabel) bool { return s.shows(r.column, r.column) })
	p.cuts = keep(p.cuts, func(b cutBar) bool { return s.shows(b.begin, b.end) })
	for i, b := range p.cuts {
		if b.x < s.edge { // The label stays at the edge while its bar has room.
			p.cuts[i].x = s.edge
			if p.cuts[i].label = "…" + b.label; s.edge+textWidth(b.label)+labelGap > d.right(s, b.end) {
				p.cuts[i].label = ""
			}
		}
	}
	return s, p
}

func (d *deck) slide(step int) []byte {
	s, p := d.window(step)
	sentence := d.sentence(step)
	c := &drawn{height: slideMargin}
	c.open(cmp.Or(sentence, d.options.Title), d.sheet(), slideWidth, slideHeight, slideZoom)
	c.paragraph("title", titleSize, d.title)
	c.element(`<g transform="translate(%v %v)">`, margin, c.height+4-axisHeight)
	c.rect("now", d.gutter+d.x[step]-s.edge-5, p.top, 10, p.bottom-p.top)
	for _, y := range p.lines {
		c.line("absent", d.gutter+s.width-s.edge, y, d.gutter+d.slideView(), y)
	}
	pen{&c.canvas, d.layout, p, s}.draw()
	c.element(`</g>`)
	c.height = sentenceTop
	c.paragraph("sentence", sentenceSize, atMost(sentenceLines, sentence, sentenceSize))
	c.element(`</svg>`)
	return []byte(c.String())
}
