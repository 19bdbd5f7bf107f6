package explore

import (
	"cmp"
	"fmt"
	"slices"

	"paxon/sim"
)

// taken is a choice on a way to a state, the state in which it was made, and its line in the schedule.
type taken struct {
	state  state
	choice choice
	text   string
}

// way is a shortest way to a state that was visited.
func (x *search) way(to Hash) []taken {
	var hashes []Hash
	for h := to; ; {
		from, depth := x.visited.parent(h)
		if depth == 0 {
			break
		}
		hashes = append(hashes, h)
		h = from
	}
	slices.Reverse(hashes)
	s, _ := x.space.initial(nil)
	all, found := x.along(s, hashes)
	slices.Reverse(all)
	if !found {
		panic(&UnsearchableError{
			"a state that was visited cannot be reached again: a part is not deterministic",
		})
	}
	return all
}

// along finds choices that lead from a state to one of each fingerprint in turn. Several may lead to
// the next, if processes are symmetric: one of them leads on.
func (x *search) along(s state, hashes []Hash) (all []taken, found bool) {
	if len(hashes) == 0 {
		return nil, true
	}
	x.space.choices(s, func(c choice) {
		if found {
			return
		}
		next, _ := x.space.after(s, c, nil)
		if h, _ := x.space.hash(next, nil); h != hashes[0] {
			return
		}
		if all, found = x.along(next, hashes[1:]); found {
			all = append(all, taken{s, c, x.space.text(s, c)})
		}
	})
	return all, found
}

// ScheduleError says that a line of a schedule is not among the possible choices.
type ScheduleError struct {
	Line    int // From 1.
	Text    string
	Choices []string
}

func (e *ScheduleError) Error() string {
	return fmt.Sprintf("line %d of the schedule: %q is none of the %d possible choices: %q",
		e.Line, e.Text, len(e.Choices), e.Choices)
}

// Replay makes the choices of a schedule, and writes the events to a trace, which may be nil. The error is a
// *ScheduleError, or an *UnsearchableError.
func Replay(c Config, schedule []string, trace *sim.Trace) (_ *sim.Violation, err error) {
	if err := c.check(); err != nil {
		return nil, err
	}
	defer func() { err = cmp.Or(refusal(recover()), err) }()
	violation, missing := newSearch(bestReading(c, schedule)).replay(schedule, trace)
	if missing != nil {
		return nil, missing
	}
	return violation, nil
}

// bestReading is the first of the readings in which the most lines of a schedule are possible.
func bestReading(c Config, schedule []string) Config {
	all := readings(c)
	if len(all) == 1 {
		return c
	}
	best, furthest := c, 0
	for _, reading := range all {
		_, missing := newSearch(reading).replay(schedule, nil)
		if missing == nil {
			return reading
		}
		if missing.Line > furthest {
			best, furthest = reading, missing.Line
		}
	}
	return best
}

// readings are the searches that may have written a schedule. Run searches with or without the filters.
// The releases up to ca14b2e5 lack Model.Anew.
func readings(c Config) []Config {
	all := []Config{c}
	if c.Model.Dead != nil || c.Model.Past != nil {
		unfiltered := c
		unfiltered.Model = c.Model.unfiltered()
		all = append(all, unfiltered)
	}
	if c.Model.Anew {
		c.Model.Anew = false
		all = append(all, readings(c)...)
	}
	return all
}

func (x *search) replay(schedule []string, trace *sim.Trace) (*sim.Violation, *ScheduleError) {
	t := newTracer(trace, x.all)
	s, violation := x.space.initial(t)
	for i, line := range schedule {
		if violation != nil {
			break
		}
		chosen, err := x.find(s, line)
		if err != nil {
			err.Line = i + 1
			return nil, err
		}
		x.space.show(s, chosen, t)
		s, violation = x.space.after(s, chosen, nil)
	}
	if violation != nil {
		t.violation(violation)
	}
	return violation, nil
}

// show writes the events of a choice to a trace, which may be nil.
func (x *search) show(s state, c choice, t *tracer) {
	switch {
	case t == nil:
	case c.in.kind == end:
		_, _ = x.end(s, t) // The caller makes the choice again, for its outcome.
	default:
		t.begin()
		for _, id := range x.perform(x.locals.at(s[c.process-1]), c.in, t).sends {
			t.send(x.messages.at(id))
		}
	}
}

// find gives the choice that a line of a schedule names.
func (x *search) find(s state, line string) (found choice, missing *ScheduleError) {
	missing = &ScheduleError{Text: line}
	x.space.choices(s, func(c choice) {
		text := x.space.text(s, c)
		if missing != nil && (text == line || x.isUnnamedReceipt(s, c, line)) {
			found, missing = c, nil
		} else if missing != nil {
			missing.Choices = append(missing.Choices, text)
		}
	})
	return found, missing
}
