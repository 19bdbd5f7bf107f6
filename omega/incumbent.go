package omega

import (
	"slices"

	"paxon/process"
)

// With flexible quorums, a leader can lose its read quorum and keep a write quorum. It is then not fit. But
// if it has finished phase 1 (Hooks.Prepared), it can still decide, and no other process may be able to.
// Such a leader stays as the incumbent, and its heartbeats say so by an Extra.
//
// A fit process replaces the incumbent, but not at once. It may be fit only because it has not yet noticed
// the same crashes. Its phase 1 could then never finish, and would abort the round of the incumbent.

const (
	// stays is the name of that Extra.
	stays = "stays"
	// confirmingBeats is how many regular heartbeats show that a process is up, once there is an incumbent.
	// One may have been in flight at its crash. And a process that returns needs two to make the incumbent
	// fit again.
	confirmingBeats = 3
)

// Incumbency is a Part that may trust a leader without a read quorum. An election cannot expect the votes of
// a read quorum for that leader.
type Incumbency interface {
	// TrustsIncumbent reports whether Trusted is such a leader.
	TrustsIncumbent() bool
}

// TrustsIncumbent implements Incumbency.
func (d *Detector) TrustsIncumbent() bool { return d.incumbent != 0 && d.incumbent == d.trusted }

// orIncumbent returns the incumbent, unless there is none, or best takes over. Best is the best fit process.
func (d *Detector) orIncumbent(best process.ID, r Roster) process.ID {
	if d.hooks.Prepared == nil || d.hooks.Enough == nil {
		return best
	}
	before := d.incumbent
	d.incumbent = d.findIncumbent(r)
	for _, o := range d.others {
		if o != nil && (d.incumbent != before || !o.hearsMe) {
			o.beats = 0
		}
	}
	if d.incumbent == 0 || d.takesOver(best, r) {
		return best
	}
	return d.incumbent
}

// findIncumbent returns 0 if there is none. A leader that has once given up does not become the incumbent.
func (d *Detector) findIncumbent(r Roster) process.ID {
	self := d.net.Self()
	loyal := func(o *other) bool { return o.trusts == self || o.trusts == 0 }
	if d.trusted == self && r.Leads && d.healthy &&
		!d.hooks.Enough.Both(r.Voters, d.heardBy(r, (*other).inTouch)) &&
		d.hooks.Enough(false, r.Voters, d.heardBy(r, loyal)) && d.hooks.Prepared() {
		return self
	}
	i := slices.IndexFunc(d.others, func(o *other) bool { return o != nil && o.onList && o.stays })
	return process.ID(i + 1)
}

// takesOver reports whether a fit process replaces the incumbent. It decides that, and the others follow.
func (d *Detector) takesOver(best process.ID, r Roster) bool {
	if best != d.net.Self() {
		return best != 0 && d.other(best).trusts == best
	}
	confirmed := func(o *other) bool { return o.beats >= confirmingBeats }
	return d.trusted == best || d.hooks.Enough.Both(r.Voters, d.heardBy(r, confirmed))
}
