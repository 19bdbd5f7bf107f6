package proven

import (
	"slices"

	"paxon/register"
)

// The failure flow of Fast Byzantine Paxos. The first ACCEPTEDs of a view differ, because the leader or an
// acceptor lies. Each process then chooses from the n − f that it has, and votes once more.
//
// With 5f + 1 processes, a value that n − f vote for has the majority of any n − f ACCEPTEDs. So all second
// votes are for that value. Otherwise correct processes may choose differently, and the next view decides.

// retry votes a second time, or fetches the value for that.
func (r *Registers) retry(l register.Instance, s *slot) {
	vote, chosen := r.secondVote(l, s)
	if !chosen {
		return
	}
	if v := s.value(vote.Digest); v != nil {
		r.voteAgain(s, vote, v)
		return
	}
	for i, c := range s.first {
		if c.view == vote.View && c.digest == vote.Digest && s.wanted != vote.Digest {
			r.net.Send(r.all[i], Fetch{l, vote.Digest})
		}
	}
	s.wanted = vote.Digest
}

// retryWith is retry with a value that was fetched.
func (r *Registers) retryWith(m Fetched) {
	if s := r.slots[m.Instance]; s != nil && s.wanted != "" {
		if vote, chosen := r.secondVote(m.Instance, s); chosen && r.Vouch(m.Value) == vote.Digest {
			r.voteAgain(s, vote, m.Value)
		}
	}
}

// secondVote chooses the most frequent value among the first ACCEPTEDs, if the leader may have proposed it.
// It waits for this process's first vote, which it would rule out. A correct leader may need that one.
func (r *Registers) secondVote(l register.Instance, s *slot) (vote Vote, chosen bool) {
	v := r.View()
	if r.Steps != Leaderless || s.Accept.View != v || s.Again && s.Vote.View == v {
		return Vote{}, false
	}
	if s.decision.view == v && !slices.ContainsFunc(s.second, func(c claim) bool { return c.view == v }) {
		return Vote{}, false // No other process seems to need it.
	}
	var digests []Digest
	for _, c := range s.first {
		if c.view == v {
			digests = append(digests, c.digest)
		}
	}
	d := mostFrequent(digests)
	if o, open := openingOf(v, r.standing.Openings); len(digests) < r.Quorum || !open || !o.Allows(l, d) {
		return Vote{}, false
	}
	for _, c := range s.first {
		if proposal := (Signed{r.leader(), c.proposal}); c.view == v && c.digest == d &&
			r.signs(proposal, ProposalStatement(v, l, d)) {
			return Vote{l, v, d, []Signed{proposal}}, true
		}
	}
	return Vote{}, false
}

func (r *Registers) voteAgain(s *slot, vote Vote, v register.Value) {
	s.vote(vote, v)
	s.Again, s.wanted = true, ""
	r.store(vote.Instance, s, s.secondClaim())
	for i := range r.all {
		r.decide(vote.Instance, s, s.first[i], s.second[i])
	}
}
