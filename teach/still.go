package teach

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"paxon/internal/tooling/scene"
	"paxon/sim"
	"paxon/sim/tell"
)

// Stills plays a story, and returns the picture of each step with its text.
func (l Library) Stills(s Story, words tell.Words) ([]scene.Still, error) {
	d := &Desk{Library: l, style: style{words: words}}
	if err := d.tell(s, 0); err != nil {
		return nil, err
	}
	stills := make([]scene.Still, len(s.Steps))
	for n := range stills {
		d.turnTo(n)
		stills[n] = d.still()
	}
	return stills, nil
}

// still is the screen.
func (d *Desk) still() scene.Still {
	told := d.scene()
	if told == nil {
		return d.run.still(d.run.At(), nil)
	}
	t, step := d.story, d.story.Steps[d.story.step]
	s := d.run.still(told.From, step.Marks)
	if told.jumps { // The labels of a whole set-up would be too small to read.
		s.From = max(s.From, s.Now-usualDelays)
	}
	s.Title = d.style.words.Say(strings.TrimSuffix(t.Title+" · "+step.Heading, " · "))
	s.Text = d.style.words.Say(step.Text)
	for n, other := range t.scenes[:t.step+1] {
		if !step.Beside || n < t.step && t.scenes[n+1].Run == other.Run {
			continue
		}
		if other.Run != d.run {
			other.Run.restyle(d.style)
			other.Run.Seek(other.To)
		}
		beside := other.Run.still(0, nil)
		beside.Title = d.style.words.Say(other.Run.name)
		s.Beside = append(s.Beside, beside)
	}
	return s
}

// verdict states the fall of a property, and finds the column of its cause.
func (r *Run) verdict(fallen sim.Property) (text string, cause int) {
	p := r.worded(fallen)
	text = fmt.Sprintf("The property *%s* has fallen. %s", p.Short, cmp.Or(p.Reason, p.Detail))
	event := fallen.Event
	for _, m := range p.Moments {
		if m.Role == causeRole {
			event = m.Event
		}
	}
	return text, r.chart().depth[event]
}

// still is the present event, with its sentence. The events after from are the ones of interest.
func (r *Run) still(from int, marks []string) scene.Still {
	c, cards, record := r.chart(), r.cards(), r.recorded(0, r.At(), nil)
	for n := range cards {
		cards[n].Marked = slices.Contains(marks, cards[n].Name)
	}
	l, ballots := r.ballots()
	s := scene.Still{
		Title: r.subject.Variant.Name, Text: r.sentence(r.At()), Scene: r.stage(cards, ballots),
		From: slices.Max(c.depth[:min(from, r.At())+1]), Now: record.Now,
	}
	if fallen := r.gravest(); fallen != nil {
		s.Verdict, s.Cause = r.verdict(*fallen)
	}
	if grids := r.grids(l, ballots); len(grids) > 0 {
		s.Grid = &grids[0]
	}
	for _, hop := range record.Hops {
		f := scene.Flight{Begin: hop.Begin, End: hop.End, Fate: hop.Fate}
		flying := slices.IndexFunc(s.Scene.Messages, func(m scene.Message) bool { return m.Key == hop.Key })
		if n, err := strconv.Atoi(strings.TrimPrefix(hop.Key, "arrow ")); err == nil {
			f.Message = c.message(c.arrows[n].text, c.arrows[n].begin)
		} else if flying >= 0 {
			f.Message = s.Scene.Messages[flying]
		}
		f.From, f.To, f.Kind = record.Lanes[hop.From-1], record.Lanes[hop.To-1], hop.Kind
		s.Flights = append(s.Flights, f)
	}
	for _, d := range record.Delays {
		s.Delays = append(s.Delays, scene.Delay{Column: d.X, Number: d.Number, Text: d.Text})
	}
	for _, m := range slices.DeleteFunc(record.Marks, func(m Mark) bool { return m.Kind == "fsync" }) {
		s.Turns = append(s.Turns,
			scene.Turn{Column: m.X, Node: record.Lanes[m.Lane-1], Kind: m.Kind, Value: m.Value})
	}
	return s
}
