package rig

import (
	"slices"

	"paxon/machine/state"
	"paxon/register"
	"paxon/sim"
	"paxon/tob"
)

// parcel is entries that wait for their outcomes.
type parcel struct {
	number  uint64
	entries []state.Entry
	done    func(outcomes []state.Outcome)
	// Once the broadcast has ended, the applier finds the parcel below this instance or never.
	below  register.Instance
	status tob.Status
}

type read struct {
	id   ReadID
	next register.Instance
	done func()
}

// Submit broadcasts entries as one parcel, and reports whether they are accepted. Done may be nil.
// It gets no outcomes if an image has skipped the parcel, and must not change their values.
func (r *Replica) Submit(entries []state.Entry, done func(outcomes []state.Outcome)) (accepted bool) {
	if !r.Serving() {
		return false
	}
	r.calls++
	p, payload := &parcel{number: r.calls, entries: entries, done: done}, r.stamped(r.calls)
	if payload == nil || len(r.held) > 0 {
		r.held = append(r.held, p)
		return true
	}
	for _, e := range entries {
		payload = r.unlocked(r.fenced(e)).Append(payload)
	}
	o := r.parts.Broadcast(payload, func(o tob.Outcome) {
		p.below, p.status = r.part.TOB().Next(), o.Status
		r.endSkipped()
	})
	if o.Status == tob.Pending {
		r.parcels = append(r.parcels, p)
	}
	return o.Status == tob.Pending
}

// secret is that of all sessions, if the variant has liars. Liars do not use their own grants.
func secret() state.Secret { return state.Secret{1} }

// unlocked adds the key or the grant to an entry of a session, if the variant has liars.
func (r *Replica) unlocked(e state.Entry) state.Entry {
	switch {
	case e.Ticket == (state.Ticket{}) || r.part.Askers() == 0:
	case e.Ticket.Sequence == 0:
		e.Command = secret().Opening()
	default:
		if r.grant.Value == nil {
			r.grant.Value = secret().Grant(r.Self())
		}
		e.Command = slices.Concat(r.grant.Value, e.Command)
	}
	return e
}

// answer ends the parcels of an instance.
func (r *Replica) answer(outcomes []state.Outcome) {
	for at, o := range outcomes {
		if i := slices.IndexFunc(r.parcels, func(p *parcel) bool { return p.number == o.Parcel }); i >= 0 {
			r.end(i, outcomes[at:][:len(r.parcels[i].entries)])
		}
	}
}

func (r *Replica) end(i int, outcomes []state.Outcome) {
	p := r.parcels[i]
	r.parcels = slices.Delete(r.parcels, i, i+1)
	for j, o := range outcomes {
		switch {
		case o.Status == state.Fenced:
			r.note(Refuses{string(p.entries[j].Command)})
			continue
		case o.Status == state.Gone:
			r.note(sim.ResultDropped)
		case o.Status == state.Expired:
			r.note(sim.SessionEvicted)
		case o.At.Instance < r.Applied():
			r.note(sim.CommandRepeated)
		}
		if command := string(p.entries[j].Command); command != "" {
			r.note(Answers{command, o.Status, string(o.Value), o.At})
		}
	}
	if p.done != nil {
		p.done(outcomes)
	}
}

// endSkipped ends the parcels that the applier has passed without finding them.
func (r *Replica) endSkipped() {
	for len(r.parcels) > 0 && r.parcels[0].status != tob.Pending && r.parcels[0].below <= r.Applied() {
		p := r.parcels[0]
		for _, e := range p.entries {
			if p.status == tob.Expired {
				r.note(sim.CommandUnknown)
			} else if e.Ticket == (state.Ticket{}) && e.Kind == 0 {
				r.note(sim.CommandSkipped)
				r.note(Answers{Command: string(e.Command), Status: state.Gone})
			}
		}
		r.end(0, nil)
	}
}

// Read is a linearizable read, and reports whether the replica has accepted it. Done may be nil.
func (r *Replica) Read(done func()) (accepted bool) {
	if !r.Serving() {
		return false
	}
	r.calls++
	id := ReadID{r.Self(), r.Host().Incarnation, r.calls}
	r.note(Reads{id})
	r.parts.Survey(func(next register.Instance) {
		if next > r.Applied() {
			r.note(sim.ReadWaited)
		}
		r.reads = append(r.reads, read{id, max(next, 1), done})
		r.endReads()
	})
	return true
}

func (r *Replica) endReads() {
	for !r.locked && len(r.reads) > 0 && r.reads[0].next <= r.Applied() {
		first := r.reads[0]
		r.reads = r.reads[1:]
		if r.note(Sees{first.id, r.Ledger().Len()}); first.done != nil {
			first.done()
		}
	}
}
