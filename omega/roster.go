package omega

import (
	"slices"

	"paxon/process"
)

// Roster is a configuration as Ω needs it. The heartbeats go to Net.All, which may have more processes.
type Roster struct {
	// Voters count for the quorum that must hear a leader.
	Voters []process.ID
	// Leads says that this process may lead.
	Leads bool
	// Preferred ranks before all others while it has the epoch PreferredEpoch. It is 0 for none. A process
	// that restarts loses the preference, so OM1 holds.
	Preferred      process.ID
	PreferredEpoch process.Incarnation
}

// hurry is the state of a handover. For some intervals after a change of the roster, a process sends a
// heartbeat as soon as it has news. A handover then takes round trips, and not intervals.
type hurry struct {
	beats  int // So many regular heartbeats are left.
	fit    bool
	trusts process.ID
}

const hurriedBeats = 3

func (d *Detector) roster() Roster {
	if d.hooks.Roster == nil {
		return Roster{Voters: d.net.All(), Leads: true}
	}
	return d.hooks.Roster()
}

// enrol makes others those of Net.All.
func (d *Detector) enrol() {
	all := d.net.All()
	if more := int(all[len(all)-1]) - len(d.others); more > 0 {
		d.epochs = slices.Concat(d.epochs, make([]process.Incarnation, more))
		d.others = append(d.others, make([]*other, more)...)
	}
	for i, o := range d.others {
		switch p := process.ID(i + 1); {
		case p != d.net.Self() && slices.Contains(all, p):
			if o == nil {
				o = &other{id: p, timeout: d.config.Timeout}
				o.suspect = func() { d.suspect(o) }
				d.others[i] = o
			}
		case o != nil:
			d.others[i] = nil
			o.cancel()
		}
	}
	d.hears = nil
}

// reconfigured follows a change of the roster.
func (d *Detector) reconfigured() {
	d.enrol()
	d.hurry.beats = hurriedBeats
	d.choose()
	d.send(true)
}

// tellNews sends a heartbeat during a handover, if the last one is out of date.
func (d *Detector) tellNews() {
	if h := d.hurry; h.beats > 0 && (h.fit != d.Fit() || h.trusts != d.trusted) {
		d.send(true)
	}
}
