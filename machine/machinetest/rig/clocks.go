package rig

import (
	"fmt"
	"time"

	"paxon/machine/state"
	"paxon/process"
)

// Rewinds is the fact that an operator sets the agreed time back, at the earliest to this time.
type Rewinds struct{ To time.Time }

func (f Rewinds) String() string { return fmt.Sprintf("rewinds to %s", f.To.Format(time.RFC3339Nano)) }

// Judge is process.Fact.
func (Rewinds) Judge() process.Judge { return &termsJudge{} }

// useClock gives the part the clock of this incarnation, as machine.Open does.
func (r *Replica) useClock() {
	read := func() time.Time { return r.config.Clock(r.Host()) }
	switch {
	case r.config.Clock == nil:
	case r.config.ComparesClocks:
		r.part.CompareClocks(func() time.Duration { return read().Sub(time.Unix(0, 0)) }, r.release)
		r.parts.Stamp = r.checked
	default:
		r.parts.Stamp = read
	}
}

// checked is the time that the part has checked, or zero while it waits for the clocks of the members.
func (r *Replica) checked() (now time.Time) {
	if c := r.part.Clocks(); c.Checked > 0 {
		now = time.Unix(0, int64(c.Checked))
	}
	return now
}

// stamped begins a parcel. It returns nil while the replica waits for the clocks of the members.
func (r *Replica) stamped(number uint64) []byte {
	parcel := state.BeginParcel(nil, number)
	if r.parts.Stamp == nil {
		return parcel
	}
	if now := r.parts.Stamp(); !now.IsZero() {
		r.part.BeginTime()
		return state.Stamp(now).Append(parcel)
	}
	return nil
}

// release submits the parcels that have waited for a stamp.
func (r *Replica) release() {
	held := r.held
	r.held = nil
	for _, p := range held {
		if !r.Submit(p.entries, p.done) && p.done != nil {
			p.done(nil)
		}
	}
}

// Rewind returns the entry of machine.Replica.RewindTime, and whether the replica may send it.
func (r *Replica) Rewind() (e state.Entry, ok bool) {
	if e, _ = r.part.Rewind(); e.Kind != 0 {
		r.note(Rewinds{r.checked()})
	}
	return e, e.Kind != 0
}
