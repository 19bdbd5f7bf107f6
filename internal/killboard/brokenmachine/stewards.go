package brokenmachine

import (
	"slices"
	"time"

	"paxon/internal/steward"
	"paxon/machine/machinetest/rig"
	"paxon/omega"
	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// stewards lists the processes whose automatic edits do harm.
func stewards() []Part {
	broken := func(name, broken string, change func(*flawedSteward), property string) Part {
		p := part(name, broken, "", nil, property)
		p.Change = rig.Change{Joins: true, Whole: func(v seasons.Variant) seasons.Variant {
			return withSteward(v, change)
		}}
		return p
	}
	tooOld := broken("steward-ignores-machine", "a newcomer votes once its broadcast keeps up",
		ignoresMachine, sim.Able)
	tooOld.Change.Terms = true
	return []Part{
		broken("steward-completes-removal", "a newcomer is given up, and the member that it replaces goes",
			completesRemoval, sim.VotersStay),
		broken("steward-removes-at-join", "a join under an old name removes the old voter at once",
			removesAtJoin, sim.VotersStay),
		broken("steward-needs-heartbeats", "a newcomer that fetches an image counts as silent",
			needsHeartbeats, sim.Spared),
		broken("steward-counts-own-pause", "silence is the time since the last sign of life",
			countsOwnPause, sim.Spared),
		broken("steward-hears-alone", "only the leader's own links count", hearsAlone, sim.Spared),
		broken("steward-keeps-role", "a spare that has lost its vote with its disk is a spare again",
			keepsRole, sim.Restored),
		tooOld,
	}
}

// flawedSteward is a steward, with what its mistakes need.
type flawedSteward struct {
	*steward.Part
	host  seasons.Host
	tob   *tob.TOB
	beats map[process.ID]time.Duration // The times of the last heartbeats.
}

// withSteward changes the steward that the simulator adds to a variant.
func withSteward(v seasons.Variant, change func(*flawedSteward)) seasons.Variant {
	detect, broadcast := v.Omega, v.Broadcast
	v.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
	) omega.Part {
		s, sound := seasons.Meet[flawedSteward](h), hooks.Beat
		s.Part, s.host, s.beats = steward.Of(h), h, map[process.ID]time.Duration{}
		if sound != nil {
			hooks.Beat = func(from process.ID, beat omega.Heartbeat) {
				s.beats[from] = s.now()
				sound(from, beat)
			}
		}
		return detect(h, net, c, hooks)
	}
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		s := seasons.Meet[flawedSteward](h)
		if s.tob = broadcast(h, parts); s.Look != nil {
			change(s)
		}
		return s.tob
	}
	return v
}

func (s *flawedSteward) now() time.Duration {
	clock, _ := s.host.Clock.(process.Monotonic)
	return clock.Now()
}

// ticksSince counts the intervals since a time.
func (s *flawedSteward) ticksSince(t time.Duration) int {
	return int((s.now() - t) / s.host.Options.Omega.Interval)
}

// see changes the condition of each other process.
func (s *flawedSteward) see(change func(p process.ID, c *steward.Condition)) {
	look := s.Look
	s.Look = func(p process.ID) steward.Condition {
		c := look(p)
		if p != s.host.Net.Self() {
			change(p, &c)
		}
		return c
	}
}

// each calls a function in each interval.
func (s *flawedSteward) each(do func()) {
	s.host.Clock.After(s.host.Options.Omega.Interval, func() {
		do()
		s.each(do)
	})
}

func completesRemoval(s *flawedSteward) {
	s.Plan = func(e tob.Edit) tob.Edit {
		c := s.tob.Configurations.Latest()
		if slices.ContainsFunc(e.Learn, func(p process.ID) bool { return slices.Contains(c.Target, p) }) {
			e.Remove = slices.DeleteFunc(slices.Clone(c.Members), func(p process.ID) bool {
				return slices.Contains(c.Target, p)
			})
		}
		return e
	}
}

func removesAtJoin(s *flawedSteward) {
	s.Plan = func(e tob.Edit) tob.Edit {
		if len(e.Addresses) > 0 {
			e.Remove = s.tob.Configurations.Latest().Named(e.Labels[e.Learn[0]].Name)
		}
		return e
	}
}

func needsHeartbeats(s *flawedSteward) {
	added := map[process.ID]time.Duration{}
	s.see(func(p process.ID, c *steward.Condition) {
		if _, beats := s.beats[p]; !beats && slices.Contains(s.tob.Configurations.Latest().Learners, p) {
			if added[p] == 0 {
				added[p] = s.now()
			}
			c.Heard, c.Silence = false, s.ticksSince(added[p])
		}
	})
}

func countsOwnPause(s *flawedSteward) {
	heard, look := map[process.ID]time.Duration{}, s.Look
	s.see(func(p process.ID, c *steward.Condition) {
		if last := max(heard[p], s.beats[p]); last > 0 {
			c.Silence = s.ticksSince(last)
		}
	})
	s.host.Clock.After(time.Microsecond, func() { // Each look then follows the steward's tick.
		s.each(func() {
			for _, p := range s.tob.Configurations.All() {
				if look(p).Heard {
					heard[p] = s.now()
				}
			}
		})
	})
}

func hearsAlone(s *flawedSteward) {
	s.see(func(p process.ID, c *steward.Condition) {
		if last, beats := s.beats[p]; beats && !slices.Contains(s.tob.Editing.Hears(), p) {
			c.Heard, c.Silence = false, s.ticksSince(last)
		}
	})
}

func keepsRole(s *flawedSteward) {
	s.see(func(p process.ID, c *steward.Condition) {
		latest := s.tob.Configurations.Latest()
		c.Ready = c.Ready && (latest.Succeeds(p) == 0 || !latest.Waits(p, tob.WishSpare))
	})
}

func ignoresMachine(s *flawedSteward) {
	s.see(func(p process.ID, c *steward.Condition) {
		_, beats := s.beats[p]
		c.Ready, c.Lacks = beats && c.Heard, 0
	})
}
