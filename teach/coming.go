package teach

import (
	"strconv"

	"paxon/sim"
	"paxon/sim/tell"
)

// Coming is an event that can happen.
type Coming struct {
	Key  string   `json:"key"` // For orders and for "explain", such as "#7".
	Text string   `json:"text"`
	Kind string   `json:"kind"` // The style of a message, or "timer", "disk" or "plan".
	Held bool     `json:"held,omitempty"`
	Vain bool     `json:"vain,omitempty"` // It is a retransmission that cannot arrive.
	Can  []string `json:"can,omitempty"`  // The verbs of the orders that are possible.
}

// mostComing is how many coming events a view lists.
const mostComing = 60

// coming lists the events that can happen, and the arrows of those in flight. It counts the folded ones.
func (r *Run) coming() (list []Coming, arrows []Arrow, folded int) {
	c := r.chart()
	for _, e := range r.session.Coming() {
		if !e.Held && c.hides(e) || len(list) == mostComing {
			folded++
			continue
		}
		shown := Coming{
			Key: "#" + strconv.Itoa(e.ID), Text: c.say(describe(e)), Kind: string(e.Source),
			Held: e.Held, Vain: r.isVain(e), Can: r.verbs(e),
		}
		a := Arrow{
			Key: shown.Key, Begin: c.x(e.Cause), From: int(e.From), To: int(e.To),
			Kind: c.kindOf(e.Message, e.Text()), Value: c.valueOf(e.Text(), e.Cause),
		}
		if a.Fate = "flying"; e.Held {
			a.Fate = "held"
		}
		switch {
		case e.Source == sim.OfLink:
			shown.Kind, arrows = a.Kind, append(arrows, a)
		case e.Name == sim.DiskWrite:
			a.From, a.To = a.To, c.diskLane(e.Disk)
			arrows = append(arrows, a)
		}
		list = append(list, shown)
	}
	return list, arrows, folded
}

// plans lists the next interventions by hand that the schedule has.
func (r *Run) plans() (list []Coming) {
	const most = 4
	plans := r.session.Plans()
	for n, i := range plans[:min(most, len(plans))] {
		text := r.chart().say(tell.Pretty(i.What()))
		list = append(list, Coming{Key: "plan " + strconv.Itoa(n), Text: text, Kind: string(sim.OfSchedule)})
	}
	return list
}

// hides says whether a coming event is folded.
func (c *chart) hides(e sim.Coming) bool {
	switch {
	case c.run.style.unfolded:
		return false
	case e.Source == sim.OfLink:
		return !e.ToSelf() && c.folded(e.Text(), e.From, e.To) || c.run.turns[e.Cause].vain
	case e.Name == sim.Retransmission:
		return !c.run.awaitsRetransmission(e)
	case e.Name == sim.TimeOut: // Only the one for its leader makes a process act.
		return c.run.leader(e.To) != e.From
	}
	return e.Name == sim.Beat || e.Name == sim.Acknowledgement
}

// awaitsRetransmission says whether only a timer can bring a queued message to its receiver.
func (r *Run) awaitsRetransmission(timer sim.Coming) bool {
	for _, e := range r.session.Coming() {
		underWay := e.From == timer.To && e.To == timer.From &&
			(e.Source == sim.OfLink || e.Name == sim.Acknowledgement)
		answer := e.From == timer.From && e.To == timer.To && e.Source == sim.OfLink
		if !e.Held && (underWay || answer) {
			return false
		}
	}
	links := r.inside(timer.To).links()
	return links == nil || timer.From == 0 || links.Kept(timer.From) > 0
}

// verbs lists the orders that a coming event takes.
func (r *Run) verbs(e sim.Coming) (can []string) {
	for _, v := range aimedVerbs() {
		if e.Source != sim.OfSchedule && r.session.Possible(r.session.Aim(v.act, e)) == nil {
			can = append(can, v.verb)
		}
	}
	return can
}

type aimedVerb struct {
	verb string
	act  sim.Act
}

func aimedVerbs() []aimedVerb {
	return []aimedVerb{
		{"now", sim.ActNow},
		{"lose", sim.ActLoss},
		{"double", sim.ActCopy},
		{"hold", sim.ActHold},
		{"move", sim.ActMove},
	}
}
