package sim

import (
	"fmt"
	"slices"
	"time"

	"paxon/process"
	"paxon/seasons"
	"paxon/tob"
)

// MostEvents is the number of events after which a Session ends.
const MostEvents = 100_000

// NewSchedule is a schedule without interventions, for a Session. One instance is open at a time, as in the
// paper.
func NewSchedule(v seasons.Variant, level Level, processes int) Schedule {
	c, p := DefaultConfig(v, processes), planFor(v)
	s := Schedule{
		Variant: p.name, Processes: processes, Disks: p.medium.disks(c.Disks), Level: level, Bound: c.Bound,
		Limits: tob.Limits{
			Payload: 64, Pending: 6, PendingBytes: 512, Batch: 160, Window: 1, Ahead: 4, Update: 288,
			CheckpointBytes: 640, CheckpointBatches: 10, ClientIdle: 64, Clients: 9,
		},
	}
	s.Limits.ClientIdle = p.fairIdle(processes, s.Limits)
	return s
}

// Subject is the code that a Session runs.
type Subject struct {
	Variant seasons.Variant
	// Rig, if not nil, replaces the level: it sets World.Build. Only the assumptions of Variant matter then.
	Rig func(w *World) Rig
	// Recorded, if above 0, says that Rig only repeats so many events of one schedule. The session ends after
	// them, and Possible refuses every intervention.
	Recorded int
}

// Session plays a schedule one event at a time, and writes into it what its caller does by hand. Events
// have numbers from 1, and interventions count as events. Only one goroutine at a time may use a session.
type Session struct {
	player  *player
	world   *World
	agenda  *agenda
	rig     Rig
	verdict verdict

	schedule Schedule       // With the interventions that are not by hand.
	dropped  map[int]bool   // By their indices.
	done     []Intervention // By hand.
	plans    []Intervention // By hand, still to come.
	missed   []Intervention // By hand, and not possible at their time.
	rank     int            // Events that have happened by themselves at the present time.
	elected  map[process.ID]process.ID
	deadline time.Duration // For all that is owed, 0 if there is none.
	recorded int           // As in Subject.
}

// Open begins to play the schedule with a composition for which Check returns nil. The trace may be nil.
func (s Schedule) Open(v seasons.Variant, trace *Trace) *Session {
	return Subject{Variant: v}.Open(s, trace)
}

// Open does what Schedule.Open does. If the schedule has a Level, all processes start before the first event.
func (u Subject) Open(schedule Schedule, trace *Trace) *Session {
	s := &Session{schedule: schedule, dropped: map[int]bool{}, elected: map[process.ID]process.ID{}}
	s.schedule.Interventions, s.recorded = nil, u.Recorded
	for _, i := range schedule.Interventions {
		if i.byHand() {
			s.plans = append(s.plans, i)
		} else {
			s.schedule.Interventions = append(s.schedule.Interventions, i)
		}
	}
	s.player = s.schedule.player(u.Variant, trace)
	s.player.names.free = s.namesNoMore
	s.world = s.player.world
	s.agenda = &agenda{world: s.world, names: s.player.names, selfFirst: schedule.Level != ""}
	s.world.events.agenda = s.agenda
	s.verdict.watch(s.player.monitor, s.agenda)
	s.rig = s.rigOf(u)
	s.player.plan.trust.open(s.world)
	if schedule.Level == "" {
		s.player.calendar()
		return s
	}
	s.guarded(func() {
		for _, p := range s.world.all {
			s.world.Start(p)
		}
	})
	return s
}

// World is where the session happens. The caller may look at it, but must not run or change it.
func (s *Session) World() *World { return s.world }

// Events is how many events have happened.
func (s *Session) Events() int { return s.agenda.event }

// Last is the coming event that happened last, or that the last intervention aimed at. Otherwise it is zero.
func (s *Session) Last() Coming { return s.agenda.current }

// Done lists the interventions by hand so far. The caller must not change them.
func (s *Session) Done() []Intervention { return s.done }

// Plans lists the interventions by hand that the schedule has for later. The caller must not change them.
func (s *Session) Plans() []Intervention { return s.plans }

// Healed says whether the faults have ended.
func (s *Session) Healed() bool { return s.player.healed }

// Schedule is the run so far, followed by the interventions that are still to come. Opened and stepped to
// its Events, it is the same run.
func (s *Session) Schedule() Schedule {
	written := s.schedule
	written.Events, written.Interventions, written.Property, written.Detail = s.Events(), nil, "", ""
	for n, i := range s.schedule.Interventions {
		if !s.dropped[n] {
			written.Interventions = append(written.Interventions, i)
		}
	}
	written.Interventions = slices.Concat(written.Interventions, s.done, s.plans)
	if fallen := s.verdict.fallen; len(fallen) > 0 {
		written.Property, written.Detail = fallen[0].Property, fallen[0].Detail
	}
	return s.player.names.declare(written)
}

// Forget drops the interventions that are still to come. With Do, it forks a run.
func (s *Session) Forget() {
	s.plans = nil
	for _, it := range slices.Clone(s.agenda.items) {
		if it.number > 0 && it.Name != string(ActStart) { // A process without a start would start at 0.
			s.agenda.take(it)
			s.dropped[it.number-1] = true
		}
	}
	for n, i := range s.schedule.Interventions {
		if i.thing() != (thing{}) && !s.player.effective[n] || i.Act == ActGone && !s.Healed() {
			s.dropped[n] = true
		}
	}
	clear(s.player.waiting)
	if !s.Healed() {
		clear(s.player.gone)
		s.schedule.Duration = 0
	}
}

// Coming lists the events that can happen, in their order. Step passes over those that are held or blocked.
func (s *Session) Coming() []Coming {
	all := slices.Grow([]Coming(nil), len(s.agenda.items))
	for _, it := range s.agenda.items {
		if !s.agenda.void(it) {
			c := it.Coming
			c.Blocked = s.agenda.blocked(it)
			all = append(all, c)
		}
	}
	return all
}

// TalksToItself says whether the next event is a message of a process to itself.
func (s *Session) TalksToItself() bool {
	next := s.agenda.first()
	return next != nil && next.ToSelf() && !s.planDue(next) && !s.healDue(next)
}

// Ended says why the session cannot go on, nil if it can.
func (s *Session) Ended() error {
	switch {
	case s.verdict.stopped:
		return fmt.Errorf("a part has failed in event %d: go back to an earlier one", s.Events())
	case s.Events() >= MostEvents:
		return fmt.Errorf("the run has %d events, the most that it may have: go back, or begin another",
			MostEvents)
	case s.recorded > 0 && s.Events() >= s.recorded:
		return fmt.Errorf("the recording ends with event %d: go back to an earlier one", s.recorded)
	}
	return nil
}

// Step lets the next event happen, and returns false if there is none. It drops planned interventions that
// are not possible at their time.
func (s *Session) Step() bool {
	for before := s.Events(); s.Events() == before; {
		switch next := s.agenda.first(); {
		case s.Ended() != nil:
			return false
		case s.planDue(next):
			s.followPlan()
		case s.healDue(next):
			s.advance(s.schedule.Duration)
			s.byItself(func() { s.heal(s.schedule.Duration) })
		case s.deadline > 0 && (next == nil || s.world.now >= s.deadline) && len(s.unpaid()) > 0:
			s.advance(s.deadline)
			s.byItself(s.demand)
		case next == nil:
			return false
		case s.agenda.void(next):
			s.advance(next.At) // As World.Step does: the time of healing depends on it.
			s.agenda.take(next)
		default:
			s.advance(next.At)
			s.byItself(func() { s.happen(next) })
		}
	}
	return true
}

// Wait lets the time pass up to a moment, so that Do can act then. It returns false if an event comes first.
// It ignores Plans and the end of the faults.
func (s *Session) Wait(until time.Duration) bool {
	for next := s.agenda.first(); next != nil && next.At <= until; next = s.agenda.first() {
		if !s.agenda.void(next) {
			return false
		}
		s.agenda.take(next)
	}
	s.advance(until)
	return true
}

// Skip steps up to an event, or as far as it can, without writing to the trace. It is faster than Step.
func (s *Session) Skip(event int) {
	trace := s.world.Trace
	s.world.Trace, s.world.skipping = nil, trace != nil
	for s.Events() < event && s.Step() {
	}
	s.world.Trace, s.world.skipping = trace, false
}

// Finish steps to the Events of the schedule that was opened, and through all its interventions by hand. If
// the faults heal, it goes on until nothing is owed or a property has fallen. The result has the violation
// of the property that the schedule names, if that has fallen, and otherwise the first.
func (s *Session) Finish() Result {
	for s.unfinished() && s.Step() {
	}
	r := s.player.result()
	r.Steps = uint64(s.Events())
	if fallen := s.verdict.fallen; len(fallen) > 0 {
		r.Violation, r.Last = &fallen[0].Violation, &fallen[len(fallen)-1].Violation
	}
	if named := s.verdict.find(s.schedule.Property); named != nil {
		r.Violation = &named.Violation
	}
	return r
}

func (s *Session) unfinished() bool {
	heals := s.Healed() || s.schedule.Duration > 0
	return s.Events() < s.schedule.Events || len(s.plans) > 0 ||
		heals && len(s.verdict.fallen) == 0 && !s.Settled()
}

func (s *Session) planDue(next *item) bool {
	if len(s.plans) == 0 {
		return false
	}
	i, now := &s.plans[0], s.world.now
	if i.At < now || i.At == now && i.Rank <= s.rank+1 {
		return true
	}
	judged := s.deadline > 0 && s.deadline <= i.At && (next == nil || s.deadline <= now) &&
		len(s.unpaid()) > 0
	return (next == nil || next.At > i.At) && !judged && !(s.healDue(next) && s.schedule.Duration <= i.At)
}

func (s *Session) healDue(next *item) bool {
	return s.schedule.Duration > 0 && !s.Healed() && (next == nil || s.world.now >= s.schedule.Duration)
}

func (s *Session) followPlan() {
	i, now, rank := s.plans[0], s.world.now, s.rank
	s.plans = s.plans[1:]
	s.advance(i.At)
	if s.Do(i) != nil {
		s.world.now, s.rank, s.missed = now, rank, append(s.missed, i)
	}
}

// advance moves the time on. An event that was held back happens late, and does not move it back.
func (s *Session) advance(to time.Duration) {
	if to > s.world.now {
		s.world.now, s.rank = to, 0
	}
}

func (s *Session) byItself(do func()) {
	s.rank++
	s.event(do)
	switch most := 100*len(s.world.all)*len(s.world.all) + len(s.done) + len(s.schedule.Interventions); {
	case len(s.agenda.items) > most:
		s.loops("%d messages and timers are in flight", len(s.agenda.items))
	case s.rank > 2*most:
		s.loops("%d events have followed each other while no time passed", s.rank)
	}
}

func (s *Session) loops(format string, events int) {
	s.verdict.stop(Violation{Property: NoLoop, Detail: fmt.Sprintf(format, events)})
}

// event does one event.
func (s *Session) event(do func()) {
	s.agenda.event++
	s.agenda.current = Coming{}
	s.guarded(do)
	if s.world.failsOver && s.Healed() && !s.verdict.stopped {
		s.player.monitor.watchLeader()
	}
}

// guarded runs code of the parts, and notes the properties that fall.
func (s *Session) guarded(do func()) {
	panicked, _ := Guard(func() {
		do()
		for _, v := range s.rig.Violations() {
			s.verdict.fall(v, nil)
		}
	})
	if panicked != nil {
		s.verdict.stop(*panicked)
	}
}

func (s *Session) happen(it *item) {
	e := s.agenda.take(it)
	s.agenda.current = it.Coming
	s.world.happen(&e)
}
