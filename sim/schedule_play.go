package sim

import (
	"cmp"
	"slices"
	"time"

	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
)

// player is the driver of a run that plays a schedule.
type player struct {
	*runner
	interventions []Intervention
	effective     []bool            // By intervention: whether it changed anything.
	outsiders     map[int]*outsider // By number, also those that have expired.

	names    *messageNames
	misnamed bool // An intervention has changed a message whose own name is another: see OwnNames.
	waiting  map[thing][]waitingFor
	kept     int // Of the crash that is done by hand right now.
}

// waitingFor is an intervention that waits for an event.
type waitingFor struct {
	number int // Of interventions.
	passed int // Events of that name since its time.
}

// Play does the run of a schedule with the composition that it names. After a violation it goes on only if
// that leads to a plain one (see Violation.Plain), which is Result.Last then. The trace may be nil.
//
// The schedule of a Session is played as Session.Finish does.
func (s Schedule) Play(v seasons.Variant, trace *Trace) Result {
	if s.stepwise() {
		return s.Open(v, trace).Finish()
	}
	var until func(v *Violation) bool
	if r, _ := s.play(v, nil, (*Violation).Plain); r.Last != nil && r.Last.Plain() {
		until = (*Violation).Plain
	}
	result, _ := s.play(v, trace, until)
	return result
}

// Unmatched plays a schedule, and lists the interventions that have found no event to change. A wrong name
// of a message is such a case. One by hand is also listed if it was not possible at its time.
func (s Schedule) Unmatched(v seasons.Variant) (unmatched []Intervention) {
	var p *player
	if s.stepwise() {
		session := s.Open(v, nil)
		session.Finish()
		p, unmatched = session.player, session.missed
	} else {
		_, p = s.play(v, nil, (*Violation).Plain)
	}
	for n, i := range p.interventions {
		if !p.effective[n] && i.thing() != (thing{}) && !i.byHand() && i.At <= p.world.now {
			unmatched = append(unmatched, i)
		}
	}
	return unmatched
}

// play does the run, and returns its player too.
func (s Schedule) play(v seasons.Variant, trace *Trace, until func(v *Violation) bool) (Result, *player) {
	p := s.player(v, trace)
	p.config.Until = until
	p.calendar()
	result := p.finish()
	return result, p
}

// effects lists the interventions that have changed anything.
func (p *player) effects() (effective []Intervention) {
	for n, i := range p.interventions {
		if p.effective[n] {
			effective = append(effective, i)
		}
	}
	return effective
}

// player makes the world of a schedule, without anything on its calendar.
func (s Schedule) player(v seasons.Variant, trace *Trace) *player {
	r := plainRunner(Config{
		Variant: v, Processes: s.Processes, Disks: s.Disks, Duration: s.Duration,
		Bound: s.Bound, Steps: s.Steps,
	}, s.Seed)
	r.switches, r.lines = s.Switches, s.Lines
	r.faults.stalled = map[process.ID]time.Duration{}
	if s.Edited() {
		r.edits = newEditing(r, s.Spares)
	}
	p := newPlayer(r, s.Interventions)
	r.prepare(p, s.Limits, trace)
	r.world.oneClock = s.Level != ""
	r.plan.medium.replay(p)
	unsteady := func(last process.ID) bool { return !s.steady(r.plan, r.world.all, last) }
	if steady := slices.DeleteFunc(slices.Clone(r.world.all), unsteady); len(steady) > 0 {
		r.monitor.watchLoad(steady)
	} else if s.uneven() {
		r.monitor.watchHealth()
	}
	return p
}

func newPlayer(r *runner, interventions []Intervention) *player {
	p := &player{
		runner: r, interventions: interventions,
		effective: make([]bool, len(interventions)), outsiders: map[int]*outsider{},
		names: &messageNames{own: slices.Contains(r.switches, OwnNames)}, waiting: map[thing][]waitingFor{},
	}
	for n, i := range interventions {
		if name := i.thing(); name != (thing{}) {
			p.waiting[name] = append(p.waiting[name], waitingFor{number: n})
		}
	}
	for _, waiting := range p.waiting {
		slices.SortStableFunc(waiting, func(a, b waitingFor) int {
			return cmp.Compare(interventions[a.number].At, interventions[b.number].At)
		})
	}
	return p
}

// calendar schedules all interventions that have a time of their own.
func (p *player) calendar() {
	p.cast()
	var order []int
	for n, i := range p.interventions {
		if i.scheduled() {
			order = append(order, n)
		}
		if i.Act == ActVanish && i.For == 0 {
			p.doomed |= 1 << (i.Disk - 1)
		}
		if i.Act == ActGone && p.edits == nil {
			p.gone[i.Process], p.effective[n] = true, true
		}
	}
	slices.SortStableFunc(order, func(a, b int) int {
		return cmp.Compare(p.interventions[a].At, p.interventions[b].At)
	})
	started := map[process.ID]bool{}
	for _, n := range order {
		i := p.interventions[n]
		started[i.Process] = started[i.Process] || i.Act == ActStart
		p.world.At(i.At, func() { p.effective[n] = p.happen(i) })
		p.world.events.agenda.plan(i, n+1)
	}
	for _, id := range p.founders() {
		if !started[id] {
			p.world.At(0, func() { p.start(id) })
			p.world.events.agenda.plan(Intervention{Act: ActStart, Process: id}, 0)
		}
	}
}

// cast makes the liars of the schedule, and their twins.
func (p *player) cast() {
	for n, i := range p.interventions {
		if i.Act == ActLiar {
			p.corrupt(i.Process)
			p.effective[n] = true
		}
	}
	for n, i := range p.interventions {
		if i.Act == ActTwins && p.world.Lies(i.Process) {
			p.world.Host(i.Process).double()
			p.effective[n] = true
		}
	}
}

// happen carries out an intervention, and says whether it changed anything.
func (p *player) happen(i Intervention) bool {
	up := i.Process != 0 && p.world.Host(i.Process).up
	switch i.Act {
	case ActStart:
		return p.start(i.Process)
	case ActClient:
		if !up || p.outsiders[i.Client] != nil {
			return false
		}
		p.outsiders[i.Client] = p.begin(i.Process, i.Client, i.Message == careless && p.comparesPayloads())
		return true
	case ActBroadcast:
		if up {
			p.say(i)
		}
		return up
	case ActHand:
		c := p.outsiders[i.Client]
		if !up || c == nil || c.sequence != i.Sequence {
			return false
		}
		p.hand(c, i.Process)
		return true
	case ActTruncate:
		p.truncateAt(i.Process)
		return up
	case ActTwins:
		if p.world.Lies(i.Process) {
			p.world.divide(i)
		}
		return p.world.Lies(i.Process)
	case ActLie:
		return p.world.lie(i)
	case ActFailover:
		p.world.set(i.Process, i.Message)
		return true
	case ActHint:
		p.world.Hint(i.Process, i.From)
		return up
	default:
		return !p.healed && p.disturb(i, up)
	}
}

// disturb carries out a fault or an edit.
func (p *player) disturb(i Intervention, up bool) bool {
	switch i.Act {
	case ActCrash:
		if !up || !p.mayCrash(i.Process) {
			return false
		}
		p.fell(i.Process)
		if i.For > 0 && p.plan.recovers {
			p.recover(i.Process, i.For)
		}
	case ActStop:
		return p.stop(i.Process, i.For)
	case ActPause:
		p.world.Pause(i.Process, i.For, i.Message == timersFirst)
		return up
	case ActEdit:
		return p.edits.edit(i.Process, i.Edit)
	case ActKill:
		return p.edits.kill(i.Process)
	case ActCut:
		p.cut(i.Links, i.For)
	case ActStall:
		if i.Disk > 0 {
			p.faults.stalledDisks[i.Disk-1] = p.world.now + i.For
		} else {
			p.faults.stalled[i.Process] = p.world.now + i.For
		}
	case ActVanish:
		if i.For > 0 {
			p.takeDisk(i.Disk-1, i.For)
		} else {
			p.world.Disks.Lose(i.Disk - 1)
		}
	default:
		return false
	}
	return true
}

// say makes a process broadcast a message, for itself or for an outsider. It starts the outsider if needed.
func (p *player) say(i Intervention) {
	if i.Client == 0 {
		p.own(i.Process, i.payloads())
		return
	}
	if !slices.Contains(p.clients, p.outsiders[i.Client]) {
		p.outsiders[i.Client] = p.begin(i.Process, i.Client, false)
	}
	p.ask(p.outsiders[i.Client], i.Process, i.Payload)
}

// passes lists the interventions that change an event, which happens now.
func (p *player) passes(name thing) []Intervention {
	waiting := p.waiting[name]
	if len(waiting) == 0 {
		return nil
	}
	var happening []Intervention
	for n := 0; n < len(waiting); n++ {
		w := &waiting[n]
		i := p.interventions[w.number]
		if i.At > p.world.now {
			break
		}
		if w.passed++; w.passed >= i.Nth {
			p.effective[w.number] = true
			happening = append(happening, i)
			waiting = slices.Delete(waiting, n, n+1)
			n--
		}
	}
	p.waiting[name] = waiting
	return happening
}

// Message is Driver.
func (p *player) Message(
	from, to process.ID, packet retransmit.Packet,
) []time.Duration {
	arrivals := []time.Duration{Calm}
	lost := false
	name := p.names.of(packet)
	for _, i := range p.passes(thing{of: aMessage, from: from, to: to, message: name}) {
		p.misnamed = p.misnamed || name != ownName(packet)
		switch i.Act {
		case ActLoss:
			lost = true
		case ActDelay:
			arrivals[0] = i.For
		default:
			arrivals = append(arrivals, i.For)
		}
	}
	if lost {
		return arrivals[1:]
	}
	return arrivals
}

// Disk is Driver.
func (p *player) Disk(id process.ID) time.Duration {
	return p.stalled(id) + p.operation(thing{of: anOperation, to: id})
}

func (p *player) sharedDisk(disk int) time.Duration {
	return p.stalledDisk(disk) + p.operation(thing{of: anOperation, disk: disk + 1})
}

// operation is how long an operation takes on a disk that does not hang.
func (p *player) operation(name thing) time.Duration {
	delay := Calm
	for _, i := range p.passes(name) {
		delay = i.For
	}
	return delay
}

// Survives is Driver.
func (p *player) Survives(id process.ID, underWay int) int {
	kept := min(p.kept, underWay)
	for _, i := range p.passes(thing{of: aSurvival, to: id}) {
		kept = min(i.Kept, underWay)
	}
	return kept
}
