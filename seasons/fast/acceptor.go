package fast

import (
	"slices"

	"paxon/consensus/votes"
	"paxon/register"
	"paxon/seasons"
	voting "paxon/seasons/votes"
)

// acceptor votes in the fast rounds. The registers answer READ and WRITE on the same copies.
type acceptor struct {
	*view
	copies register.Voter
	sender *votes.Acceptor
}

func newAcceptor(v *view, h seasons.Host) *acceptor {
	a := &acceptor{view: v, sender: voting.Of(h).Acceptor}
	if slices.Contains(v.acceptors(), v.net.Self()) {
		v.learner.Subscribe(a.onVote)
	}
	return a
}

// onOffer is "on OFFER": vote for the first offer, and promise the round of the recovery.
func (a *acceptor) onOffer(m Offer) {
	if told := a.current(); told.Open && len(m.Value) > 0 {
		a.vote(votes.Vote{Instance: m.Instance, Round: OfferRound(), Promised: told.Recovery, Value: m.Value})
	}
}

// onVote is the uncoordinated recovery. The value that the acceptor picks is a vote, and not yet a decision
// (trap Q16, docs/traps.md).
func (a *acceptor) onVote(m votes.Vote, chosen bool) {
	if chosen || m.Round != OfferRound() {
		return
	}
	first, up := a.learner.Poll(m.Instance, OfferRound()), a.up()
	promises, enough := first.Promising(RecoveryRound())
	if !enough || !a.rules.Complete(first, up) {
		return
	}
	v := a.rules.Choose(promises)
	if a.witness != nil && len(up) == len(first.Acceptors) {
		a.witness.Note(recovers{m.Instance, string(v)})
	}
	a.vote(votes.Vote{Instance: m.Instance, Round: RecoveryRound(), Value: v})
}

// vote sends a vote once the copy has taken it and is durable (traps Q5 and Q17).
func (a *acceptor) vote(m votes.Vote) {
	a.copies.Vote(m.Instance, m.Round, m.Promised, m.Value, func() {
		to := a.roles.KeepersOf(a.net.All())
		if m.Promised == RecoveryRound() {
			to = slices.Concat(to, a.acceptors())
			slices.Sort(to)
			to = slices.Compact(to)
		}
		a.sender.Tell(to, m)
	})
}
