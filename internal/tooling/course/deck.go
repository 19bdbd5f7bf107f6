package course

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"paxon/internal/tooling/slide"
	"paxon/teach"
)

// deck collects the slides of one lecture at a time.
type deck struct {
	Course
	known      []teach.Story
	pages      []page
	unnumbered bool
}

// page is a slide. The first one of a part has a bookmark.
type page struct {
	*slide.Page
	bookmark string
}

// print makes the PDF of a lecture, and returns the lecture with its file and its pages.
func (d *deck) print(l teach.Lecture, file string) (teach.Lecture, []byte, error) {
	d.pages, l.PDF = nil, file
	d.title(l)
	l, err := d.lecture(l)
	if err != nil {
		return l, nil, err
	}
	data, err := pdf(l.Title, d.pages)
	return l, data, err
}

// lecture adds the parts, and returns the lecture with the page of each, and the title of its slides.
func (d *deck) lecture(l teach.Lecture) (teach.Lecture, error) {
	l.Parts = slices.Clone(l.Parts)
	for n, part := range l.Parts {
		first := len(d.pages)
		title, err := d.part(part)
		if err != nil {
			return l, err
		}
		d.pages[first].bookmark, l.Parts[n].Page = d.Words.Say(title), first+1
		l.Parts[n].Title = topics()[part.Slides].title
	}
	return l, nil
}

func (d *deck) part(part teach.Part) (title string, _ error) {
	if t, found := topics()[part.Slides]; found {
		t.draw(d)
		return t.title, nil
	}
	n := slices.IndexFunc(d.known, func(s teach.Story) bool { return s.Name == part.Story })
	if n < 0 {
		return "", fmt.Errorf("the part %.40q: expected a story or a topic of slides", part.Story+part.Slides)
	}
	return d.known[n].Title, d.story(d.known[n])
}

// begin adds a slide. Its footer has its number, and an address if there is one.
func (d *deck) begin(title, text, address string) (*slide.Page, slide.Area) {
	p, below := slide.New(d.Words.Say(title), d.Words.Say(text))
	d.pages = append(d.pages, page{Page: p})
	small, number := slide.Style{Size: 11, Colour: slide.Muted}, strconv.Itoa(len(d.pages))
	const baseline = slide.Height - 16
	if !d.unnumbered {
		p.Plain(at(slide.Width-slide.Margin-small.Measure(number), baseline), small, number)
	}
	if address != "" {
		p.Plain(slide.Point{X: slide.Margin, Y: baseline}, small, address).Link = address
	}
	return p, below
}

func (d *deck) title(l teach.Lecture) {
	p, _ := d.begin("", "", d.URL)
	d.pages[0].bookmark = l.Title
	const width = slide.Width - 2*slide.Margin
	p.Paragraph(slide.Area{X: slide.Margin, Y: 170, W: width, H: 80},
		slide.Style{Size: 52, Colour: slide.Accent, Bold: true}, l.Title)
	p.Paragraph(slide.Area{X: slide.Margin, Y: 260, W: width, H: 110}, body(25),
		cmp.Or(l.Summary, "Every run on these slides is one of the real code."))
}

func body(size float64) slide.Style { return slide.Style{Size: size, Colour: slide.Ink} }

// story adds a slide for each sentence, one for the answers of each question, and one for the task.
func (d *deck) story(s teach.Story) error {
	stills, err := d.Stills(s)
	if err != nil {
		return err
	}
	for n, step := range s.Steps {
		title, address := s.Title+" · "+step.Heading, d.Address(s, n+1)
		p, below := d.begin(title, step.Text, address)
		p.Judged(d.choices(p, below, step.Answers), stills[n])
		if len(step.Answers) > 0 && !d.Students {
			p, below = d.begin(s.Title+" · The answer", step.Text, address)
			d.answers(p, below, step.Answers)
		}
	}
	p, below := d.begin(s.Title+" · Now you", s.Task.Text, d.Address(s, len(s.Steps)+1))
	from := stills[s.Task.From]
	from.Beside = nil
	p.Judged(below, from)
	return nil
}

// choices draws the answers as buttons, and returns the rest of the area.
func (d *deck) choices(p *slide.Page, a slide.Area, answers []teach.Answer) slide.Area {
	if len(answers) == 0 {
		return a
	}
	const height, padding = 36, 18
	x, most := a.X, a.W/float64(len(answers))-padding
	for _, answer := range answers {
		text := slide.Words(d.Words.Say(answer.Text))
		width := min(most, text.Width(body(19))+2*padding)
		p.Box(slide.Area{X: x, Y: a.Y - 18, W: width, H: height}, 10, slide.Paper, slide.Accent)
		p.Centre(slide.Point{X: x + width/2, Y: a.Y}, width-padding, body(19), text)
		x += width + padding
	}
	a.Y, a.H = a.Y+height-8, a.H-height+8
	return a
}

func (d *deck) answers(p *slide.Page, a slide.Area, answers []teach.Answer) {
	a.H = min(104, a.H/float64(len(answers)))
	for _, answer := range answers {
		sign, colour, fill := "✗ ", slide.Muted, slide.Paper
		if answer.Right {
			sign, colour, fill = "✓ ", slide.Good, slide.Good.Pale()
		}
		p.Box(slide.Area{X: a.X, Y: a.Y, W: a.W, H: a.H - 12}, 12, fill, slide.Rule)
		line := slide.Area{X: a.X + 20, Y: a.Y + 10, W: a.W - 40, H: a.H * 0.33}
		p.Paragraph(line, slide.Style{Size: 22, Colour: colour, Bold: true}, sign+d.Words.Say(answer.Text))
		line.Y, line.H = line.Y+line.H+2, a.H*0.42
		p.Paragraph(line, body(20), d.Words.Say(answer.Why))
		a.Y += a.H
	}
}
