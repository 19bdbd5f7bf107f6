package seasons

import (
	"fmt"
	"slices"

	"paxon/consensus"
	"paxon/leader"
	"paxon/omega"
	"paxon/process"
	"paxon/quorum"
	"paxon/register"
	"paxon/retransmit"
	"paxon/tob"
)

// This file finds a season whose part never runs, because another season replaces it or decides without it.

// Dropped returns an error if Compose has found that the part of a season never runs. The error matches
// ErrUnsound, and Check returns it too.
func (v Variant) Dropped() error { return v.dropped }

// slot is one constructor of a variant.
type slot struct {
	name string
	code string // Go cannot compare functions, only the addresses of their code.
	idle bool   // The variant decides without this part.
	trap func() // Makes the constructor panic with reached.
	call func(h Host, c register.Config)
}

// reached ends a trial as soon as a wrapper calls the constructor below it.
type reached struct{}

func code(constructor any) string { return fmt.Sprintf("%p", constructor) }

func slots(v *Variant) []slot {
	type registerNet = retransmit.Net[register.Message]
	proposeless := slices.Contains(v.Relaxes, NoProposes)
	roundless := proposeless || v.Rows || slices.Contains(v.Relaxes, NoRounds)
	return []slot{{"Retransmit", code(v.Retransmit), false, func() {
		v.Retransmit = func(Host, retransmit.Config) retransmit.Module { panic(reached{}) }
	}, func(h Host, _ register.Config) {
		v.Retransmit(h, h.Options.Retransmit)
	}}, {"Registers", code(v.Registers), roundless, func() {
		v.Registers = func(Host, registerNet, register.Config) register.Array { panic(reached{}) }
	}, func(h Host, c register.Config) {
		v.Registers(h, inertLinks[register.Message](h), c)
	}}, {"Consensus", code(v.Consensus), proposeless, func() {
		v.Consensus = func(Host, register.Array, register.Config) consensus.Array { panic(reached{}) }
	}, func(h Host, c register.Config) {
		v.Consensus(h, nil, c)
	}}, {"Omega", code(v.Omega), false, func() {
		v.Omega = func(Host, process.Net[omega.Heartbeat], omega.Config, omega.Hooks) omega.Part {
			panic(reached{})
		}
	}, func(h Host, _ register.Config) {
		v.Omega(h, inertLinks[omega.Heartbeat](h), h.Options.Omega, omega.Hooks{})
	}}, {"Leader", code(v.Leader), false, func() {
		v.Leader = func(Host, omega.Part) leader.Leader { panic(reached{}) }
	}, func(h Host, _ register.Config) {
		v.Leader(h, nil)
	}}, {"Broadcast", code(v.Broadcast), false, func() {
		v.Broadcast = func(Host, tob.Parts) *tob.TOB { panic(reached{}) }
	}, func(h Host, _ register.Config) {
		v.Broadcast(h, tob.Parts{Net: inertLinks[tob.Message](h), History: h.History})
	}}}
}

// step is the Apply or the Finish of a season, with the variant that it gets.
type step struct {
	Season
	change func(Variant) Variant
	before Variant
}

// replaces reports whether a step sets a constructor that does not call the one below it, at any process.
// The trial runs no code of another season. A wrapper runs only up to that call, so it keeps no inert part.
func (s step) replaces(slot int) bool {
	v, plain := s.before, Paxos()
	v.Retransmit, v.Registers, v.Consensus = plain.Retransmit, plain.Registers, plain.Consensus
	v.Omega, v.Leader, v.Broadcast, v.Own, v.Tap = plain.Omega, plain.Leader, plain.Broadcast, nil, nil
	slots(&v)[slot].trap()
	if panicOf(func() { v = s.change(v) }) != nil {
		return false // The step builds on the parts of other seasons.
	}
	n := v.Roles.Processes(3)
	for n < quorum.MaxEnumerated && s.Check != nil && s.Check(n) != nil {
		n++
	}
	all, o := quorum.Processes(n), DefaultOptions()
	return !slices.ContainsFunc(all, func(p process.ID) bool {
		h := v.Needs(inertHost(p, all))
		end := panicOf(func() { slots(&v)[slot].call(h, v.RegisterConfig(all, o.Limits)) })
		if end != nil && end != (reached{}) { // The constructor needs the other parts.
			end = panicOf(func() { v.Build(inertHost(p, all), o) })
		}
		return end != nil
	})
}

func panicOf(f func()) (value any) {
	defer func() { value = recover() }()
	f()
	return nil
}

// authors has, by slot, the last season that has set the constructor, and the one that has made it idle.
type authors [6]struct{ last, idler string }

// take takes a step, and notes in the result if a part is dropped.
func (a *authors) take(s step) Variant {
	var reason string
	for i, part := range slots(&s.before) {
		if last := a[i].last; last != "" && last != s.Name && s.replaces(i) {
			reason = fmt.Sprintf("%s replaces Variant.%s, so the part of %s never runs: expected one of "+
				"the two seasons, or a higher Season.Layer for %[3]s than for %[1]s if it is a wrapper",
				s.Name, part.name, last)
		}
	}
	v := s.change(s.before)
	before := slots(&s.before)
	for i, part := range slots(&v) {
		author, earlier := &a[i], a[i].last
		if part.code != before[i].code {
			author.last = s.Name
		}
		if part.idle && !before[i].idle {
			author.idler = s.Name
		}
		for _, of := range []string{earlier, author.last} {
			if part.idle && of != "" && of != author.idler {
				reason = fmt.Sprintf("%s decides without Variant.%s, so the part of %s never runs: "+
					"expected one of the two seasons", author.idler, part.name, of)
			}
		}
	}
	if v.Omega != nil && code(v.Omega) != code(s.before.Omega) {
		v.Omega = layered(v.Omega)
	}
	if v.dropped = s.before.dropped; v.dropped == nil && reason != "" {
		v.dropped = fmt.Errorf("%w: %s", ErrUnsound, reason)
	}
	return v
}
