package rig

import (
	"errors"
	"math"
	"slices"

	"paxon/internal/steward"
	"paxon/machine/state"
)

// office is the version and the term of an incarnation.
type office struct {
	version uint32
	tooOld  *state.TooOldError
	seeks   bool
	term    uint64
}

// Term is the term that the replica believes to hold, 0 if there is none.
func (r *Replica) Term() uint64 { return r.office.term }

// Agreed is the version, the time and the term, as far as the replica has applied.
func (r *Replica) Agreed() state.Agreed { return r.trail.Agreed }

// TooOld is the error that has stopped a replica which lacks the version in force, nil for any other.
func (r *Replica) TooOld() *state.TooOldError { return r.office.tooOld }

// Campaign seeks one term, as machine.Lead does. It does nothing if the replica seeks or holds one already.
func (r *Replica) Campaign() {
	o := &r.office
	if o.seeks || !r.Serving() {
		return
	}
	o.seeks = true
	r.parts.Campaign(func(term uint64) {
		if o.seeks, o.term = term > 0, term; term > 0 {
			r.note(Holds{term, r.Ledger().Len()})
		}
	})
}

// AsLeader calls use with a term if the process leads, as machine.AsLeader does. It claims at most once.
func (r *Replica) AsLeader(use func(term uint64)) {
	t := r.part.TOB()
	if leader, _ := t.Leader.Leader(); leader != r.Self() || !r.Serving() {
		return
	}
	take := func() (own bool) {
		term := r.Agreed().Term
		own = !r.locked && term.HeldBy(r.Self(), t.Incarnation)
		if own {
			r.note(Takes{term.Number, r.Ledger().Len()})
			use(term.Number)
		}
		return own
	}
	if take() {
		return
	}
	r.Submit([]state.Entry{state.Claim(r.Agreed().Term.Number)}, func([]state.Outcome) {
		r.Host().Clock.After(0, func() { take() }) // The outcome comes before the trail shows the term.
	})
}

// Withdraw ends the campaign or the term.
func (r *Replica) Withdraw() {
	if o := &r.office; o.seeks {
		o.seeks, o.term = false, 0
		r.part.Withdraw()
	}
}

// startPart starts the part with the version and the clock of this incarnation.
func (r *Replica) startPart() {
	c := r.config.Part
	if c.Version = r.office.version; r.config.Clock != nil {
		r.part.StampBy(func() state.Entry { return state.Stamp(r.config.Clock(r.Host())) })
	}
	r.part.StartWarily(c, r.parts.Worker, r.parts.Notary, func() { r.serving = true })
}

// chooseVersion gives the incarnation its version.
func (r *Replica) chooseVersion() {
	if r.office.version = r.config.FirstVersion; r.config.Version != nil {
		r.office.version = r.config.Version(r.Host())
		r.note(Knows{r.office.version})
	}
}

// outdated reports whether an error says that the replica is too old, and then stops it.
func (r *Replica) outdated(err error) bool {
	e, is := errors.AsType[*state.TooOldError](err)
	if is {
		r.office.tooOld, r.locked = e, true
		r.note(steward.Unable{})
		r.Withdraw()
	}
	return is
}

// fenced shows the command of a term to the judge. It returns the entry that is sent.
func (r *Replica) fenced(e state.Entry) state.Entry {
	if e.Kind != state.KindFenced {
		return e
	}
	r.note(Sends{string(e.Command), e.Number})
	return r.parts.InTerm(e.Number, e.Command)
}

// gets shows a command to the judge, in a run that uses terms, time or versions.
func (r *Replica) gets(c state.Command) {
	if r.config.Clock == nil && r.config.Version == nil && r.config.Part.TermTimeout == 0 {
		return
	}
	f := Gets{
		Command: string(c.Bytes), Number: r.Ledger().Len(), Time: c.Time, Version: c.Version, Term: c.Term,
		Known: r.office.version,
	}
	latest := r.part.TOB().Configurations.Latest()
	if latest.Epoch == 0 && c.Version > r.config.FirstVersion {
		f.Replicas = slices.Clone(r.Host().Roles.KeepersOf(latest.Members))
	}
	r.note(f)
}

// usurpation is a liar's parcel that raises the version and the time, and sends a command in another's term.
func (l *liar) usurpation() []byte {
	parcel, term := state.BeginParcel(nil, 0), l.replica.Agreed().Term
	parcel = state.Rise(math.MaxUint32).Append(parcel)
	parcel = state.Stamp(endOfTime()).Append(parcel)
	if term.Holder != l.Self() {
		parcel = state.InTerm(term.Number, []byte(forged)).Append(parcel)
	}
	return parcel
}
