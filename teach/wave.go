package teach

import (
	"cmp"
	"errors"

	"paxon/sim"
)

// mostInWave is how many events a wave may have.
const mostInWave = 400

// wave lets the messages in flight arrive, and stops before the first one that they have caused. An
// intervention or a timer is a wave of its own. The run goes no further than the event end, unless that is
// negative. The result is false if nothing happens.
func (r *Run) wave(end int) bool {
	from := r.At()
	for begun := false; r.At() < from+mostInWave; {
		c, hand := r.ahead()
		unseen := hand != nil && (hand.Act == sim.ActMove || hand.Act == sim.ActHold)
		follows := (hand == nil || hand.Act == sim.ActNow) &&
			(travels(c) && c.Cause <= from || !travels(c) && (c.Source == sim.OfDisk || c.ToSelf()))
		if begun && !follows && !unseen || !r.nextUpTo(end) {
			break
		}
		if unseen = unseen || r.onlyElects(); !follows && !unseen {
			break
		}
		begun = begun || !unseen
	}
	return r.At() > from
}

// travels says whether an event ends a way from one lane to another.
func travels(c sim.Coming) bool {
	return c.Source == sim.OfLink && !c.ToSelf() || c.Name == sim.DiskWrite || c.Name == sim.DiskRead
}

// onlyElects says whether a heartbeat has caused the present column, and nothing is in flight.
func (r *Run) onlyElects() bool {
	c := r.chart()
	t := &r.turns[c.columns[c.of[r.At()]].first]
	return t.hand == nil && travels(t.coming) && c.folded(t.coming.Text(), t.coming.From, t.coming.To) &&
		len(r.flying()) == 0
}

// nextUpTo is Next, but goes no further than the event end, unless that is negative.
func (r *Run) nextUpTo(end int) bool {
	if end < 0 {
		return r.Next()
	}
	if r.At() >= end {
		return false
	}
	r.Seek(min(end, cmp.Or(r.nextLoud(), end)))
	for r.At() < end && r.turns[r.At()+1].coming.ToSelf() && r.joinsColumn() && r.Step() {
	}
	return true
}

// joinsColumn says whether the next event, which was seen, belongs to the present column.
func (r *Run) joinsColumn() bool { return r.chart().of[r.At()+1] == r.chart().of[r.At()] }

// nextLoud is the next event that was seen and is drawn, 0 if there is none.
func (r *Run) nextLoud() int {
	for event := r.At() + 1; event <= r.seen(); event++ {
		if r.chart().loud[event] {
			return event
		}
	}
	return 0
}

// ahead is the next event that will probably be drawn, with its intervention if it has one.
func (r *Run) ahead() (sim.Coming, *sim.Intervention) {
	if event := r.nextLoud(); event > 0 {
		return r.turns[event].coming, r.turns[event].hand
	}
	for _, c := range r.session.Coming() {
		if !c.Held && !c.Blocked && !r.chart().hides(c) {
			return c, nil
		}
	}
	return sim.Coming{}, nil
}

// played is the part of the present run that the page plays by itself: a step of a story, or the solution
// of its task. From is negative if there is none.
func (d *Desk) played() (from, to int) {
	if s := d.scene(); s != nil {
		return s.From, s.To
	}
	if d.story.atTask() && d.run.name == solutionBranch {
		return d.story.scenes[d.story.Task.From].To, d.run.seen()
	}
	return -1, -1
}

// replay goes to the beginning of what the page plays.
func (d *Desk) replay() error {
	from, _ := d.played()
	if from < 0 {
		return errors.New("there is nothing to play again: expected a step of a story, or a solution")
	}
	d.run.Seek(from)
	return nil
}
