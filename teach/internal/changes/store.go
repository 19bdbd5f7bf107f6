package changes

import (
	"fmt"
	"slices"
	"strings"

	"paxon/caspaxos"
	"paxon/caspaxos/caspaxostest"
	"paxon/process"
	"paxon/register"
	"paxon/sim"
)

// record is a record of package caspaxos with its label. The parts get it back as it was.
type record struct {
	of    process.Record
	label string
	rig   *rig // The stage finds it here while all processes are down.
}

func (r record) String() string { return "record(" + r.label + ")" }

// Look tells the page the label.
func (r record) Look() process.Look { return process.Look{Label: r.label} }

// store is the stable storage of an actor. It has a function for the same reason as net.
type store struct {
	process.Store
	put func(of process.Record) record
}

// Put is process.Store.
func (s store) Put(space process.Space, slot uint64, of process.Record, done func()) {
	s.Store.Put(space, slot, s.put(of), done)
}

// Stored is process.Store.
func (s store) Stored(space process.Space, yield func(slot uint64, r process.Record) bool) {
	s.Store.Stored(space, func(slot uint64, r process.Record) bool { return yield(slot, r.(record).of) })
}

// put notes a record, and gives it its label.
func (a *actor) put(of process.Record) record {
	r := record{of: of, label: "the members", rig: a.rig}
	switch of := of.(type) {
	case caspaxos.Standing:
		r.label = a.putStanding(of)
	case caspaxos.Cell:
		if isOfKey(of) {
			r.label = a.putCopy(of)
		}
	}
	return r
}

// isOfKey says whether a cell is the copy of the key, or its removal.
func isOfKey(c caspaxos.Cell) bool { return c.Key == key || c.Key == "" }

// putStanding notes a standing, and returns its label: the part that has changed.
func (a *actor) putStanding(s caspaxos.Standing) (label string) {
	before := a.standing
	a.standing = s
	a.rig.aged = a.rig.aged || s.Age > 0
	switch {
	case s.Age != before.Age:
		return ownAge(s)
	case !slices.Equal(s.Ages, before.Ages):
		return "the " + ageLimit(s)
	case s.Age > 0 && s.Configuration.Epoch == before.Configuration.Epoch:
		return "its age again"
	}
	return "the members"
}

// putCopy notes a copy of the key, and returns its label.
func (a *actor) putCopy(c caspaxos.Cell) (label string) {
	r := a.rig
	if c.Key == "" {
		r.removed[a.self] = true
		return "the removal of the key"
	}
	if sight, took := caspaxostest.TakenOn(c); took {
		a.see(sight)
	}
	if a.fetching && !c.Copy.Written.IsZero() {
		a.note("fetches(%v,%s)", r.rounds.short(c.Copy.Written), r.batch(c.Copy.Value))
	}
	if c.Copy.Written.Less(c.Copy.Read) {
		return fmt.Sprint("its promise for ", r.rounds.short(c.Copy.Read))
	}
	r.noteDoubts(c.Copy)
	state := strings.Join(r.calls.tokens(c.Copy.Value), " ")
	return fmt.Sprintf("%s@%v", state, r.rounds.short(c.Copy.Written))
}

// noteDoubts finds the open calls on whose attempts a rival has built.
func (r *rig) noteDoubts(c register.Copy) {
	for _, open := range r.calls.all {
		byRival := open.answer == 0 && open.at != c.Written.Process
		_, marked := markedIn(c.Value, open.attempts)
		if byRival && marked {
			open.doubted = open.attempts
		}
	}
}

// stored is what a process has put, durable or not.
type stored struct {
	rig      *rig // Nil without any record.
	copy     register.Copy
	saving   bool // The state in the copy is not durable yet.
	standing caspaxos.Standing
}

func storedBy(h *sim.Host) (s stored) {
	durable, inFlight := h.Store.Entries()
	for n, e := range slices.Concat(durable, inFlight) {
		r, isPut := e.Record.(record)
		if !isPut { // The entry is a Forget.
			continue
		}
		s.rig = r.rig
		switch of := r.of.(type) {
		case caspaxos.Standing:
			s.standing = of
		case caspaxos.Cell:
			if isOfKey(of) {
				s.saving = n >= len(durable) && (s.saving || of.Copy.Written != s.copy.Written)
				s.copy = of.Copy
			}
		}
	}
	return s
}
