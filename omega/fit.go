package omega

import (
	"slices"

	"paxon/process"
)

// This file decides whether a process is fit to lead (trap 3).

// Fit reports whether this process is able to lead:
//
//   - The roster lets it, and its storage makes progress.
//   - Enough voters hear it, or Config.Alone says that none need to. Voters that catch up count only if
//     the others have no quorum without them.
//   - It lags behind no process that it hears and is heard by. From such a process it can get what it
//     lacks.
func (d *Detector) Fit() bool {
	r := d.roster()
	if slices.ContainsFunc(d.others, func(o *other) bool { return o.inTouch() && d.lags(o) }) {
		return false
	}
	heardBy := d.heardBy(r, (*other).inTouch)
	return r.Leads && d.healthy &&
		(d.leadsAlone() || d.hooks.Enough.Both(r.Voters, heardBy) && !d.hindered(r.Voters, heardBy))
}

// inTouch reports whether another process hears this one, and is heard by it. It is false for nil.
func (o *other) inTouch() bool { return o != nil && o.onList && o.hearsMe }

// heardBy is this process, and the voters that are in touch with it and count.
func (d *Detector) heardBy(r Roster, counts func(o *other) bool) []process.ID {
	some := append(make([]process.ID, 0, len(r.Voters)), d.net.Self())
	for _, o := range d.others {
		if o.inTouch() && counts(o) && slices.Contains(r.Voters, o.id) {
			some = append(some, o.id)
		}
	}
	return some
}

// leadsAlone reports whether a process is fit although it is in touch with nobody.
func (d *Detector) leadsAlone() bool { return d.config.Alone && !d.hooks.Elected }

// deaf reports whether another process has not heard this one for its time-out. With Config.Alone it is fit
// all the same, but it would get nothing that this process forwards. The time-out spares a process that has
// just started or reconnected, because its first heartbeats list nobody.
func (o *other) deaf() bool { return !o.hearsMe && o.unheard > o.timeout }

// countUnheard counts an interval for a regular heartbeat that ought to list this process, and does not. The
// own clock would not do, because the heartbeats that list it may be waiting in a full link.
func (d *Detector) countUnheard(o *other, early bool) {
	switch {
	case !d.leadsAlone() || !d.healthy || !o.met || o.hearsMe:
		o.unheard = 0
	case !early && !o.deaf():
		o.unheard += d.config.Interval
	}
}

// lags reports whether this process is too far behind another one to lead. Each of three rules is enough.
func (d *Detector) lags(o *other) bool {
	// The other process is ahead by more instances than Config.Lag.
	if o.ahead {
		return true
	}
	// This process gets new instances much later. That counts only if the other one could lead, or has a
	// leader elsewhere. A late leader is better than none.
	trustsAnother := o.trusts != 0 && o.trusts != d.net.Self()
	hasAlternative := o.fit || trustsAnother
	if hasAlternative && d.hooks.Trails != nil && d.hooks.Trails(o.id) {
		return true
	}
	// A higher layer has its own reason. A replica may need a snapshot of the other process, for example.
	return d.hooks.Lags != nil && d.hooks.Lags(o.id)
}

// hindered reports whether this process is heard by a quorum only with processes that catch up, while a fit
// process hears a quorum of others. Some links of this process are then cut.
func (d *Detector) hindered(voters, heardBy []process.ID) bool {
	behind := func(p process.ID) bool {
		o := d.other(p)
		return o != nil && o.hearsMe && !o.fit && d.hooks.Behind(p)
	}
	if d.hooks.Behind == nil || len(heardBy) == len(voters) ||
		d.hooks.Enough.Both(voters, slices.DeleteFunc(heardBy, behind)) {
		return false
	}
	useless := func(p process.ID) bool {
		return p == d.net.Self() || behind(p) || !slices.Contains(voters, p)
	}
	return slices.ContainsFunc(d.others, func(o *other) bool {
		return o != nil && o.fit &&
			d.hooks.Enough.Both(voters, slices.DeleteFunc(slices.Clone(o.hears), useless))
	})
}

// compare finds out from a heartbeat whether its sender is fit, and whether it hears this process.
func (d *Detector) compare(o *other, h Heartbeat, early bool) {
	heardMe := o.hearsMe
	o.fit, o.trusts, o.stays = h.Fit, h.Trusts, h.Extra(stays) != nil
	if !early && d.incumbent != 0 {
		o.beats = min(o.beats+1, confirmingBeats)
	}
	o.hearsMe = slices.Contains(h.Hears, d.net.Self())
	d.countUnheard(o, early)
	if (!o.met || o.hearsMe && !heardMe) && d.hooks.Met != nil {
		d.hooks.Met(o.id, h.Progress)
	}
	if o.met = true; d.hooks.Behind != nil {
		o.hears = h.Hears
	}
	if d.config.Lag > 0 && (!heardMe || d.trusted != d.net.Self()) {
		d.countLag(o, h, early)
	}
}

// countLag is the rule of Config.Lag. A process counts as ahead until two regular heartbeats in a row say
// otherwise. After the first one, this process may still lack what was decided while it caught up.
func (d *Detector) countLag(o *other, h Heartbeat, early bool) {
	own, before := d.hooks.Progress().Next, o.wasAhead
	now := h.Progress.Next > own && h.Progress.Next-own > d.config.Lag
	if early && !now {
		return
	}
	o.wasAhead = now
	o.ahead = o.wasAhead || before
}
