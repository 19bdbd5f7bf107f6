package flawed

import (
	"bytes"
	"encoding/binary"
	"slices"

	"paxon/consensus"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/seasons/multi"
	"paxon/sim"
	"paxon/tob"
	"paxon/tob/members"
)

// ofMembers are flaws of members that change. Only runs with edits show them.
func ofMembers() []Composition {
	oneSet := append(safety(), sim.OneSet)
	all := []Composition{{
		Flaw: flaw("effect-at-once", "a configuration is in force as soon as it is delivered",
			"trap B1", oneSet),
		Variant: withMembers(func(c *tob.Configurations, _ register.Instance) []process.ID {
			return c.Latest().Members
		}),
		Seeds: 100,
	}, {
		Flaw: flaw("alpha-below-window",
			"a configuration is in force one instance before a window has passed",
			"trap B2", oneSet),
		Variant: withMembers(func(c *tob.Configurations, l register.Instance) []process.ID {
			return c.Members(l + 1)
		}),
		Seeds: 300,
	}, {
		Flaw: flaw("members-as-known", "all instances in flight have the members of the next one to deliver",
			"trap B2", oneSet),
		Variant: withMembers(func(c *tob.Configurations, _ register.Instance) []process.ID {
			return c.Current().Members
		}),
		Seeds: 100,
	}, {
		Flaw: flaw("name-answers",
			"a retired number comes back with an empty disk, and its incarnations restart",
			"trap B3", []string{sim.Steps}),
		Variant: onBroadcast(seasons.Paxos(), forgetRetired), Seeds: 600,
	}, {
		Flaw: flaw("window-changes", "permission counts although the window has changed since", "trap B4",
			safety()),
		Variant: anyWindow(), Sound: "fall", Script: twoPermissions,
	}, {
		Flaw: flaw("released-early", "removed processes retire before the members hold their instances",
			"trap B5", []string{sim.Free}),
		Variant: onBroadcast(seasons.Paxos(), func(_ *seasons.Host, parts *tob.Parts) {
			parts.Editing.Hold = func([]process.ID, func(process.ID) omega.Progress, register.Instance) bool {
				return true
			}
		}),
		Seeds: 100,
	}, {
		Flaw: flaw("checkpoint-one-configuration",
			"a checkpoint lacks the configuration that is still to come",
			"trap B6", oneSet),
		Variant: onStore(seasons.Paxos(), func(h seasons.Host) process.Store {
			return altered{h.Store, onlyCurrent}
		}),
		Seeds: 600,
	}, {
		Flaw: flaw("effect-waits-for-traffic", "the instances before a new configuration wait for messages",
			"", []string{sim.InTheEnd}),
		Variant: onConsensus(seasons.Paxos(), awaitTraffic), Seeds: 100,
	}, {
		Flaw: flaw("newcomer-counts-while-learning", "the answer of a learner counts for a quorum", "",
			safety()),
		Variant: learnersCount(), Seeds: 1000,
	}, {
		Flaw: flaw("multi-old-members", "READALL of the old members counts for the new ones", "trap Q6",
			safety()),
		Variant: oldPromises(), Sound: "multi", Script: stalePromises,
	}}
	for i := range all {
		all[i].Narrow = func(c *sim.Config) { c.Edits = sim.DefaultEdits }
		if all[i].Sound == "" {
			all[i].Sound = "paxos"
		}
	}
	return all
}

// reconfigured is configured for a change that needs the configurations. Suites of single parts have none.
func reconfigured(v seasons.Variant, change func(h seasons.Host, c *register.Config)) seasons.Variant {
	return beforeRegisters(v, func(h *seasons.Host, _ process.ID, c *register.Config) {
		if h.Configurations != nil {
			change(*h, c)
		}
	})
}

// withMembers is plain Paxos with another rule for the members of an instance.
func withMembers(rule func(c *tob.Configurations, l register.Instance) []process.ID) seasons.Variant {
	return reconfigured(seasons.Paxos(), func(h seasons.Host, c *register.Config) {
		c.Members = func(l register.Instance) []process.ID { return rule(h.Configurations, l) }
	})
}

func forgetRetired(_ *seasons.Host, parts *tob.Parts) {
	parts.Consensus = proposing{parts.Consensus, func(_ register.Instance, sound propose) propose {
		return func(k register.Round, v register.Value, done proposed) {
			if c, is := members.ParseConfiguration(v); is {
				c.Retired = nil
				v = c.Batch()
			}
			sound(k, v, done)
		}
	}}
}

// anyWindow is Fall that keeps each permission, whichever window has given it.
func anyWindow() seasons.Variant {
	v := compose(fall.Season())
	sound := v.Consensus
	v.Consensus = func(h seasons.Host, r register.Array, c register.Config) consensus.Array {
		p := &permissive{permitted: map[register.Instance]bool{}}
		p.Array = proposing{sound(h, r, c), func(l register.Instance, sound propose) propose {
			return func(k register.Round, v register.Value, done proposed) {
				delete(p.permitted, l)
				sound(k, v, func(decision register.Value, ok bool, higher register.Round) {
					if ok && r.At(l).Permitted() {
						p.permitted[l+c.WindowAt(l)] = true
					}
					done(decision, ok, higher)
				})
			}
		}}
		return p
	}
	return v
}

type permissive struct {
	consensus.Array
	permitted map[register.Instance]bool
}

func (p *permissive) Permitted(l register.Instance) bool { return p.permitted[l] }

// onlyCurrent replaces the latest configuration of a checkpoint by the one in force. The two are the first
// rows, 8 bytes in each.
func onlyCurrent(r process.Record) process.Record {
	c, is := r.(tob.Checkpoint)
	if !is || !c.Edited() {
		return r
	}
	var both []byte
	for c.Edited() {
		row := c.Clients[0]
		both = append(both, binary.LittleEndian.AppendUint64(nil, row.Sequence)[:row.Position.Offset]...)
		c.Clients = c.Clients[1:]
	}
	var rows []tob.ClientState
	for end := range both {
		if _, whole := members.ParseConfiguration(both[:end]); !whole {
			continue // If the founders are in force, no configuration is left.
		}
		for piece := range slices.Chunk(bytes.Repeat(both[:end], 2), 8) {
			rows = append(rows, tob.ClientState{
				Sequence: binary.LittleEndian.Uint64(slices.Concat(piece, make([]byte, 8))),
				Position: tob.Position{Offset: uint32(len(piece))},
			})
		}
	}
	c.Clients = append(rows, c.Clients...)
	return c
}

// awaitTraffic holds the no-ops before a new configuration back, until the process proposes something else.
func awaitTraffic(h seasons.Host, a consensus.Array, _ register.Array) consensus.Array {
	var held []func()
	return proposing{a, func(l register.Instance, sound propose) propose {
		return func(k register.Round, v register.Value, done proposed) {
			held = append(held, func() {
				if _, next := h.History.Bounds(); l >= next {
					sound(k, v, done)
				}
			})
			if c := h.Configurations; c != nil && len(v) == 1 && l < c.Latest().From && l > a.Highest() {
				return
			}
			for _, begin := range held {
				begin()
			}
			held = nil
		}
	}}
}

// learnersCount asks the learners as well, and needs as many answers as a majority of the members has.
func learnersCount() seasons.Variant {
	return reconfigured(seasons.Paxos(), func(h seasons.Host, c *register.Config) {
		of := func(l register.Instance) tob.Configuration {
			if latest := h.Configurations.Latest(); l >= latest.From {
				return latest
			}
			return h.Configurations.Current()
		}
		c.Members = func(l register.Instance) []process.ID {
			return slices.Compact(slices.Sorted(slices.Values(slices.Concat(of(l).Members, of(l).Learners))))
		}
		c.Enough = func(_ bool, _, acked []process.ID) bool {
			return len(acked) >= process.Majority(len(h.Configurations.Current().Members))
		}
	})
}

// oldPromises is Multi-Paxos whose READALL keeps the members that it has asked, until the next ballot.
func oldPromises() seasons.Variant {
	type asked struct {
		sound   func(l register.Instance) []process.ID
		members []process.ID
		ballot  register.Round
	}
	copies := reconfigured(seasons.Paxos(), func(h seasons.Host, c *register.Config) {
		c.Members = seasons.Meet[asked](h).sound
	})
	copies = onBroadcast(copies, func(h *seasons.Host, parts *tob.Parts) {
		a, ballot := seasons.Meet[asked](*h), parts.Ballot
		parts.Ballot = func() register.Round {
			if k := ballot(); k != a.ballot {
				a.ballot, a.members = k, nil
			}
			return a.ballot
		}
	})
	return reconfigured(multi.Season().Apply(copies), func(h seasons.Host, c *register.Config) {
		a := seasons.Meet[asked](h)
		a.sound, c.Members = c.Members, func(l register.Instance) []process.ID {
			if a.members == nil {
				a.members = a.sound(l)
			}
			return a.members
		}
	})
}
