package sim

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"paxon/internal/ids"
	"paxon/process"
	"paxon/seasons"
	"paxon/sim/shrink"
	"paxon/tob"
)

// Minimal removes from a schedule what is not needed to violate its property. It makes the rest simpler:
// fewer processes, rounder times, single links. It plays at most budget runs. It calls progress, which may be
// nil, after each of them, and stops if that returns false. The error is shrink.ErrSound if the schedule does
// not violate its property.
func (s Schedule) Minimal(
	v seasons.Variant, budget int, progress func(shrink.Progress) bool,
) (Schedule, shrink.Report, error) {
	return s.minimal(&minimal{Schedule: s, variant: v, budget: budget, progress: progress})
}

// MinimalPlain does what Minimal does, but the run also leads to a plain violation (see Violation.Plain),
// as that of s must. It comes after no more events than before, so that a diagram stays readable.
func (s Schedule) MinimalPlain(
	v seasons.Variant, budget int, progress func(shrink.Progress) bool,
) (Schedule, shrink.Report, error) {
	var r Result
	if !s.stepwise() {
		r, _ = s.play(v, nil, (*Violation).Plain)
	}
	return s.minimal(&minimal{
		Schedule: s, variant: v, budget: budget, progress: progress,
		until: (*Violation).Plain, most: max(r.Steps, aPage),
	})
}

func (s Schedule) minimal(m *minimal) (Schedule, shrink.Report, error) {
	if s.stepwise() {
		return Subject{Variant: m.variant}.shorten(s, 0, aim{s.Property, m.until != nil}, m.budget,
			m.progress)
	}
	_, given := s.play(m.variant, nil, m.until)
	m.misnames = given.misnamed
	m.Interventions = slices.SortedStableFunc(slices.Values(m.Interventions), byAct)
	before := len(s.Interventions)
	err := m.shorten()
	for err == nil && m.plainer() {
		err = m.shorten()
	}
	report := shrink.Report{
		Plays: m.plays, Before: before, After: len(m.Interventions), Complete: !m.spent(),
	}
	if err != nil {
		return s, report, err
	}
	m.last()
	return m.Schedule, report, nil
}

// aPage is about how many events fit on one page of a diagram.
const aPage = 100

// minimal is a schedule on its way to the shortest.
type minimal struct {
	Schedule
	variant  seasons.Variant
	budget   int
	plays    int
	ended    bool
	until    func(v *Violation) bool // Not nil if the run must end in a plain violation,
	most     uint64                  // after so many events at most.
	progress func(shrink.Progress) bool
	misnames bool // The given schedule calls a message by the name of another.
}

// last plays the schedule once more, for what is seen in it.
func (m *minimal) last() {
	result := m.Play(m.variant, nil)
	if result.Violation != nil {
		m.Detail = result.Violation.Detail
	}
	m.Interventions = slices.SortedStableFunc(slices.Values(m.Interventions), byTime)
}

// try says whether a schedule has the violation, and which of its interventions had an effect.
func (m *minimal) try(s Schedule) (effective []Intervention, falls bool) {
	r, p := s.play(m.variant, nil, m.until)
	if p.misnamed && !m.misnames { // A shorter run may be the first to send a second name of some type.
		return nil, false
	}
	return p.effects(), r.Last != nil && r.Violation.Property == m.Property &&
		(m.until == nil || m.until(r.Last) && r.Steps <= m.most)
}

// shorten leaves out interventions and makes them simpler.
func (m *minimal) shorten() error {
	if m.spent() {
		return nil
	}
	spent := m.plays
	task := shrink.Task[Intervention]{
		Schedule: m.Interventions, Simpler: simpler, Budget: m.budget - spent,
		Play: func(candidate []Intervention) ([]Intervention, bool) {
			s := m.Schedule
			s.Interventions = candidate
			return m.try(s)
		},
	}
	if m.progress != nil {
		task.Progress = func(p shrink.Progress) bool { return m.tell(spent+p.Plays, p.Length) }
	}
	shortest, report, err := task.Minimal()
	m.plays += report.Plays
	if err == nil {
		m.Interventions = shortest
	}
	return err
}

// tell reports the progress, and says whether to go on.
func (m *minimal) tell(plays, length int) bool {
	if m.progress != nil && !m.progress(shrink.Progress{Plays: plays, Length: length}) {
		m.ended = true
	}
	return !m.ended
}

// spent says whether nothing more may be played.
func (m *minimal) spent() bool { return m.ended || m.plays >= m.budget }

// take keeps a schedule if it has the violation, and says whether it does.
func (m *minimal) take(s Schedule) bool {
	if m.spent() {
		return false
	}
	m.plays++
	m.tell(m.plays, len(m.Interventions))
	_, falls := m.try(s)
	if falls {
		m.Schedule = s
	}
	return falls
}

// plainer keeps simpler schedules that still have the violation, and says whether there was any.
func (m *minimal) plainer() bool {
	changed := false
	for _, change := range plainer() {
		for {
			s, differs := change(m.Schedule, m.variant)
			if !differs || !m.take(s) {
				break
			}
			changed = true
		}
	}
	return m.closer() || changed
}

// plainer lists the changes that make a schedule simpler as a whole. Each says whether it changed anything.
func plainer() []func(s Schedule, v seasons.Variant) (Schedule, bool) {
	limit := func(set func(l *tob.Limits)) func(s Schedule, v seasons.Variant) (Schedule, bool) {
		return func(s Schedule, v seasons.Variant) (Schedule, bool) {
			before := s.Limits
			set(&s.Limits)
			s.Limits.ClientIdle = planFor(v).fairIdle(s.Processes, s.Limits)
			return s, s.Limits != before
		}
	}
	return []func(s Schedule, v seasons.Variant) (Schedule, bool){
		fewer, shorter, plainerLinks,
		limit(func(l *tob.Limits) { l.Window, l.Ahead = 1, 2 }),
		limit(func(l *tob.Limits) { l.Batch = 160 }),
		limit(func(l *tob.Limits) { l.Update = 288 }),
		limit(func(l *tob.Limits) { l.CheckpointBytes, l.CheckpointBatches = 640, 10 }),
		limit(func(l *tob.Limits) { l.ClientIdle, l.Clients = 64, 9 }),
	}
}

// fewer takes the last process away, unless an edit names it.
func fewer(s Schedule, v seasons.Variant) (Schedule, bool) {
	last := process.ID(s.Processes + s.Spares)
	if s.Spares > 0 {
		s.Spares--
	} else {
		s.Processes--
	}
	names := func(i Intervention) bool {
		e := i.Edit
		return e.Leader == last || slices.Contains(slices.Concat(e.Add, e.Learn, e.Remove), last)
	}
	if s.Processes < 1 || v.WithAnyQuorums().Check(s.Processes) != nil ||
		slices.ContainsFunc(s.Interventions, names) {
		return s, false
	}
	s.Lines = s.Lines[:min(len(s.Lines), int(last)-1)]
	var kept []Intervention
	for _, i := range s.Interventions {
		links := slices.DeleteFunc(slices.Clone(i.Links), func(l Link) bool {
			return l.From == last || l.To == last
		})
		if i.Process != last && i.From != last && i.To != last &&
			(len(links) > 0 || len(i.Links) == 0) {
			i.Links = links
			for number, peers := range i.Sees {
				i.Sees[number] = ids.Without(peers, []process.ID{last})
			}
			kept = append(kept, i)
		}
	}
	s.Interventions = kept
	return s, CheckLiars(v, s.Processes, len(s.Liars())) == nil
}

// plainerLinks takes the lines away, or else the switches. OwnNames stays, because it is about the schedule.
func plainerLinks(s Schedule, _ seasons.Variant) (Schedule, bool) {
	if len(s.Lines) > 0 {
		s.Lines = nil
		return s, true
	}
	var kept []Switch
	if s.ownNames() {
		kept = []Switch{OwnNames}
	}
	had := len(s.Switches) > len(kept)
	s.Switches = kept
	return s, had
}

// shorter ends the faults when the last of them has happened.
func shorter(s Schedule, _ seasons.Variant) (Schedule, bool) {
	end := time.Duration(0)
	for _, i := range s.Interventions {
		if !i.timeless() {
			end = max(end, i.At+i.For)
		}
	}
	end = end.Truncate(time.Millisecond) + time.Millisecond
	if end >= s.Duration {
		return s, false
	}
	s.Duration = end
	return s, true
}

// closer shortens the pauses between interventions, the last one first.
func (m *minimal) closer() bool {
	changed := false
	for begins := m.times(); len(begins) > 0; begins = begins[:len(begins)-1] {
		from, before := begins[len(begins)-1], time.Duration(0)
		if len(begins) > 1 {
			before = begins[len(begins)-2]
		}
		for gap := from - before; gap >= 2*time.Millisecond && !m.spent(); gap /= 2 {
			by := (gap - gap/2).Truncate(time.Millisecond)
			if m.take(m.sooner(from, by)) {
				changed, from = true, from-by
			}
		}
	}
	return changed
}

// times lists the times of interventions.
func (m *minimal) times() []time.Duration {
	var all []time.Duration
	for _, i := range m.Interventions {
		all = append(all, i.At)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// sooner moves all interventions from one time on to an earlier time.
func (m *minimal) sooner(from, by time.Duration) Schedule {
	s := m.Schedule
	if by < s.Duration { // Lies go on after the faults.
		s.Duration -= by
	}
	s.Interventions = slices.Clone(s.Interventions)
	for n, i := range s.Interventions {
		if i.At >= from {
			s.Interventions[n].At -= by
		}
	}
	return s
}

// simpler lists what may replace an intervention, the simplest first.
func simpler(i Intervention) []Intervention {
	var all []Intervention
	add := func(change func(i *Intervention)) {
		changed := i
		change(&changed)
		all = append(all, changed)
	}
	if len(i.More) > 0 {
		add(func(i *Intervention) { i.Payload, i.More = i.More[0], i.More[1:] })
	}
	for n := range i.More {
		add(func(i *Intervention) { i.More = slices.Delete(slices.Clone(i.More), n, n+1) })
	}
	if plain := strings.TrimRight(i.Payload, "."); plain != i.Payload {
		add(func(i *Intervention) {
			i.Payload, i.More = plain, slices.Clone(i.More)
			for n, payload := range i.More {
				i.More[n] = strings.TrimRight(payload, ".")
			}
		})
	}
	if i.Act == ActBroadcast && i.Client > 0 {
		add(func(i *Intervention) { i.Client = 0 })
	}
	for n := range i.Links {
		if len(i.Links) > 1 {
			add(func(i *Intervention) { i.Links = slices.Delete(slices.Clone(i.Links), n, n+1) })
		}
	}
	for _, e := range simplerEdits(i.Edit) {
		add(func(i *Intervention) { i.Edit = e })
	}
	if i.Act == ActFailover && i.Message == byDoubt {
		add(func(i *Intervention) { i.Message = byHints })
	}
	if i.Act == ActStop {
		add(func(i *Intervention) { i.Act = ActCrash })
	}
	if i.Act == ActPause && i.Message != "" {
		add(func(i *Intervention) { i.Message = "" })
	}
	if i.Kept > 1 {
		add(func(i *Intervention) { i.Kept = 1 })
	}
	for _, unit := range []time.Duration{
		100 * time.Millisecond, 10 * time.Millisecond, time.Millisecond, 100 * time.Microsecond,
	} {
		if round := i.For.Truncate(unit); round > 0 && round != i.For {
			add(func(i *Intervention) { i.For = round })
		}
		if round := i.At.Truncate(unit); !i.timeless() && round != i.At {
			add(func(i *Intervention) { i.At = round })
		}
	}
	return all
}

// simplerEdits lists the edits that lack one part of e.
func simplerEdits(e tob.Edit) (all []tob.Edit) {
	add := func(has bool, drop func(e *tob.Edit)) {
		if without := e; has {
			drop(&without)
			all = append(all, without)
		}
	}
	last := func(some []process.ID) []process.ID { return listOf(some[:len(some)-1]) }
	add(e.Limits != tob.Agreed{}, func(e *tob.Edit) { e.Limits = tob.Agreed{} })
	add(e.Limits.Clients != 0, func(e *tob.Edit) { e.Limits.Clients = 0 })
	add(len(e.Add) > 0, func(e *tob.Edit) { e.Add = last(e.Add) })
	add(len(e.Learn) > 0, func(e *tob.Edit) { e.Learn = last(e.Learn) })
	add(len(e.Remove) > 0, func(e *tob.Edit) { e.Remove = last(e.Remove) })
	return all
}

func byAct(a, b Intervention) int {
	all := acts()
	return cmp.Compare(slices.Index(all, a.Act), slices.Index(all, b.Act))
}

func byTime(a, b Intervention) int { return cmp.Or(cmp.Compare(a.At, b.At), byAct(a, b)) }
