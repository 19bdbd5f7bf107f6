package flawed

import (
	"slices"

	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/roles"
	"paxon/sim"
	"paxon/tob"
)

func ofRoles() []Composition {
	return []Composition{
		withRoles("c.pl.a", respondsEarly, Composition{
			Flaw: flaw("roles-responds-early", "a learner responds before the instances below are decided",
				"", []string{roles.ResponseOrder}),
			Seeds: 100,
		}),
		withRoles("c.p.a.l", renumbers, Composition{
			Flaw: flaw("roles-ask-renumbers", "the answer to an ASK counts offsets from its first receipt",
				"", []string{roles.ResponseAgreement, sim.Validity}),
			Seeds: 100,
		}),
		withRoles("p.p.a.l", answersAsNew, Composition{
			Flaw: flaw("roles-answers-as-new", "an acceptor answers for forgotten instances as an empty copy",
				"trap Q14", safety()),
			Seeds: 300,
		}),
		withRoles("p.p.a.l", losesFloor, Composition{
			Flaw: flaw("roles-floor-lost", "an acceptor forgets its copies, and in a crash that it did so",
				"trap Q14", append(safety(), sim.Termination)),
			Narrow: func(c *sim.Config) {
				c.Faults = sim.Faults{Partitions: true, Crashes: true, Delay: true}
			},
			Seeds: 2000,
		}),
		withRoles("p.a.l", releasesEarly, Composition{
			Flaw: flaw("roles-releases-early", "an acceptor forgets instances before the keepers fsync them",
				"", []string{roles.Release}),
			Seeds: 100,
		}),
		withRoles("pl.pl.a.a.a", countsItself, Composition{
			Flaw: flaw("roles-proposer-counts", "a proposer that is no acceptor counts in its quorums",
				"", safety()),
			Seeds: 100,
		}),
	}
}

// withRoles completes a composition with the variant of a cast, changed by a flaw.
func withRoles(cast string, change func(seasons.Variant) seasons.Variant, c Composition) Composition {
	season, err := roles.Season(cast)
	if err != nil {
		panic("flawed: " + err.Error())
	}
	sound := compose(season)
	c.Variant, c.Sound, c.Processes = change(sound), sound.Name, sound.Roles.Processes(0)
	return c
}

// responder is a leader that responds to the client p1 as soon as an instance behind a gap is decided.
type responder struct{ tob *tob.TOB }

func (r *responder) through(l register.Instance, sound propose) propose {
	return func(k register.Round, v register.Value, done proposed) {
		sound(k, v, func(decision register.Value, ok bool, higher register.Round) {
			if next := r.tob.Next(); ok && l > next {
				r.tob.Roles.Net.Send(1, tob.Response{Next: next, Receipts: tob.Receipts(l, decision)})
			}
			done(decision, ok, higher)
		})
	}
}

func respondsEarly(v seasons.Variant) seasons.Variant {
	sound := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		leader := &responder{}
		parts.Consensus = proposing{parts.Consensus, leader.through}
		leader.tob = sound(h, parts)
		return leader.tob
	}
	return v
}

// renumbering forgets that messages of other clients may come first in a batch of the history.
type renumbering struct{ process.Net[tob.RoleMessage] }

func (n renumbering) Send(to process.ID, m tob.RoleMessage) {
	if r, ok := m.(tob.Response); ok && len(r.Standings) > 0 && len(r.Receipts) > 0 {
		r.Receipts[0].Position.Offset = 0
	}
	n.Net.Send(to, m)
}

func renumbers(v seasons.Variant) seasons.Variant {
	sound := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		t := sound(h, parts)
		t.Roles.Net = renumbering{t.Roles.Net}
		return t
	}
	return v
}

// blank registers acknowledge every request for an instance that they have forgotten.
type blank struct {
	register.Array
	net   registerNet
	floor register.Instance
	hides bool // The sound registers do not get such a request.
}

func (b *blank) Forget(below register.Instance) {
	b.floor = below
	b.Array.Forget(below)
}

func (b *blank) Receive(from process.ID, m register.Message) bool {
	var answer register.Message
	if r, ok := m.(register.Read); ok && r.Instance < b.floor {
		answer = register.AckRead{Instance: r.Instance, Round: r.Round}
	}
	if w, ok := m.(register.Write); ok && w.Instance < b.floor {
		answer = register.AckWrite{Instance: w.Instance, Round: w.Round}
	}
	if answer == nil {
		return b.Array.Receive(from, m)
	}
	b.net.Send(from, answer)
	return b.hides || b.Array.Receive(from, m)
}

func answersAsNew(v seasons.Variant) seasons.Variant {
	return onRegisters(v, func(_ seasons.Host, r register.Array, net registerNet) register.Array {
		return &blank{Array: r, net: net}
	})
}

func losesFloor(v seasons.Variant) seasons.Variant {
	return onBroadcast(v, func(h *seasons.Host, _ *tob.Parts) {
		if !h.Roles.Keeps(h.Net.Self()) {
			h.Store = altered{h.Store, func(process.Record) process.Record { return tob.Checkpoint{Next: 1} }}
		}
	})
}

func releasesEarly(v seasons.Variant) seasons.Variant {
	sound := v.Omega
	v.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, k omega.Hooks,
	) omega.Part {
		if heard := k.Heard; heard != nil && !h.Roles.Keeps(net.Self()) {
			k.Heard = func(from process.ID, p omega.Progress) {
				p.Stable = p.Next
				heard(from, p)
			}
		}
		return sound(h, net, c, k)
	}
	return v
}

func countsItself(v seasons.Variant) seasons.Variant {
	return configured(v, func(self process.ID, c *register.Config) {
		c.Enough = func(_ bool, members, acked []process.ID) bool {
			votes := len(acked)
			if !slices.Contains(members, self) {
				votes++
			}
			return votes >= process.Majority(len(members))
		}
	})
}
