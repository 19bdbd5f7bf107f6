package rig

import (
	"github.com/zeebo/xxh3"

	"paxon/machine/replica"
	"paxon/machine/state"
	"paxon/machine/survey"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/sim"
)

// Replica is the machine of one incarnation. Its methods belong to the event loop.
type Replica struct {
	host   process.Derived[seasons.Host]
	config Config
	parts  Parts
	part   *replica.Part
	liar   *liar // Nil for a correct replica.

	files   files
	machine machine
	applier *state.Applier
	trail   state.Trail

	locked  bool // Recover or Restore has the machine.
	woken   bool // An Apply is due.
	serving bool
	stopped *replica.DiffersError
	office  office

	calls   uint64 // Numbers the parcels and the reads.
	parcels []*parcel
	held    []*parcel // They wait for a stamp.
	reads   []read    // Their surveys have ended.
	grant   process.Derived[[]byte]
}

// Host is the host of the incarnation.
func (r *Replica) Host() seasons.Host { return r.host.Value }

// Self is the process.
func (r *Replica) Self() process.ID { return r.host.Value.Net.Self() }

// Part is the part on the event loop.
func (r *Replica) Part() *replica.Part { return r.part }

// Serving reports whether the replica takes commands and reads.
func (r *Replica) Serving() bool { return r.serving && !r.Stopped() }

// Stopped reports whether the replica differs from a majority, or is too old. A real process would have
// ended.
func (r *Replica) Stopped() bool { return r.stopped != nil || r.office.tooOld != nil }

// Difference is the error that has stopped the replica, nil if none has.
func (r *Replica) Difference() *replica.DiffersError { return r.stopped }

// Applied is the first instance that is not applied, or 0 without a valid state.
func (r *Replica) Applied() register.Instance { return r.trail.Next }

// Ledger is the state of the machine.
func (r *Replica) Ledger() Ledger { return r.machine.ledger }

// Folder is the files, with the operations in flight.
func (r *Replica) Folder() Folder { return r.files.folder }

func (r *Replica) note(f process.Fact)     { r.host.Value.Witness.Note(f) }
func (r *Replica) later(w Work, do func()) { r.config.Later(r.Host(), w, do) }

// built ends the construction.
func (r *Replica) built(p *replica.Part) {
	h, t := r.Host(), p.TOB()
	if r.part, r.locked = p, true; !h.Roles.Keeps(r.Self()) {
		return
	}
	if t.Disk != nil {
		t.Disk = checkpoints{t.Disk, h.Witness}
	}
	r.parts.Broadcast, r.parts.Survey = t.Broadcast, survey.Of(h).Read
	r.parts.Campaign, r.parts.InTerm = p.Campaign, state.InTerm
	r.useClock()
	if change := r.config.Change.Parts; change != nil {
		change(r, &r.parts)
	}
	if r.parts.Disk != nil {
		for _, f := range r.parts.Disk.Stored {
			r.files.folder, r.files.cached = f, f.Data
		}
	}
	r.later(Recover, r.start)
}

// start does the work of machine.Open.
func (r *Replica) start() {
	t, f := r.part.TOB(), &r.files
	if r.config.Emptied != nil && r.config.Emptied(r.Host()) {
		r.note(Harmed{})
		r.note(sim.StateEmptied)
		f.folder, f.cached = Folder{}, Data{}
		f.put()
	}
	if f.cached.Ledger == HalfRestored {
		r.note(sim.StartedHalfRestored)
	}
	r.chooseVersion()
	var m state.Machine = &r.machine
	if r.config.Durable {
		m = durable{&r.machine}
	}
	if r.config.Machine != nil {
		m = r.config.Machine(r, m)
	}
	first, _ := t.History.Bounds()
	a, err := state.Recover(state.Config{
		Process: r.Self(), Incarnation: t.Incarnation, Limits: r.parts.Limits,
		Order: t.Limits, Preordered: t.Preorder != nil, Askers: r.part.Askers(),
		Version: r.office.version, FirstVersion: r.config.FirstVersion,
		First: first, Owner: r.Self().String(),
		Digests: func() bool { return r.config.Part.DigestEvery > 0 },
	}, m, r.parts.Files)
	if r.outdated(err) {
		return
	}
	must(err)
	r.applier = a
	r.note(Starts{a.Next(), first})
	switch {
	case a.Next() == 0:
	case a.Next() == f.Newest().Next:
		r.note(sim.StartedOnImage)
		r.reached(FromImage)
	case a.Next() > 1:
		r.note(sim.StartedOnMark)
		r.reached(FromMark)
	}
	f.then(func() {
		r.unlock()
		r.startPart()
	})
}

func (r *Replica) unlock() {
	r.locked = false
	r.publish()
}

// publish shows a change of the applier to the event loop and to the callers.
func (r *Replica) publish() {
	r.trail.Follow(r.applier)
	r.endSkipped()
	r.endReads()
	r.wake()
}

// ready reports whether the next instance can be applied.
func (r *Replica) ready() bool {
	if r.locked || r.applier.Full() {
		return false
	}
	first, next := r.part.TOB().History.Bounds()
	return first <= r.applier.Next() && r.applier.Next() < next
}

func (r *Replica) wake() {
	if !r.woken && r.ready() {
		r.woken = true
		r.later(Apply, r.apply)
	}
}

func (r *Replica) apply() {
	if r.woken = false; !r.ready() {
		return
	}
	var batch register.Value
	r.part.TOB().History.Stored(r.applier.Next(), func(_ register.Instance, b register.Value) bool {
		batch = b
		return false
	})
	before := r.Agreed()
	outcomes, err := r.applier.Apply(batch)
	if r.outdated(err) {
		return
	}
	must(err)
	r.reached(FromHistory)
	r.answer(outcomes)
	if r.publish(); r.trail.Held {
		r.part.Held()
	}
	if before.Time = r.Agreed().Time; before != r.Agreed() {
		r.part.Changed()
	}
}

// reached shows the state to the judge.
func (r *Replica) reached(from Origin) {
	h := r.applier.Head()
	r.note(Reaches{h.Order.Next, from, r.Ledger(), xxh3.Hash(h.Encode())})
	r.note(clientsOf(h.Order))
}

// Damage spoils the newest image, if there is one. The replica finds that out when it reads the image.
func (r *Replica) Damage() {
	if i, found := r.files.find(r.files.Newest()); found {
		r.note(Harmed{})
		i.Damaged = true
		r.files.add(i)
	}
}

// Audit shows the judge how much the replica keeps. The history below an instance must be dropped by now.
func (r *Replica) Audit(below register.Instance) {
	first, _ := r.part.TOB().History.Bounds()
	r.note(Keeps{first, below, len(r.files.folder.Images)})
}
