package generalized

import (
	"slices"

	"paxon/process"
)

// Rules are the decisions that safety rests on, as pure functions. Config.Rules has the sound ones. The
// traps are those of docs/traps.md.
type Rules struct {
	// Conflict is the symmetric relation of the histories.
	Conflict func(a, b Command) bool
	// Agree reports whether two votes that have c count together for it (trap Q28).
	Agree func(g, h *History, c Command) bool
	// Choose returns the history that a leader goes on with after phase 1 (trap Q23). The votes are those
	// of the highest ballot that a promise names; there is at least one. Choosable reports whether some
	// voters are a quorum of that ballot, together with the acceptors that have not answered.
	Choose func(votes []Voted, choosable func(voters []process.ID) bool) *History
	// Steps reports whether an acceptor goes to the next step by itself after a collision (trap Q26). The
	// centre is the leader of the ballot. A member is in its only quorum.
	Steps func(centre, member bool) bool
	// Merge returns the history that such an acceptor begins the next step with (trap Q27).
	Merge func(centre, own *History) *History
}

// Voted is the vote of one acceptor.
type Voted struct {
	Acceptor process.ID
	History  *History
}

// Rules returns the sound rules.
func (c Config) Rules() Rules {
	conflict := Keys
	if declared := c.Relation.Conflict; declared != nil {
		conflict = func(a, b string) bool { return declared(a, b) || declared(b, a) }
	}
	return Rules{
		Conflict: func(a, b Command) bool {
			return a[:clientBytes] == b[:clientBytes] || conflict(a.Payload(), b.Payload())
		},
		Agree:  (*History).SamePast,
		Choose: choose,
		Steps:  func(centre, member bool) bool { return centre || member },
		Merge: func(centre, own *History) *History {
			merged, _ := centre.Join(own) // A chosen prefix of own is compatible with the centre's vote.
			return merged
		},
	}
}

// choose joins all prefixes that a quorum may have chosen. The join exists, because any two such quorums
// have a common voter. All other commands follow. If no quorum has begun the ballot, the result thus begins
// with a whole vote, which extends all that lower ballots have chosen.
func choose(votes []Voted, choosable func(voters []process.ID) bool) *History {
	chosen := votes[0].History.Like(nil)
	for _, v := range votes {
		chosen, _ = chosen.Join(v.History.Prefix(func(c Command) bool {
			var voters []process.ID
			for _, other := range votes {
				if v.History.SamePast(other.History, c) {
					voters = append(voters, other.Acceptor)
				}
			}
			return choosable(voters)
		}))
	}
	for _, v := range votes {
		chosen.Append(v.History.Sequence()...)
	}
	return chosen
}

// sortVotes orders votes by their commands, so that a choice does not depend on the names of acceptors.
func sortVotes(votes []Voted) {
	slices.SortStableFunc(votes, func(a, b Voted) int {
		return slices.Compare(a.History.Sequence(), b.History.Sequence())
	})
}
