package sim

import (
	"slices"

	"paxon/register"
)

// The properties that a Session checks besides those of Monitor. NoLoop ends the session, as NoPanic does.
const (
	NoLoop   = "Hygiene: no endless loop" // The parts let time pass, and their messages do not multiply.
	Progress = "Progress"                 // In the end, each operation of a live process returns.
)

// Standing is the state of a property.
type Standing string

// The states.
const (
	Holds  Standing = "holds" // So far.
	Waits  Standing = "waits" // It must hold in the end, which has not come yet.
	Fallen Standing = "fallen"
)

// Property is a property in a Session. The detail of one that waits says what is still owed.
type Property struct {
	Violation
	Standing Standing
	// Event is the number of the event in which the property fell.
	Event int
	// Witnesses are the observations that made it fall, the oldest first.
	Witnesses []Witness
}

// Witness is an observation with the number of its event.
type Witness struct {
	Observation
	Event int
}

// verdict keeps the first violation of each property.
type verdict struct {
	agenda  *agenda
	seen    []Witness
	fallen  []Property
	stopped bool // By NoPanic or NoLoop.
}

func (v *verdict) watch(m *Monitor, a *agenda) {
	v.agenda, m.verdict = a, v
	m.seen.each = func(violation Violation, named []any) {
		if v.find(violation.Property) == nil {
			v.fall(violation, v.witnesses(named))
		}
	}
}

func (v *verdict) see(o Observation) { v.seen = append(v.seen, Witness{o, v.agenda.event}) }

func (v *verdict) find(property string) *Property {
	for n := range v.fallen {
		if v.fallen[n].Property == property {
			return &v.fallen[n]
		}
	}
	return nil
}

func (v *verdict) fall(violation Violation, witnesses []Witness) {
	if v.find(violation.Property) != nil {
		return
	}
	w := v.agenda.world
	violation.At = w.now
	v.fallen = append(v.fallen, Property{violation, Fallen, v.agenda.event, witnesses})
	w.Trace.Event(w.now, TraceEvent{Event: "violation", Text: violation.Property + ": " + violation.Detail})
}

func (v *verdict) stop(violation Violation) {
	v.stopped = true
	v.fall(violation, nil)
}

// witnesses are the last observation, and the earlier one that it contradicts, if there is one.
func (v *verdict) witnesses(named []any) []Witness {
	last := v.seen[len(v.seen)-1]
	for _, w := range slices.Backward(v.seen[:len(v.seen)-1]) {
		if contradicts(last.Observation, w.Observation, named) {
			return []Witness{w, last}
		}
	}
	return []Witness{last}
}

// contradicts says whether an earlier observation is the one that a violation names beside the last one.
func contradicts(last, earlier Observation, named []any) bool {
	differs := earlier.Kind == last.Kind && !slices.Equal(earlier.Value, last.Value)
	isNamed := slices.ContainsFunc(named, func(value any) bool {
		k, is := value.(register.Round)
		return is && k == earlier.Round
	})
	switch {
	case earlier.Instance != last.Instance:
		return false
	case last.Kind == Deliver:
		return differs
	case last.learns() || earlier.learns():
		return last.decides() && earlier.decides() && !slices.Equal(earlier.Value, last.Value)
	case last.Kind == InvokePropose:
		return earlier.Kind == InvokePropose && isNamed
	}
	return isNamed && earlier.OK && (earlier.Round != last.Round || differs) &&
		(earlier.Kind == ReturnPropose) == (last.Kind == ReturnPropose)
}

// Fallen lists the properties that have fallen, in that order. The caller must not change them.
func (s *Session) Fallen() []Property { return s.verdict.fallen }

// Observations lists all observations so far. The caller must not change them.
func (s *Session) Observations() []Witness { return s.verdict.seen }

// Properties lists all properties of the level and of the variant, the most important first.
func (s *Session) Properties() []Property {
	always, eventually := s.rig.Properties()
	if len(s.Calls()) > 0 {
		always = slices.Concat(always, s.player.plan.judged)
	}
	owed := s.unpaid()
	var all []Property
	for _, name := range slices.Concat(always, eventually, []string{NoPanic, NoLoop}) {
		p := Property{Property: name, Standing: Holds}
		n := slices.IndexFunc(owed, func(v Violation) bool { return v.Property == name })
		switch fallen := s.verdict.find(name); {
		case fallen != nil:
			p = *fallen
		case n >= 0:
			p.Violation, p.Standing = owed[n], Waits
		case !s.Healed() && slices.Contains(eventually, name):
			p.Standing = Waits
		}
		all = append(all, p)
	}
	return all
}

// Settled says whether the faults have healed, and no property waits any more. With failover the
// leader must also have stayed for a while, as in Run.
func (s *Session) Settled() bool {
	calm := !s.world.failsOver || s.verdict.stopped || s.world.now >= s.deadline || s.player.monitor.calmed()
	return s.Healed() && calm && len(s.unpaid()) == 0
}

// unpaid lists what is owed for properties that have not fallen.
func (s *Session) unpaid() []Violation {
	if s.verdict.stopped {
		return nil
	}
	return slices.DeleteFunc(s.rig.Owed(), func(v Violation) bool {
		return s.verdict.find(v.Property) != nil
	})
}

// demand makes the properties fall for which something is still owed.
func (s *Session) demand() {
	for _, v := range s.unpaid() {
		s.verdict.fall(v, nil)
	}
}
