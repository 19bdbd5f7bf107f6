package flawed

import (
	"cmp"
	"slices"
	"time"

	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/generalized"
	"paxon/sim"
)

// ofGeneralized are flaws of Generalized Paxos.
func ofGeneralized() []Composition {
	all := slices.Concat(ofChoices(), ofSteps(), ofRelations(), ofSeals())
	for i := range all {
		c := &all[i]
		c.Sound, c.Processes, c.Narrow = c.Variant.Name, cmp.Or(c.Processes, 4), colliding
		c.Seeds = cmp.Or(c.Seeds, 30)
	}
	return all
}

// colliding restricts runs to many broadcasts in a short time, whose messages overtake each other.
func colliding(c *sim.Config) {
	c.Faults = sim.Faults{Delay: true, Loss: true}
	c.Broadcasts, c.Together, c.Duration = 60, 1, 120*time.Millisecond
}

// revoked is the properties that break when a learned command loses its place.
func revoked() []string {
	return []string{generalized.Stability, generalized.Consistency, generalized.Delivery}
}

// byRules is Generalized Paxos with changed rules.
func byRules(recovery generalized.Recovery, change func(r *generalized.Rules)) seasons.Variant {
	c := generalized.Config{Recovery: recovery}
	rules := c.Rules()
	change(&rules)
	return compose(generalized.SeasonBy(c, rules))
}

// ofChoices are flaws of phase 1.
func ofChoices() []Composition {
	by := func(choose func([]generalized.Voted) *generalized.History) seasons.Variant {
		return byRules(generalized.TwoRoundTrips, func(r *generalized.Rules) {
			r.Choose = func(votes []generalized.Voted, _ func([]process.ID) bool) *generalized.History {
				return choose(votes)
			}
		})
	}
	return []Composition{{
		Flaw:    flaw("generalized-longest", "a ballot begins with the longest vote", "trap Q23", revoked()),
		Variant: by(longestVote),
	}, {
		Flaw: flaw("generalized-common", "a ballot begins with the meet of all votes", "trap Q23",
			revoked()),
		Variant: by(commonPrefix),
	}, {
		Flaw: flaw("generalized-merged", "a ballot begins with the meet of all votes, and then their rest",
			"trap Q23", revoked()),
		Variant: by(func(votes []generalized.Voted) *generalized.History {
			h := commonPrefix(votes)
			for _, v := range votes {
				h.Append(v.History.Sequence()...)
			}
			return h
		}),
	}, {
		Flaw:    flaw("generalized-no-phase-1", "the leader takes votes for promises", "trap Q24", revoked()),
		Variant: tapped(generalized.TwoRoundTrips, func(t *tap) tapper { return &unpromised{tap: t} }),
	}}
}

func longestVote(votes []generalized.Voted) *generalized.History {
	return slices.MaxFunc(votes, func(a, b generalized.Voted) int {
		return a.History.Len() - b.History.Len()
	}).History
}

func commonPrefix(votes []generalized.Voted) *generalized.History {
	h := votes[0].History
	for _, v := range votes {
		h = h.Meet(v.History)
	}
	return h
}

// ofSteps are flaws of centered and unique recovery.
func ofSteps() []Composition {
	anyAcceptor := func(r *generalized.Rules) { r.Steps = func(_, _ bool) bool { return true } }
	return []Composition{{
		Flaw: flaw("generalized-goes-on", "the centre still accepts in the step that it has left", "trap Q25",
			revoked()),
		Variant: tapped(generalized.Centered, func(t *tap) tapper { return lingering{t} }),
	}, {
		Flaw: flaw("generalized-outsider", "an acceptor outside the only quorum recovers by itself",
			"trap Q26", revoked()),
		Variant: byRules(generalized.Unique, anyAcceptor), Processes: 3,
	}, {
		Flaw: flaw("generalized-not-unique", "acceptors recover by themselves among several quorums",
			"trap Q26", revoked()),
		Variant: byRules(generalized.Centered, anyAcceptor),
	}, {
		Flaw: flaw("generalized-as-it-came", "an acceptor keeps its sequence only up to the first conflict",
			"trap Q27", revoked()),
		Variant:   byRules(generalized.Unique, func(r *generalized.Rules) { r.Merge = upToConflict }),
		Processes: 3,
	}}
}

func upToConflict(centre, own *generalized.History) *generalized.History {
	sound, _ := centre.Join(own)
	compatible := true
	merged, _ := centre.Join(own.Prefix(func(c generalized.Command) bool {
		compatible = compatible && own.SamePast(sound, c)
		return compatible
	}))
	return merged
}

// ofRelations are flaws in how commands are compared.
func ofRelations() []Composition {
	by := func(conflict func(a, b generalized.Command) bool) seasons.Variant {
		return byRules(generalized.TwoRoundTrips, func(r *generalized.Rules) { r.Conflict = conflict })
	}
	onKeys := func(a, b generalized.Command) bool { return generalized.Keys(a.Payload(), b.Payload()) }
	return []Composition{{
		Flaw: flaw("generalized-by-neighbours", "learners compare only the conflicting commands before one",
			"trap Q28", revoked()),
		Variant: byRules(generalized.TwoRoundTrips, byNeighbours),
	}, {
		Flaw: flaw("generalized-one-way", "a conflict is declared in one direction only", "docs/family.md",
			revoked()),
		Variant: by(func(a, b generalized.Command) bool {
			return a.Message().Client == b.Message().Client || a < b && onKeys(a, b)
		}),
	}, {
		Flaw: flaw("generalized-client-commutes", "commands of one client commute", "docs/family.md",
			revoked()),
		Variant: by(onKeys),
	}}
}

func byNeighbours(r *generalized.Rules) {
	neighbours := func(h *generalized.History, c generalized.Command) []generalized.Command {
		before := slices.Sorted(slices.Values(h.Sequence()[:slices.Index(h.Sequence(), c)]))
		return slices.DeleteFunc(before, func(d generalized.Command) bool { return !r.Conflict(d, c) })
	}
	r.Agree = func(g, h *generalized.History, c generalized.Command) bool {
		return slices.Equal(neighbours(g, c), neighbours(h, c))
	}
}
