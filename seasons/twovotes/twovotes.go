package twovotes

import (
	"fmt"
	"slices"

	"paxon/process"
	"paxon/quorum"
	"paxon/register"
	"paxon/retransmit"
	"paxon/retransmit/reluctant"
	"paxon/seasons"
	"paxon/tob"
)

// Season makes a follower learn from its own vote and that of the leader.
func Season() seasons.Season {
	return seasons.Season{
		Name:     "two-votes",
		Editable: true,
		Assumes:  "that the leader and one follower are a write quorum",
		// A follower delivers the value that it has voted for.
		Needs: []seasons.Claim{seasons.Acceptors, seasons.WholeValues},
		Contradicts: map[string]string{
			"fast": "a fast round has no WRITE that could carry the vote of a leader",
		},
		Fits: fits, Apply: seasons.KeepSurveys(apply),
	}
}

func apply(regular seasons.Variant) seasons.Variant {
	v := regular
	v.AwaitsLeaderDisk = true // A WRITE leaves only after the leader's fsync.
	v.Entangled = true
	v.Asymmetric = true // The links hold WRITEs, and number their tickets, in the order of the receivers.
	v.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		n := seasons.Meet[links](h)
		n.Net, n.pairs = reluctant.New(net), pairs{c, h.Roles}
		n.voted = map[register.Instance]register.Round{}
		return registers{regular.Registers(h, n, c), n}
	}
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		n := seasons.Meet[links](h)
		n.broadcast = regular.Broadcast(h, parts)
		return n.broadcast
	}
	return v
}

// fits refuses a composition without any pair. It would be safe, but no faster than without the season.
func fits(v seasons.Variant, processes int) error {
	all := quorum.Processes(processes)
	p := pairs{v.RegisterConfig(all, tob.Limits{}), v.Roles}
	for _, proposer := range v.Roles.ProposersOf(all) {
		if slices.ContainsFunc(all, func(learner process.ID) bool { return p.has(1, proposer, learner) }) {
			return nil
		}
	}
	return fmt.Errorf("two-votes with %d processes: expected a proposer and a learner that both accept and "+
		"together are a write quorum; use 3 processes, or multi+quorums=n-1:2+two-votes", processes)
}

// pairs is the rule that both ends of a link go by.
type pairs struct {
	config register.Config
	roles  *seasons.Roles
}

// has reports whether the votes of a proposer and another process let the latter learn instance l.
func (p pairs) has(l register.Instance, proposer, learner process.ID) bool {
	members := p.config.Members(l)
	return proposer != learner && p.roles.Learns(learner) &&
		slices.Contains(members, proposer) && slices.Contains(members, learner) &&
		p.config.Quorum(l, false, proposer, learner)
}
