package votes

import (
	"maps"
	"slices"

	"paxon/process"
	"paxon/register"
)

// Learner counts the votes of each round, and finds the decisions. It stores nothing.
type Learner struct {
	config      Config
	subscribers []func(m Vote, chosen bool)

	tallies map[register.Instance]*tally
	next    register.Instance // All instances below are settled.
}

// tally is what a learner knows of one instance.
type tally struct {
	votes   map[slot]Vote // Nil once the instance is decided.
	decided bool
}

// slot holds an acceptor's vote in one fast round. With the zero round it holds its highest classic vote, so
// that proposers which abort each other take no more memory.
type slot struct {
	acceptor process.ID
	fast     register.Round
}

func slotOf(acceptor process.ID, k register.Round) slot {
	if Fast(k) {
		return slot{acceptor, k}
	}
	return slot{acceptor: acceptor}
}

// NewLearner makes a learner that has seen no vote.
func NewLearner(c Config) *Learner {
	return &Learner{config: c, tallies: map[register.Instance]*tally{}, next: 1}
}

// Subscribe makes the learner call counted after each new vote. Chosen is true if the vote completes a
// quorum. That is the last call for its instance.
func (r *Learner) Subscribe(counted func(m Vote, chosen bool)) {
	r.subscribers = append(r.subscribers, counted)
}

// Receive is "on VOTE". It returns false for an instance that is too far ahead.
func (r *Learner) Receive(from process.ID, m Vote) (accepted bool) {
	l := m.Instance
	if l >= r.next+register.Instance(r.config.Ahead) {
		return false
	}
	if l < r.next || !slices.Contains(r.config.Acceptors(l), from) || Fast(m.Round) && len(m.Value) == 0 {
		return true
	}
	if r.tallies[l] == nil {
		r.tallies[l] = &tally{votes: map[slot]Vote{}}
	}
	t, s := r.tallies[l], slotOf(from, m.Round)
	if t.decided || !t.votes[s].Round.Less(m.Round) {
		return true
	}
	t.votes[s] = m
	// Votes for the same value in other rounds do not count (trap Q4, docs/traps.md).
	p := r.Poll(l, m.Round)
	if p.Quorums.Enough(phase(m.Round), p.Acceptors, p.Voters(m.Round, m.Value)) {
		t.votes, t.decided = nil, true
		r.config.note(learns, m)
	}
	for _, counted := range r.subscribers {
		counted(m, t.decided)
	}
	return true
}

// Restarted does nothing: a vote outlasts the incarnation that sent it.
func (*Learner) Restarted(process.ID) {}

// Poll returns the votes of one round. It has none once the instance is decided.
func (r *Learner) Poll(l register.Instance, k register.Round) Poll {
	p := Poll{r.config.Quorums, r.config.Acceptors(l), map[process.ID]Vote{}}
	if t := r.tallies[l]; t != nil {
		for _, a := range p.Acceptors {
			if m := t.votes[slotOf(a, k)]; m.Round == k {
				p.Votes[a] = m
			}
		}
	}
	return p
}

// Settle drops the votes of all instances below next, and ignores those that follow.
func (r *Learner) Settle(next register.Instance) {
	r.next = max(r.next, next)
	maps.DeleteFunc(r.tallies, func(l register.Instance, _ *tally) bool { return l < next })
}
