package fast

import (
	"cmp"
	"slices"

	"paxon/consensus/votes"
	"paxon/process"
	"paxon/quorum"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	voting "paxon/seasons/votes"
)

// view is what the roles of one process share: its configuration, and what it has heard from the others.
type view struct {
	net     retransmit.Net[Message]
	roles   *seasons.Roles
	quorums quorum.System
	rules   Rules
	witness process.Witness

	learner  *votes.Learner
	next     func() register.Instance // TOB.Next, for FP1. Nil without a broadcast.
	suspects func(p process.ID) bool
	told     map[process.ID]Any // The last ANY of each process.
	leader   process.ID         // The last leader, or else the sender of the first ANY.
}

func newView(h seasons.Host, net retransmit.Net[Message], rules Rules) *view {
	return &view{
		net: net, roles: h.Roles, quorums: h.Quorums, rules: rules, witness: h.Witness,
		learner: voting.Of(h).Learner, suspects: h.Suspects, told: map[process.ID]Any{},
	}
}

// onAny is "on ANY". The message may come before its sender is elected here.
func (v *view) onAny(from process.ID, m Any) {
	if m.Serial > v.told[from].Serial {
		v.told[from] = m
	}
	v.leader = cmp.Or(v.leader, from)
}

// current is the ANY that this process follows. Safety does not depend on which one that is.
func (v *view) current() Any { return v.told[v.leader] }

func (v *view) acceptors() []process.ID { return v.roles.AcceptorsOf(v.net.All()) }

// up lists the acceptors that Ω does not suspect.
func (v *view) up() []process.ID {
	return slices.DeleteFunc(slices.Clone(v.acceptors()), v.suspects)
}
