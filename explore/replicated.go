package explore

import (
	"maps"
	"slices"
	"time"

	"paxon/machine/machinetest/rig"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/sim"
)

// replicated is a replica of a machine, with its broadcast, as a Part.
type replicated struct {
	*broadcaster
	host    *Host
	replica *rig.Replica

	slow   bool     // Each job of the replica is a choice of the search.
	soon   []func() // The jobs that end this turn.
	alarms []*timer // They fire at the next tick.
	// giveUp ends the last fetch. It does nothing once that has ended.
	giveUp process.Derived[func()]
	first  register.Instance // Of the history, at the end of the last turn.
}

// lending is for how many ticks a replica keeps its history for a silent peer.
const lending = 2

// buildReplicated makes a replica that trusts p1, and takes a checkpoint after each instance.
func buildReplicated(h *Host, v seasons.Variant, s Scene) Part {
	host := hostOf(h, v)
	r := seasons.Meet[replicated](host)
	r.host, r.slow, r.first, r.giveUp.Value = h, h.self == s.subject, h.history.first, func() {}
	h.leader, host.Clock = 1, r
	o := &host.Options
	o.Omega.Interval, o.Omega.Timeout, o.Limits.CheckpointBatches = time.Second, time.Second, 1
	if s.clients > 0 {
		o.Limits.Clients = s.clients
	}
	r.broadcaster, r.replica = broadcasterOn(h, host, v, o.Limits), rig.Of(host)
	if h.history.first > r.first {
		r.note(installResumed)
	}
	return r
}

func replicatedOf(h *Host) *replicated { return h.part.(*replicated) } //nolint:forcetypeassert // Built so.

func (r *replicated) note(f process.Fact) { r.replica.Host().Witness.Note(f) }

func (r *replicated) noteIf(holds bool, f process.Fact) {
	if holds {
		r.note(f)
	}
}

// later is rig.Config.Later.
func later(host seasons.Host, w rig.Work, do func()) {
	r := seasons.Meet[replicated](host)
	name := map[rig.Work]string{
		rig.Recover: "open the machine", rig.Apply: "apply an instance", rig.Begin: "begin a request",
		rig.Save: "save the captured state", rig.Tell: "end a request",
	}[w]
	switch {
	case w == rig.GiveUp:
		r.giveUp.Value = do
	case w == rig.Serve || !r.slow: // Duplicates of FETCH would queue jobs without a bound.
		r.soon = append(r.soon, do)
	default: // Jobs run in any order. Sorting them makes fewer states.
		h := r.host
		job := &timer{after: time.Duration(w), fire: do, name: process.Derived[string]{Value: name}}
		h.timers = append(h.timers, job)
		slices.SortStableFunc(h.timers, func(a, b *timer) int { return int(a.after - b.after) })
	}
}

// After is process.Clock.
func (r *replicated) After(d time.Duration, fire func()) (cancel func()) {
	t := &timer{after: d, fire: fire}
	r.alarms = append(r.alarms, t)
	return func() { r.disarm(t) }
}

// disarm removes an alarm, and reports whether it was set.
func (r *replicated) disarm(t *timer) bool {
	before := len(r.alarms)
	r.alarms = slices.DeleteFunc(r.alarms, func(o *timer) bool { return o == t })
	return len(r.alarms) < before
}

// tick fires all alarms.
func (r *replicated) tick() {
	for _, t := range slices.Clone(r.alarms) {
		if r.disarm(t) {
			t.fire()
		}
	}
}

func (r *replicated) Turn() {
	r.broadcaster.Turn()
	for jobs := 0; len(r.soon) > 0; jobs++ {
		if jobs == mostOfAct {
			panic("explore: the jobs of a replica never end")
		}
		do := r.soon[0]
		r.soon = r.soon[1:]
		do()
		r.broadcaster.Turn()
	}
	r.mark()
}

// mark notes the events of this turn.
func (r *replicated) mark() {
	h := r.host
	if h.history.first > r.first && !slices.ContainsFunc(h.seen, is(sim.ImageInstalled)) {
		r.note(truncated)
	}
	r.first = h.history.first
	for _, o := range h.seen {
		n, _ := o.Of.(sim.Noted)
		switch f := n.Fact.(type) {
		case rig.Starts:
			r.noteIf(f.Next > r.tob.Next(), startedAhead)
		case rig.Holds:
			r.note(termBegun)
		case rig.Gets:
			r.noteIf(f.Term > 0, appliedInTerm)
			r.noteIf(f.Version > 1, appliedInNewVersion)
		}
	}
}

// empty deletes the files of the machine. The process must crash at once.
func (r *replicated) empty() {
	r.note(rig.Harmed{})
	for _, records := range r.host.store.durable {
		maps.DeleteFunc(records, func(_ uint64, record process.Record) bool {
			_, folder := record.(rig.Folder)
			return folder
		})
	}
}
