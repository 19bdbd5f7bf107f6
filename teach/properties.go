package teach

import (
	"cmp"
	"slices"
	"strings"

	"paxon/sim"
	"paxon/sim/tell"
)

// Property is the state of a property, in words.
type Property struct {
	Name     string       `json:"name"`  // As the checkers have it.
	Short    string       `json:"short"` // A word or two.
	Promise  string       `json:"promise"`
	Standing sim.Standing `json:"standing"`
	Detail   string       `json:"detail,omitempty"` // The violation, or what is still owed.
	Reason   string       `json:"reason,omitempty"`
	Moments  []Moment     `json:"moments,omitempty"`
}

// Moment is an event with its sentence.
type Moment struct {
	Event int    `json:"event"`
	Role  string `json:"role"`
	Text  string `json:"text"`
}

// causeRole is that of the moment which has led to a violation.
const causeRole = "The cause"

// Promise gives a property a short name, and says in a sentence what it promises. An unknown property has its
// name for both.
func Promise(property string) (short, sentence string) {
	for _, p := range [][3]string{
		{sim.ConsensusAgreement, "agreement", "No two processes decide different values in one instance."},
		{sim.ConsensusValidity, "validity", "A decided value was proposed by some process."},
		{
			sim.ConsensusTermination, "higher rounds win",
			"A propose aborts only for a higher round, and never commits after a higher one.",
		},
		{sim.RoundOnce, "unique rounds", "A round belongs to one propose for ever."},
		{sim.WriteCommit, "writes stay", "A written value stays readable until another is written."},
		{
			sim.ReadCommit, "reads are real",
			"A read returns only a value that was written, in its own round or a lower one.",
		},
		{sim.ReadWriteCommit, "promises are kept", "After an operation commits, no lower round commits."},
		{sim.ReadWriteAbort, "no needless abort", "An operation aborts only if a higher round exists."},
		{sim.TotalOrder, "total order", "All processes deliver the same messages in the same order."},
		{sim.Validity, "at most once", "A delivered message was broadcast, and has one position."},
		{sim.ClientOrder, "client order", "The messages of one client are delivered in their order."},
		{sim.StableOrder, "stable order", "Conflicting messages are stable in the order of their delivery."},
		{sim.Termination, "termination", "In the end, a process that stays up delivers its own messages."},
		{
			sim.Agreement, "all catch up",
			"In the end, every process that is up delivers what any has delivered.",
		},
		{
			sim.EventualLeadership, "one leader",
			"In the end, all processes elect the same process that is up.",
		},
		{sim.FewHeartbeats, "few heartbeats", "Only a bounded number of heartbeats leave in one interval."},
		{sim.Quiet, "quiet", "In the end, the processes send only their regular heartbeats."},
		{sim.Progress, "progress", "In the end, every operation of a process that is up returns."},
		{sim.NoPanic, "no panic", "No order of messages and crashes makes a part panic."},
		{sim.NoLoop, "no endless loop", "The parts come to rest between two timers."},
	} {
		if p[0] == property {
			return p[1], p[2]
		}
	}
	return familyPromise(property)
}

// Properties lists the properties at the present event. The fallen ones come first.
func (r *Run) Properties() []Property {
	var fallen, others []Property
	for _, p := range r.session.Properties() {
		if p.Standing == sim.Fallen {
			fallen = append(fallen, r.worded(p))
		} else {
			others = append(others, r.worded(p))
		}
	}
	return append(fallen, r.kind.ordered(others)...)
}

// gravest is the most important property that has fallen at the present event, nil if none has.
func (r *Run) gravest() *sim.Property { return gravestIn(r.session) }

func gravestIn(s *sim.Session) *sim.Property {
	for _, p := range s.Properties() {
		if p.Standing == sim.Fallen {
			return &p
		}
	}
	return nil
}

func (r *Run) worded(p sim.Property) Property {
	say := r.unbracketed
	short, promise := Promise(p.Property)
	shown := Property{
		Name: p.Property, Short: say(short), Promise: say(cmp.Or(r.promises[p.Property], promise)),
		Standing: p.Standing,
		Detail:   say(tell.Pretty(p.Detail)),
	}
	if p.Property == sim.NoPanic { // The text of a panic is that of the part's author.
		shown.Detail = tell.Pretty(p.Detail)
	}
	if p.Standing != sim.Fallen {
		return shown
	}
	r.kind.explain(r, p, &shown)
	shown.Moments = append(shown.Moments, r.moment("The violation", p.Event))
	return shown
}

// unbracketed is chart.say, without the brackets of batches.
func (r *Run) unbracketed(text string) string {
	text = strings.ReplaceAll(text, `["`, `"`)
	text = strings.ReplaceAll(text, `"]`, `"`)
	return r.chart().say(text)
}

// moment tells the column of an event.
func (r *Run) moment(role string, event int) Moment {
	c := r.chart()
	end := max(event, c.columns[c.of[event]].last)
	return Moment{end, role, r.sentence(end)}
}

func (r *Run) reason(p sim.Property) tell.Reason {
	reason, known := r.reasons[p.Property]
	if !known {
		end := slices.IndexFunc(r.trace, func(e sim.TraceEvent) bool {
			return e.Event == "violation" && strings.HasPrefix(e.Text, p.Property+":")
		})
		reason = tell.Why(r.trace[:end+1])
		r.reasons[p.Property] = reason
	}
	return reason
}
