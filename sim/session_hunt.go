package sim

import (
	"cmp"
	"slices"

	"paxon/sim/shrink"
)

// Hunt is a search for interventions by hand that make a property fall. Adversaries go on from a schedule.
type Hunt struct {
	Subject
	// From is the beginning of all runs, up to its Events. Properties that have fallen there do not count.
	From Schedule
	// Property is the one that must fall, empty for any. Then two decisions in one instance are preferred.
	Property string
	// Seed is that of the first run, and Runs the highest number of runs.
	Seed uint64
	Runs int
	// Progress hears how many runs are done, and says whether to go on. It may be nil.
	Progress func(runs int) (more bool)
}

// Bounds of a hunt.
const (
	huntMoves = 24  // Of an adversary in one run.
	huntFinds = 6   // Runs that are shortened.
	huntPlays = 400 // To shorten one of them.
)

// aim is the end that a run must come to.
type aim struct {
	property string
	plain    bool // One instance has two values, and neither is a no-op.
}

func (a aim) reached(s *Session) bool {
	return s.verdict.find(a.property) != nil && (!a.plain || slices.ContainsFunc(s.Fallen(), twoValues))
}

func twoValues(p Property) bool {
	return p.Plain() || p.Values[0] != "" && p.Values[0][0] == '"' && p.Values[1][0] == '"'
}

// gravest is the aim that some fallen properties have reached.
func gravest(fallen []Property) aim {
	if n := slices.IndexFunc(fallen, twoValues); n >= 0 {
		return aim{fallen[n].Property, true}
	}
	return aim{property: fallen[0].Property}
}

// Find returns the shortest schedule that it finds, which ends with the event in which the property falls.
func (h Hunt) Find() (shortest Schedule, found bool) {
	start := h.Open(h.From, nil)
	start.Skip(h.From.Events)
	start.Forget()
	h.From = start.Schedule()
	var best, others []Schedule
	for run := 0; run < h.Runs && len(best) < huntFinds; run++ {
		if h.Progress != nil && !h.Progress(run) {
			break
		}
		from := h.From
		if len(others) > 0 && run%4 == 1 { // A lesser violation is halfway to two values.
			from = others[run/4%len(others)]
		}
		s := h.run(from, h.Seed+uint64(run))
		fallen := s.Fallen()[len(start.Fallen()):]
		if len(fallen) == 0 {
			continue
		}
		goal, list := gravest(fallen), &others
		if h.Property != "" {
			goal = aim{property: h.Property}
		}
		if goal == (aim{ConsensusAgreement, true}) || h.Property != "" {
			list = &best
		}
		if goal.reached(s) && len(*list) < huntFinds {
			short, _, _ := h.shorten(s.Schedule(), len(h.From.Interventions), goal, huntPlays,
				nil) // It falls.
			*list = append(*list, short)
		}
		if len(others) == huntFinds && !slices.ContainsFunc(others, mayDiverge) {
			break
		}
	}
	if len(best) == 0 {
		best = others
	}
	if len(best) == 0 {
		return Schedule{}, false
	}
	return slices.MinFunc(best, func(a, b Schedule) int {
		return cmp.Or(len(a.Interventions)-len(b.Interventions), a.Events-b.Events)
	}), true
}

// mayDiverge says whether the violation of a schedule may lead to two values in one instance.
func mayDiverge(s Schedule) bool {
	return s.Level != LevelRegister && slices.Contains([]string{
		WriteCommit, ReadWriteCommit, ConsensusTermination, ConsensusAgreement, TotalOrder,
	}, s.Property)
}

// run lets an adversary go on from a schedule. In some runs the faults heal at the end.
func (h Hunt) run(from Schedule, seed uint64) *Session {
	s := h.Open(from, nil)
	s.Skip(from.Events)
	a := NewAdversary(s, seed)
	if a.random.IntN(4) == 0 {
		for range 1 + a.random.IntN(huntMoves) {
			a.Move()
		}
	} else {
		a.moves = append(a.moves, slices.Repeat([]func(){a.restart}, a.random.IntN(2)*4*len(a.moves))...)
		for p, n := a.anyone(), 2+a.random.IntN(2); n > 0; n-- {
			p = a.ambush(p)
		}
	}
	a.pass(8 * from.Processes)
	if a.random.IntN(8) == 0 && len(s.Fallen()) == 0 {
		a.try(Intervention{Act: ActHeal})
		for len(s.Fallen()) == 0 && !s.Settled() && s.Step() {
			a.pass(8)
		}
	}
	return s
}

// Shorten removes the interventions that the violation of a schedule does not need. If one instance has two
// values in the run, it has two in the result. The error is shrink.ErrSound if no property falls.
func (u Subject) Shorten(s Schedule) (Schedule, error) {
	session := u.Open(s, nil)
	if session.Finish().Violation == nil {
		return s, shrink.ErrSound
	}
	s, _, err := u.shorten(session.Schedule(), 0, gravest(session.Fallen()), 4*huntPlays, nil)
	return s, err
}

// mostShortening is the number of events, in all plays together, after which shortening ends.
const mostShortening = 150_000

// shorten is Schedule.Minimal for the schedule of a Session. A number of interventions at its beginning stay.
func (u Subject) shorten(
	s Schedule, fixed int, goal aim, budget int, progress func(shrink.Progress) bool,
) (Schedule, shrink.Report, error) {
	shortest, events := s, 0
	play := func(rest []Intervention) ([]Intervention, bool) {
		candidate := s
		candidate.Interventions = slices.Concat(s.Interventions[:fixed], rest)
		session := u.Open(candidate, nil)
		for !goal.reached(session) && session.unfinished() && session.Step() {
		}
		if events += session.Events(); !goal.reached(session) {
			return nil, false
		}
		session.Forget()
		shortest = session.Schedule()
		return shortest.Interventions[min(fixed, len(shortest.Interventions)):], true
	}
	rest, report, err := shrink.Task[Intervention]{
		Schedule: s.Interventions[fixed:], Play: play, Budget: budget,
		Progress: func(p shrink.Progress) bool {
			return (progress == nil || progress(p)) && events < mostShortening
		},
	}.Minimal()
	if err == nil {
		play(rest)
	}
	return shortest, report, err
}
