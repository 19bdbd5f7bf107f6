package slide

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"paxon/internal/tooling/scene"
)

// lanes draws a run: a lane for each node, which ends in a card with its present state.
type lanes struct {
	Area   // Without the cards.
	page   *Page
	still  scene.Still
	now    scene.Scene
	first  int     // The first column in sight.
	pitch  float64 // Of the columns.
	letter float64 // The size of labels.
	taken  []Area  // By labels.
	losses []Area  // The crosses of lost messages.
}

// Lengths of the lanes.
const (
	nameWidth   = 34
	widestPitch = 104
	usualPitch  = 74
	quorumWidth = 24
	crashOffset = 22 // A crash follows all else in its column.
)

// run draws the lanes, cards and quorums of a still.
func (p *Page) run(a Area, s scene.Still) {
	l := lanes{page: p, still: s, Area: a, now: s.Scene}
	quorums := l.now.Quorums[max(0, len(l.now.Quorums)-2):]
	l.H -= 24 // For their names.
	l.letter = min(14, max(8, l.lane()/3.4))
	cards := l.cardWidth()
	l.W -= cards + 2*quorumWidth
	l.first = max(0, min(s.From, s.Now+1-int((l.W-nameWidth)/usualPitch)))
	l.pitch = min(widestPitch, (l.W-nameWidth-12)/(float64(s.Now-l.first)+0.8))
	l.letter = min(l.letter, max(8, l.pitch/5))
	l.drawLanes()
	l.drawFlights()
	l.drawMarks()
	l.drawLabels()
	l.drawCards(cards, quorums)
	l.drawQuorums(l.X+l.W+cards, quorums)
}

// firstCall is the column in which a run gets its first value.
func firstCall(s scene.Still) int {
	if n := slices.IndexFunc(s.Turns, func(t scene.Turn) bool { return t.Kind == "call" }); n >= 0 {
		return s.Turns[n].Column
	}
	return 0
}

// delays draws only the messages of a still, from its first call on. It counts and names their delays.
func (p *Page) delays(a Area, s scene.Still, columns int) {
	const head = 32
	l := lanes{page: p, still: s, Area: Area{a.X, a.Y + head, a.W, a.H - head}, now: s.Scene}
	l.first = firstCall(s)
	l.letter = min(13, 0.72*l.lane())
	l.pitch = min(1.3*widestPitch, (l.W-nameWidth-12)/(float64(columns)+0.7))
	for _, d := range s.Delays {
		if d.Column > l.first {
			x := l.at(float64(d.Column)-0.5, "").X
			p.Box(Area{x - l.pitch/2 + 1, a.Y, l.pitch - 2, a.H}, 6, Panel.Pale(), Panel)
			p.Centre(Point{x, a.Y + 10}, l.pitch-6, Style{13, Accent, true}, Words(strconv.Itoa(d.Number)))
			p.Centre(Point{x, a.Y + 24}, l.pitch-6, Style{13, Ink, false}, Label(d.Text, nil, ""))
		}
	}
	l.drawLanes()
	l.drawFlights()
	l.drawMarks()
}

func (l *lanes) lane() float64 { return min(104, l.H/float64(len(l.now.Nodes))) }

func (l *lanes) at(column float64, node string) Point {
	n := slices.IndexFunc(l.now.Nodes, func(a scene.Actor) bool { return a.Name == node })
	return Point{l.X + nameWidth + 12 + (column-float64(l.first))*l.pitch, l.Y + (float64(n)+0.5)*l.lane()}
}

func (l *lanes) drawLanes() {
	for _, a := range l.now.Nodes {
		from, down := l.at(float64(l.first), a.Name), a.Down
		from.X -= 12
		l.page.Centre(Point{l.X + nameWidth/2 - 4, from.Y}, nameWidth, Style{l.letter + 1, Muted, true},
			Label(a.Name, nil, ""))
		to := Point{l.X + l.W, from.Y}
		for _, m := range slices.Backward(l.still.Turns) {
			if m.Node == a.Name && m.Column >= l.first && (m.Kind == "crash" || m.Kind == "start") {
				at := l.at(float64(m.Column), a.Name)
				l.page.Line(Rule, 1.2, at, to).Dashed = down
				to, down = at, !down
			}
		}
		l.page.Line(Rule, 1.2, from, to).Dashed = down
	}
}

func between(a, b Point, part float64) Point {
	return Point{a.X + part*(b.X-a.X), a.Y + part*(b.Y-a.Y)}
}

func (l *lanes) drawFlights() {
	for _, f := range l.still.Flights {
		end, part := float64(f.End), 1.0
		switch f.Fate {
		case "lost":
			part = 0.6
		case "flying":
			end = float64(l.still.Now + 1)
			part = 1 - 0.4/(end-float64(f.Begin))
		}
		hidden := max(0, float64(l.first-f.Begin)/(end-float64(f.Begin)))
		if hidden >= part {
			continue
		}
		from, to := l.at(float64(f.Begin), f.From), l.at(end, f.To)
		from, to = between(from, to, hidden), between(from, to, part)
		colour, thickness := Muted, 1.0
		if len(f.Values) > 0 {
			colour = ColourOf(f.Values[0])
		}
		if end > float64(l.still.From) && len(l.now.Nodes) <= 5 {
			thickness = 1.9
		}
		if f.Kind == "nack" || f.Kind == "lie" {
			colour = Bad
		}
		if f.Fate == "lost" {
			l.page.Line(colour, thickness, from, to)
			l.page.Cross(to, 5)
			l.losses = append(l.losses, Area{to.X - 3, to.Y - 3, 6, 6})
		} else {
			l.page.Arrow(colour, thickness, from, to).Dashed = f.Fate == "flying"
		}
		if f.Begin >= l.first {
			l.page.Dot(from, 3.2, Ink)
		}
	}
}

func (l *lanes) drawMarks() {
	for n, m := range l.still.Turns {
		if m.Column < l.first {
			continue
		}
		switch at := l.at(float64(m.Column), m.Node); m.Kind {
		case "crash":
			l.page.Cross(Point{at.X + crashOffset, at.Y}, 8)
		case "start":
			l.page.Dot(at, 6, Good)
		case "time-out":
			if l.page.Dot(at, 6, Bad); m.Column == l.still.Now { // Later, messages need the room.
				l.label(at, false, Label("time-out", nil, ""))
			}
		case "decision":
			l.drawDecisions(at, n)
		}
	}
}

// drawDecisions draws all values that a node decides in the column of the n-th turn, unless that is done.
func (l *lanes) drawDecisions(at Point, n int) {
	turn := l.still.Turns[n]
	alike := func(t scene.Turn) bool {
		return t.Kind == turn.Kind && t.Node == turn.Node && t.Column == turn.Column
	}
	if slices.ContainsFunc(l.still.Turns[:n], alike) {
		return
	}
	var values []string
	for _, t := range l.still.Turns[n:] {
		if alike(t) {
			values = append(values, t.Value)
		}
	}
	tokens := Label("", values, "")
	s := tokens.fitted(Style{Size: 1.1 * l.letter}, 0.96*l.pitch)
	at.X = max(at.X, l.X+nameWidth+tokens.Width(s)/2)
	l.page.Centre(at, l.pitch, s, tokens)
	l.taken = append(l.taken, Area{at.X - tokens.Width(s)/2, at.Y - s.Size/2, tokens.Width(s), s.Size})
}

// drawLabels names each message where it leaves, on the side away from its arrow. Later ones come first.
func (l *lanes) drawLabels() {
	done := map[string]bool{}
	for _, f := range slices.Backward(l.still.Flights) {
		key := fmt.Sprint(f.Begin, f.From, f.Text, f.Values)
		if f.Begin < l.first || done[key] || f.Text == "" {
			continue
		}
		done[key] = true
		if f.Kind == "lie" {
			f.After += " (a lie)"
		}
		at := l.at(float64(f.Begin), f.From)
		l.label(at, l.at(0, f.To).Y > at.Y, Label(f.Text, f.Values, f.After))
	}
}

// label writes a phrase above or below a lane. It covers a loss only if it must, and no other label.
func (l *lanes) label(at Point, above bool, f Phrase) {
	s := f.fitted(Style{l.letter, Ink, false}, l.W/2)
	width := f.Width(s) + 4
	x := min(max(at.X-width/2, l.X+nameWidth-8), l.X+l.W-width-2)
	for try, up := range []bool{above, !above, above, !above} {
		a := Area{x, at.Y + 0.6*l.letter, width, 1.25 * s.Size}
		if up {
			a.Y = at.Y - 0.6*l.letter - a.H
		}
		if !slices.ContainsFunc(l.taken, a.meets) && (try > 1 || !slices.ContainsFunc(l.losses, a.meets)) {
			l.taken = append(l.taken, a)
			l.page.Box(a, 3, Paper, None)
			l.page.Write(Point{a.X + 2, a.Y + 0.98*s.Size}, s, f)
			return
		}
	}
}

func (a Area) meets(b Area) bool {
	return a.X < b.X+b.W && b.X < a.X+a.W && a.Y < b.Y+b.H && b.Y < a.Y+a.H
}

// rows are the lines of a node's card. A low lane has them in one.
func (l *lanes) rows(a scene.Actor) (rows []Phrase) {
	title := []string{a.Name + " " + a.Role + " " + a.Note}
	for _, state := range []struct {
		is   bool
		word string
	}{{a.Leads, "leads"}, {a.Liar, "lies"}, {a.Down, "down"}} {
		if state.is {
			title = append(title, state.word)
		}
	}
	rows = []Phrase{Label(strings.Join(title, " · "), nil, "")}
	for n := range rows[0] {
		rows[0][n].strong = true
	}
	for _, f := range a.Facts {
		rows = append(rows, Label(f.Text, f.Values, f.After))
	}
	if len(a.Cut) > 0 {
		rows = append(rows, Label("cut from "+strings.Join(a.Cut, " "), nil, ""))
	}
	for most := max(1, int((l.lane()-10)/(1.2*l.letter))); len(rows) > most; {
		n := min(1, len(rows)-2)
		rows = slices.Replace(rows, n, n+2, slices.Concat(rows[n], Label("·", nil, ""), rows[n+1]))
	}
	return rows
}

func (l *lanes) cardWidth() float64 {
	width := 9.4 * l.letter
	for _, a := range l.now.Nodes {
		for _, row := range l.rows(a) {
			width = max(width, row.Width(Style{Size: l.letter})+16)
		}
	}
	return min(width, l.W/2.8)
}

func (l *lanes) drawCards(width float64, quorums []scene.Quorum) {
	for _, a := range l.now.Nodes {
		rows, middle := l.rows(a), l.at(0, a.Name).Y
		height := min(l.lane()-4, 1.24*l.letter*float64(len(rows))+12)
		fill, stroke, s := Paper, Muted, Style{l.letter, Ink, false}
		if a.Down {
			fill, s.Colour = Panel, Muted
		}
		lacks := func(q scene.Quorum) bool { return !slices.Contains(q.Members, a.Name) }
		if a.Marked || len(quorums) == 2 && !slices.ContainsFunc(quorums, lacks) {
			fill = Lit
		}
		l.page.Box(Area{l.X + l.W, middle - height/2, width, height}, 9, fill, stroke).Dashed = a.Down
		for n, row := range rows {
			y := middle + (float64(n)-float64(len(rows)-1)/2)*1.24*l.letter + 0.36*l.letter
			l.page.Write(Point{l.X + l.W + 8, y}, row.fitted(s, width-16), row)
		}
	}
}

// drawQuorums draws each as a band with a disc at every member, and names it below the lanes.
func (l *lanes) drawQuorums(x float64, quorums []scene.Quorum) {
	legend := Point{l.X, l.Y + l.lane()*float64(len(l.now.Nodes)) + 12}
	for n, q := range quorums {
		colour, middle := Accent, x+quorumWidth*(float64(n)+0.6)
		if q.Value != "" {
			colour = ColourOf(q.Value)
		}
		var ys []float64
		for _, member := range q.Members {
			ys = append(ys, l.at(0, member).Y)
		}
		if len(ys) == 0 {
			continue
		}
		top := slices.Min(ys) - 14
		l.page.Box(Area{middle - 9, top, 18, slices.Max(ys) + 14 - top}, 9, colour.Pale(), colour)
		for _, y := range ys {
			l.page.Dot(Point{middle, y}, 5.5, colour)
		}
		s, text := Style{13, Muted, false}, Words(q.Text)
		l.page.Dot(Point{legend.X + 6, legend.Y}, 5.5, colour)
		l.page.Write(Point{legend.X + 17, legend.Y + 4.5}, s, text)
		legend.X += text.Width(s) + 40
	}
}
