package seasons

import (
	"fmt"
	"slices"

	"paxon/consensus"
	"paxon/leader"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/tob"
)

// This file finds a season whose part never runs, because another season replaces it or decides without it.
// It calls no constructor. Seasons declare what they replace, and Build shows the rest.
//
// Compose does not reorder the seasons to save a lost wrapper. A directory may have run the variant without
// that wrapper, which could misread its data.

// Dropped returns an error if Compose has found that the part of a season never runs. The error matches
// ErrUnsound, and Check returns it too.
func (v Variant) Dropped() error { return v.dropped }

// DroppedAt is Dropped for undeclared replacements. It takes the processes of a finished run, and reports a
// part that none has built. It returns nil if constructors of the variant were changed after Compose.
func (v Variant) DroppedAt(processes []*Process) error {
	for _, w := range v.warnings {
		built := func(p *Process) bool { return !slices.Contains(*p.unbuilt, w) }
		if len(processes) > 0 && !slices.ContainsFunc(processes, built) && v.composed == v.parts() {
			return fmt.Errorf("%w: %s", ErrUnsound, w.refusal())
		}
	}
	return nil
}

// Replacing declares in a Season.Apply that the season sets these constructors of the variant, and never
// calls the earlier ones: v = v.Replacing(v.Leader). If another season has set one of them before, the mix
// is refused: see Dropped. Replacing panics on an argument that is no constructor.
func (v Variant) Replacing(constructors ...any) Variant {
	for _, c := range constructors {
		i := slices.IndexFunc(slots(&v), func(s slot) bool { return s.fits(c) })
		if i < 0 {
			panic(fmt.Sprintf("seasons: Replacing got a %T: expected a constructor, such as v.Leader", c))
		}
		v.replacing[i] = true
	}
	return v
}

const slotCount = 6

// slot is one constructor of a variant, as it was when slots was called.
type slot struct {
	name    string
	code    string // Go cannot compare functions, only the addresses of their code.
	idle    bool   // The variant decides without this part.
	fits    func(constructor any) bool
	watch   func(w warning) // Makes each call of the constructor withdraw the warning.
	restore func()
}

func code(constructor any) string { return fmt.Sprintf("%p", constructor) }

func slotOf[F any](name string, field *F, idle bool, watch func(warning)) slot {
	was := *field
	fits := func(c any) bool { _, is := c.(F); return is }
	return slot{name, code(was), idle, fits, watch, func() { *field = was }}
}

func slots(v *Variant) []slot {
	was := *v
	proposeless := slices.Contains(v.Relaxes, NoProposes)
	roundless := proposeless || v.Rows || slices.Contains(v.Relaxes, NoRounds)
	return []slot{slotOf("Retransmit", &v.Retransmit, false, func(w warning) {
		if was.Retransmit != nil {
			v.Retransmit = func(h Host, c retransmit.Config) retransmit.Module {
				return was.Retransmit(w.withdraw(h), c)
			}
		}
	}), slotOf("Registers", &v.Registers, roundless, func(w warning) {
		v.Registers = func(h Host, net retransmit.Net[register.Message], c register.Config) register.Array {
			return was.Registers(w.withdraw(h), net, c)
		}
	}), slotOf("Consensus", &v.Consensus, proposeless, func(w warning) {
		v.Consensus = func(h Host, r register.Array, c register.Config) consensus.Array {
			return was.Consensus(w.withdraw(h), r, c)
		}
	}), slotOf("Omega", &v.Omega, false, func(w warning) {
		v.Omega = func(h Host, net process.Net[omega.Heartbeat], c omega.Config, k omega.Hooks) omega.Part {
			return was.Omega(w.withdraw(h), net, c, k)
		}
	}), slotOf("Leader", &v.Leader, false, func(w warning) {
		v.Leader = func(h Host, o omega.Part) leader.Leader { return was.Leader(w.withdraw(h), o) }
	}), slotOf("Broadcast", &v.Broadcast, false, func(w warning) {
		v.Broadcast = func(h Host, parts tob.Parts) *tob.TOB { return was.Broadcast(w.withdraw(h), parts) }
	})}
}

// warning says that a season has not called the constructor of an earlier one. It is no refusal, because a
// wrapper may do so later, or only at other processes.
type warning struct{ season, slot, earlier string }

func (w warning) String() string {
	return fmt.Sprintf("%s has not called the earlier Variant.%s, so the part of %s does not run unless it "+
		"is built later: a season that replaces a part takes Season.Layer -1", w.season, w.slot, w.earlier)
}

func (w warning) refusal() string {
	return fmt.Sprintf("%s replaces Variant.%s, so the part of %s never runs: expected one of the two "+
		"seasons, or a higher Season.Layer for %[3]s than for %[1]s if it is a wrapper",
		w.season, w.slot, w.earlier)
}

// withdraw takes the warning from those that Build has left at the host, and returns the host.
func (w warning) withdraw(h Host) Host {
	if open, is := h.place[(*[]warning)(nil)].(*[]warning); is {
		*open = slices.DeleteFunc(*open, func(other warning) bool { return other == w })
	}
	return h
}

// authors has, by slot, the last season that has set the constructor, and the one that has made it idle.
type authors [slotCount]struct{ last, idler string }

// take calls the Apply or the Finish of a season once, and notes in the result if a part is dropped.
func (a *authors) take(season string, change func(Variant) Variant, v Variant) Variant {
	before, dropped := slots(&v), v.dropped
	keepMarks(&v, func() {
		for i, part := range before {
			if last := a[i].last; last != "" && last != season {
				part.watch(warning{season, part.name, last})
			}
		}
	})
	v.replacing = [slotCount]bool{}
	given, givenOmega := slots(&v), code(v.Omega)
	v = change(v)
	if v.Omega != nil && code(v.Omega) != givenOmega {
		v.Omega = layered(v.Omega)
	}
	var reason string
	for i, part := range slots(&v) {
		author, earlier := &a[i], a[i].last
		if part.code != given[i].code {
			author.last = season
		}
		switch {
		case given[i].code == before[i].code: // No other season's constructor is watched.
		case part.code == given[i].code:
			keepMarks(&v, before[i].restore)
		case v.replacing[i]:
			reason = warning{season, part.name, earlier}.refusal()
		default:
			v.warnings = append(slices.Clip(v.warnings), warning{season, part.name, earlier})
		}
		if part.idle && !before[i].idle {
			author.idler = season
		}
		for _, of := range []string{earlier, author.last} {
			if part.idle && of != "" && of != author.idler {
				reason = fmt.Sprintf("%s decides without Variant.%s, so the part of %s never runs: "+
					"expected one of the two seasons", author.idler, part.name, of)
			}
		}
	}
	if v.dropped, v.composed = dropped, v.parts(); dropped == nil && reason != "" {
		v.dropped = fmt.Errorf("%w: %s", ErrUnsound, reason)
	}
	return v
}
