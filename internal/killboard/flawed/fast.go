package flawed

import (
	"slices"

	"paxon/consensus/votes"
	"paxon/process"
	"paxon/quorum"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/fast"
	"paxon/tob"
)

func ofFast() []Composition {
	sound := compose(fast.Season(fast.Coordinated))
	bound, learned := append(safety(), votes.Bound), []string{votes.Learned}
	all := []Composition{
		{
			Flaw: flaw("fast-any-highest", "a proposer takes any value of the highest round",
				"trap Q1", bound),
			Variant: choosing(fast.Coordinated, anyOfHighest), Processes: 4, Script: hiddenQuorum(1),
		},
		{
			Flaw:    flaw("fast-votes-as-set", "equal votes count as one", "trap Q2", bound),
			Variant: choosing(fast.Coordinated, votesAsSet), Processes: 4, Script: hiddenQuorum(1),
		},
		{
			Flaw: flaw("fast-only-choosable", "a proposer is free if the highest round chose nothing",
				"trap Q3", bound),
			Variant: choosing(fast.Coordinated, onlyChoosable), Processes: 4, Script: stalledRecovery,
		},
		{
			Flaw: flaw("fast-majority-learns", "a learner takes a majority in a fast round",
				"trap Q4", learned),
			Variant: learnsEarly(sound, fast.OfferRound(), classicQuorum), Seeds: 20,
		},
		{
			Flaw: flaw("fast-before-fsync", "an acceptor forgets a vote that it has sent, and votes again",
				"trap Q5", append(safety(), votes.OneVote, votes.Bound)),
			Variant: votesEarly(sound), Script: secondVote,
		},
		{
			Flaw: flaw("fast-foreign-promise",
				"a leader takes votes that promise another round for its phase 1", "trap Q15", bound),
			Variant: foreignPromises(sound), Processes: 4, Script: twoCoordinators,
		},
		{
			Flaw: flaw("fast-many-offers", "a process offers a batch while its last one is in flight",
				"trap Q20", []string{fast.OneOffer}),
			Variant: manyOffers(sound), Seeds: 20,
		},
		{
			Flaw: flaw("fast-by-reference", "a learner looks the value of a fast vote up in its own copy",
				"trap Q31", learned),
			Variant: fastByReference(sound), Seeds: 50,
		},
		{
			Flaw:    flaw("fast-quorums-too-small", "fast quorums are one acceptor too small", "", bound),
			Variant: uncheckedQuorums(quorum.Sizes(2, 2, 2), fast.Season(fast.Coordinated)), Seeds: 500,
		},
	}
	return append(crowdedRuns("fast", all), ofUncoordinated()...)
}

func ofUncoordinated() []Composition {
	sound := compose(fast.Season(fast.Uncoordinated))
	bound, learned := append(safety(), votes.Bound), []string{votes.Learned}
	impatient := fast.DefaultRules()
	impatient.Complete = votes.Poll.Collided
	return crowdedRuns("fast=uncoordinated", []Composition{
		{
			Flaw: flaw("fast-recovery-classic", "the acceptors' recovery counts as classic",
				"trap Q16", learned),
			Variant: learnsEarly(sound, fast.RecoveryRound(), classicQuorum), Seeds: 100,
		},
		{
			Flaw: flaw("fast-recovery-learns", "an acceptor takes its pick for the decision",
				"trap Q16", learned),
			Variant: learnsEarly(sound, fast.RecoveryRound(), ownVote), Seeds: 100,
		},
		{
			Flaw: flaw("fast-keeps-round", "the copy of an acceptor that recovers stays in the round below",
				"trap Q17", append(safety(), votes.OneVote, votes.Bound)),
			Variant: keepsRound(), Seeds: 500,
		},
		{
			Flaw: flaw("fast-last-acceptor", "a recovery takes the vote of the last acceptor",
				"trap Q18", bound),
			Variant: choosing(fast.Uncoordinated, lastAcceptor), Processes: 4, Script: hiddenQuorum(4),
		},
		{
			Flaw: flaw("fast-first-quorum", "an acceptor recovers from the first votes that collide",
				"trap Q19", []string{fast.OneRecovery}),
			Variant: compose(impatient.Season(fast.Uncoordinated)), Seeds: 500,
		},
	})
}

// crowdedRuns gives compositions their sound version, and runs in which offers collide.
func crowdedRuns(sound string, all []Composition) []Composition {
	for i := range all {
		all[i].Sound, all[i].Narrow = sound, crowded
	}
	return all
}

func choosing(recovery fast.Recovery, choose func(p votes.Poll) register.Value) seasons.Variant {
	rules := fast.DefaultRules()
	rules.Choose = choose
	return compose(rules.Season(recovery))
}

func anyOfHighest(p votes.Poll) register.Value {
	if _, values := p.Highest(); len(values) > 0 {
		return values[0]
	}
	return nil
}

func votesAsSet(p votes.Poll) register.Value {
	set := votes.Poll{Quorums: p.Quorums, Acceptors: p.Acceptors, Votes: map[process.ID]votes.Vote{}}
	for _, a := range p.Heard() {
		m := p.Votes[a]
		if len(set.Voters(m.Round, m.Value)) > 0 {
			m = votes.Vote{}
		}
		set.Votes[a] = m
	}
	return set.Choose()
}

func onlyChoosable(p votes.Poll) register.Value {
	if k, _ := p.Highest(); !p.Choosable(k, p.Choose()) {
		return nil
	}
	return p.Choose()
}

func lastAcceptor(p votes.Poll) register.Value {
	if last := p.Votes[slices.Max(p.Heard())]; last.Promised == fast.RecoveryRound() {
		return last.Value
	}
	return p.Choose()
}

// learnsEarly makes a learner decide in round k as soon as the voters of a value are enough.
func learnsEarly(
	v seasons.Variant, k register.Round, enough func(h seasons.Host, voters []process.ID) bool,
) seasons.Variant {
	return onVotes(v, func(h seasons.Host, r *votes.Learner) hearVote {
		return func(from process.ID, m votes.Vote) {
			r.Receive(from, m)
			if m.Round == k && enough(h, r.Poll(m.Instance, k).Voters(k, m.Value)) {
				for _, a := range h.Net.All() {
					r.Receive(a, m)
				}
			}
		}
	})
}

func classicQuorum(h seasons.Host, voters []process.ID) bool {
	return h.Quorums.Enough(quorum.Write, h.Net.All(), voters)
}

func ownVote(h seasons.Host, voters []process.ID) bool { return slices.Contains(voters, h.Net.Self()) }

func foreignPromises(v seasons.Variant) seasons.Variant {
	return onVotes(v, func(h seasons.Host, r *votes.Learner) hearVote {
		return func(from process.ID, m votes.Vote) {
			m.Promised = register.Round{Process: h.Net.Self(), Incarnation: h.Incarnation}
			r.Receive(from, m)
		}
	})
}

func fastByReference(v seasons.Variant) seasons.Variant {
	return onVotes(v, func(h seasons.Host, r *votes.Learner) hearVote {
		return func(from process.ID, m votes.Vote) {
			if votes.Fast(m.Round) {
				m.Value, _ = seasons.Meet[voterCopies](h).Written(m.Instance, m.Round)
			}
			r.Receive(from, m)
		}
	})
}

func keepsRound() seasons.Variant {
	return fast.Season(fast.Uncoordinated).Apply(onRegisters(seasons.Paxos(),
		func(_ seasons.Host, r register.Array, _ registerNet) register.Array {
			copies, _ := r.(register.Voter)
			return stayingVoter{copies}
		}))
}

// stayingVoter lets a vote of the recovery leave without a change of the copy.
type stayingVoter struct{ register.Voter }

func (r stayingVoter) Vote(l register.Instance, k, promise register.Round, v register.Value, stored func()) {
	if k == fast.RecoveryRound() {
		stored()
		return
	}
	r.Voter.Vote(l, k, promise, v, stored)
}

// manyOffers makes a follower offer its batches as it would forward them: a window at a time.
func manyOffers(v seasons.Variant) seasons.Variant {
	sound := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		t := sound(h, parts)
		p := &pipelinedOffers{Net: t.Net, Offers: t.Offers, broadcast: t}
		t.Net, t.Offers = p, p
		return t
	}
	return v
}

// pipelinedOffers hides the fast round from the broadcast, and offers each FORWARD in an instance of its own.
// The FORWARD still goes out, so that no message is lost.
type pipelinedOffers struct {
	retransmit.Net[tob.Message]
	tob.Offers
	broadcast *tob.TOB
	last      register.Instance
}

func (*pipelinedOffers) Round() (k register.Round, open bool) { return fast.OfferRound(), false }

func (p *pipelinedOffers) SSend(to process.ID, m tob.Message) retransmit.Ticket {
	k, open := p.Offers.Round()
	if forward, ok := m.(tob.Forward); ok && open {
		p.last = max(p.last+1, p.broadcast.Next())
		instance := p.broadcast.Consensus.At(p.last)
		instance.Propose(k, forward.Frames, func(register.Value, bool, register.Round) {})
	}
	return p.Net.SSend(to, m)
}
