package sim

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"paxon/process"
)

// Aim is the intervention that does an act to a coming event: ActNow, ActHold, ActMove, ActLoss or ActCopy.
func (s *Session) Aim(act Act, c Coming) Intervention {
	i := Intervention{Act: act, Message: c.Name, From: c.From, To: c.To, Disk: c.Disk}
	named := s.agenda.named(c.Target)
	switch n := slices.IndexFunc(named, func(it *item) bool { return it.ID == c.ID }); {
	case n < 0:
		i.Nth = len(named) + 1 // It has happened already, and Do must not take another.
	case n > 0:
		i.Nth = n + 1
	}
	return i
}

// Do makes an intervention the next event, and writes it into the schedule with its time and rank. The
// error says why it is not possible now. The session is unchanged then.
func (s *Session) Do(i Intervention) error {
	i.At, i.Rank = s.world.now, s.rank+1
	do, err := s.prepare(i)
	if err == nil {
		s.done = append(s.done, i)
		s.event(func() {
			do()
			if r, is := s.rig.(lower); is {
				r.turn()
			}
		})
	}
	return err
}

// Possible returns the error that Do would return.
func (s *Session) Possible(i Intervention) error {
	if s.recorded > 0 {
		return errors.New("this run is a recording of a program, and cannot change: step through it")
	}
	i.Rank = 1
	_, err := s.prepare(i)
	return err
}

// prepare checks an intervention by hand, and returns the function that carries it out.
func (s *Session) prepare(i Intervention) (do func(), err error) {
	if err := s.Ended(); err != nil {
		return nil, err
	}
	if err := s.schedule.validIntervention(i); err != nil {
		return nil, err
	}
	call := i.Act == ActCall || i.Act == ActBroadcast || i.Act == ActHand
	switch {
	case s.Healed() && !call && (i.Act != ActNow || i.Message == TimeOut):
		return nil, errors.New("the faults have healed: go back to an event before that")
	case i.aimed():
		return s.prepareAimed(i)
	case i.Act == ActStart:
		return func() { s.world.Start(i.Process) }, s.mayRecover(i.Process)
	case i.Process != 0 && !s.world.Host(i.Process).up:
		return nil, fmt.Errorf("%v is down: expected a process that is up", i.Process)
	case call:
		return s.prepareCall(i)
	case i.Act == ActCrash:
		return func() { s.crash(i) }, s.mayCrash(i.Process)
	case i.Act == ActLie:
		return func() { s.lie(i) }, s.mayLie(i.Process)
	case i.Act == ActHeal:
		return func() { s.heal(s.world.now) }, nil
	case i.Act == ActElect && !s.Elects():
		return nil, errors.New("this level has no leader election: expected the level leader or all")
	case i.Act == ActElect:
		return func() { s.elect(i) }, nil
	case i.Act != ActCut && i.Disk > 0:
		return s.prepareDisk(i)
	}
	return s.prepareLinks(i)
}

func (s *Session) prepareCall(i Intervention) (func(), error) {
	call, err := s.rig.Prepare(i)
	return func() {
		if s.Healed() {
			s.deadline = s.world.now + s.schedule.Bound
		}
		call()
	}, err
}

func (s *Session) prepareAimed(i Intervention) (func(), error) {
	named := s.agenda.named(i.target())
	if len(named) < max(1, i.Nth) {
		return nil, fmt.Errorf("%v is not among the coming events", i.target())
	}
	it := named[max(1, i.Nth)-1]
	switch {
	case (i.Act == ActLoss || i.Act == ActCopy) && it.Source != OfLink:
		return nil, fmt.Errorf("%v: expected a message", it.Target)
	case i.Act == ActNow && s.agenda.blocked(it):
		return nil, fmt.Errorf("%v waits behind an older one: let that happen first", it.Target)
	case i.Act == ActHold && it.Held:
		return nil, fmt.Errorf("%v is held back already", it.Target)
	}
	return func() {
		s.agenda.current = it.Coming
		switch i.Act {
		case ActNow:
			s.happen(it)
		case ActLoss:
			s.world.Trace.lost(s.world.now, s.agenda.take(it), "link")
		case ActCopy:
			s.tell(i)
			s.world.events.push(max(it.At, s.world.now)+Calm, s.world.events.slots[it.slot])
			s.agenda.last.Cause = it.Cause
		case ActHold:
			s.tell(i)
			it.Held = true
		default:
			s.tell(i)
			s.agenda.move(it, i.Place)
		}
	}, nil
}

func (s *Session) prepareDisk(i Intervention) (func(), error) {
	gone := i.Act == ActVanish
	if s.world.Disks.Gone(i.Disk-1) == gone {
		return nil, fmt.Errorf("%s: that is so already", i.What())
	}
	return func() {
		s.tell(i)
		s.world.Disks.Vanish(i.Disk-1, gone)
	}, nil
}

func (s *Session) prepareLinks(i Intervention) (func(), error) {
	cut := i.Act == ActCut
	switch {
	case slices.ContainsFunc(i.Links, func(l Link) bool { return l.From == l.To }):
		return nil, errors.New("a link from a process to itself: expected two processes")
	case !slices.ContainsFunc(i.Links, func(l Link) bool { return s.world.Broken(l.From, l.To) != cut }):
		return nil, fmt.Errorf("there is no such link to %s", i.Act)
	}
	return func() { s.world.cutAll(i.Links, cut) }, nil
}

// tell writes an intervention into the trace.
func (s *Session) tell(i Intervention) {
	if t := s.world.Trace; t != nil {
		t.Event(s.world.now, TraceEvent{Event: "hand", Text: i.What()})
	}
}

func (s *Session) mayRecover(p process.ID) error {
	switch of := s.player.plan; {
	case s.world.Host(p).up:
		return fmt.Errorf("%v is up: expected a process that has crashed", p)
	case !of.recovers:
		return fmt.Errorf("%s, unlike paxos, assumes that a crashed process never runs again: "+
			"go back to before the crash of %v", of.name, p)
	}
	return nil
}

func (s *Session) mayCrash(p process.ID) error {
	if s.player.mayCrash(p) {
		return nil
	}
	return fmt.Errorf("%s, unlike paxos, assumes that no more processes crash: "+
		"lose the messages of %v instead", s.player.plan.name, p)
}

func (s *Session) mayLie(p process.ID) error {
	if !s.Elects() {
		return errors.New("this level has no liars: expected the level all")
	}
	liars := s.world.liars | 1<<p
	return s.player.plan.trust.admits(s.player.plan.name, s.schedule.Processes, len(processesOf(liars)))
}

func (s *Session) lie(i Intervention) {
	s.player.corrupt(i.Process)
	s.world.tellLie(i.Process, i.predicate())
	for _, f := range s.world.Host(i.Process).lying.forgers {
		s.world.values.note(anyInstance, f.Substitute(i.To, i.Payload))
	}
}

func (s *Session) crash(i Intervention) {
	store := s.world.Host(i.Process).Store
	for lost := max(0, store.puts()-i.Kept); store.puts() > lost; { // Kept does not count a Forget.
		store.commit()
	}
	store.pending, s.player.kept = nil, i.Kept
	s.player.disturb(i, true)
	s.player.kept = 0
}

// Unsynced is the highest Kept that makes a difference in a crash of a process.
func (s *Session) Unsynced(p process.ID) int {
	h, most := s.world.Host(p), 0
	if !s.world.Volatile {
		most = max(h.Store.puts(), len(h.History.batches)-h.History.forced)
	}
	for disk := range s.schedule.Disks {
		most = max(most, len(s.world.Disks.disks[disk].queues[p-1].writes()))
	}
	return most
}

// Elected is the leader that ActElect has given a process, 0 for none.
func (s *Session) Elected(p process.ID) process.ID { return s.elected[p] }

func (s *Session) elect(i Intervention) {
	s.tell(i)
	for _, p := range s.world.all {
		if i.Process == p || i.Process == 0 {
			s.elected[p] = i.To
			s.world.Call(p, func() {})
		}
	}
}

// heal ends all faults, also those by hand. The bound for all that is owed counts from a time.
func (s *Session) heal(from time.Duration) {
	s.deadline = from + s.schedule.Bound
	for _, it := range s.agenda.items {
		it.Held = false
	}
	overruled := len(s.elected) > 0
	clear(s.elected)
	s.player.heal()
	if overruled {
		s.elect(Intervention{Act: ActElect})
	}
	for _, i := range s.done {
		if i.Act == ActVanish && s.world.Disks.Gone(i.Disk-1) {
			s.world.Disks.Vanish(i.Disk-1, false)
		}
	}
}
