package liar

import "paxon/seasons"

// Config configures a process that lies by itself.
type Config struct {
	// Lies are told all the time, from the start. With nil the process draws from all kinds, and changes its
	// lies about twice in each time-out of the election.
	Lies []Lie
	Seed uint64
	// Told hears of each lie that begins, on the event loop. It may be nil.
	Told func(text string)
}

// Equivocator is the lies of a process that signs two values for each instance that it leads. The correct
// processes then get Evidence against it. One liar cannot depose a correct leader, so the caller has to: a
// leader that restarts gives up its view.
func Equivocator() []Lie { return []Lie{Equivocate} }

// Variant is a variant whose processes lie. It has the same name, messages and records, so such a process
// joins a cluster of correct ones. The variant must have Liars.
func Variant(v seasons.Variant, c Config) seasons.Variant {
	lying := v
	lying.Tap = func(h seasons.Host) seasons.Tap {
		f := New(v, h, c.Told)
		f.started = forging{f, &dice{c.Seed + uint64(h.Incarnation)<<32}}.keepLying(c.Lies)
		return f
	}
	return lying
}

// keepLying returns the function that tells the first lies. A timer tells the others.
func (f forging) keepLying(lies []Lie) func() {
	timeout := f.host.Options.Omega.Timeout
	var repeated []Lie
	var again func()
	again = func() {
		f.Tell(f.plan(repeated, timeout))
		f.host.Clock.After(1+f.within(timeout), again)
	}
	return func() {
		for _, l := range lies {
			if k, _ := l.kind(); k.do != nil {
				repeated = append(repeated, l)
			} else {
				f.Tell(Plan{Lie: l, Seed: f.roll()})
			}
		}
		if lies == nil {
			repeated = Lies()
		}
		if len(repeated) > 0 {
			again()
		}
	}
}
