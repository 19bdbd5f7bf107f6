package draw

// content is all that a strip may show, in the order of the trace. A strip looks at nothing else, so the time
// for a diagram grows with its length, and not with the square of that.
type content struct {
	messages  []*message
	intervals []*interval
	bars      []*bar
	marks     []mark
	phases    []*phase
	cuts      []*cut
}

// distribute gives each strip its content.
func (l *layout) distribute() {
	for _, m := range l.messages {
		for _, s := range l.between(l.column(m.sent), l.column(m.end())) {
			s.messages = append(s.messages, m)
		}
	}
	for _, i := range l.intervals {
		end := i.end
		if i.width > 0 { // Only its beginning is drawn.
			end = i.begin
		}
		for _, s := range l.between(i.begin, end) {
			s.intervals = append(s.intervals, i)
		}
	}
	for _, b := range l.bars {
		for _, s := range l.between(b.begin, b.end) {
			s.bars = append(s.bars, b)
		}
	}
	for _, m := range l.marks {
		for _, s := range l.between(l.column(m.at), l.column(m.at)) {
			s.marks = append(s.marks, m)
		}
	}
	for _, p := range l.phases {
		for _, s := range l.between(l.column(p.begin), l.column(p.end)) {
			s.phases = append(s.phases, p)
		}
	}
	for _, c := range l.cuts {
		for _, s := range l.between(l.column(c.begin), l.column(c.end)) {
			s.cuts = append(s.cuts, c)
		}
	}
}

// between lists the contents of the strips from one column to another. Either may lie beyond the diagram.
func (l *layout) between(begin, end int) (all []*content) {
	stripOf := func(column int) int { return l.stripOf[min(max(column, 0), len(l.columns)-1)] }
	for i := stripOf(begin); i <= stripOf(end); i++ {
		all = append(all, &l.strips[i].content)
	}
	return all
}

// end is when the last arrow of a message ends. Without an arrow, that is when it is sent.
func (m *message) end() moment {
	end := m.sent
	for _, a := range m.arrivals {
		if !a.atOnce {
			end = max(end, a.at)
		}
	}
	return end
}
