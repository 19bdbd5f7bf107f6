package roster

import (
	"maps"
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
)

// cast is a vote that an acceptor has sent.
type cast struct {
	to process.ID
	vote
}

// tally is the votes for the leader's last WRITE of an instance.
type tally struct {
	round register.Round
	votes map[process.ID]vote
}

// onAsk grants a lease, unless the holder seems to have crashed.
func (p *part) onAsk(from process.ID, m ask) {
	if p.clock != nil && !p.suspects(from) {
		p.promised[from] = p.clock.Now() + p.duration
		p.net.Send(from, grant{m, p.unused()})
	}
}

// holders are those among some processes whose grants last.
func (p *part) holders(among []process.ID) []process.ID {
	return slices.DeleteFunc(slices.Clone(among), func(holder process.ID) bool {
		until, has := p.promised[holder]
		return !has || until <= p.clock.Now()
	})
}

// links are those of the registers. They send a vote in place of each ackWRITE.
type links struct {
	retransmit.Net[register.Message]
	part *part
}

func (n links) SSend(to process.ID, m register.Message) retransmit.Ticket {
	switch p := n.part; m := m.(type) {
	case register.Write:
		if t, has := p.tallies[m.Instance]; !has || t.round != m.Round {
			p.tallies[m.Instance] = tally{m.Round, map[process.ID]vote{}}
		}
	case register.AckWrite:
		v := vote{m, p.holders(p.net.All())}
		p.cast[m.Instance] = cast{to, v}
		return p.net.SSend(to, v)
	}
	return n.Net.SSend(to, m)
}

// voteAgain lets the open writes go on without the holders whose grants have ended.
func (p *part) voteAgain() {
	for _, l := range slices.Sorted(maps.Keys(p.cast)) {
		c := p.cast[l]
		if still := p.holders(c.Holders); len(still) < len(c.Holders) {
			p.net.Send(c.to, vote{c.Ack, still})
		}
	}
}

// onVote hands the votes to the register once a majority of them names no holder that is missing.
func (p *part) onVote(from process.ID, m vote) {
	t, has := p.tallies[m.Ack.Instance]
	if !has || t.round != m.Ack.Round {
		return
	}
	t.votes[from] = m
	voters := slices.Sorted(maps.Keys(t.votes))
	missing := func(holder process.ID) bool { return !slices.Contains(voters, holder) }
	complete := 0
	for _, voter := range voters {
		if !slices.ContainsFunc(t.votes[voter].Holders, missing) {
			complete++
		}
	}
	if complete < process.Majority(len(p.net.All())) {
		return
	}
	for _, voter := range voters {
		p.array.Receive(voter, t.votes[voter].Ack)
	}
}

// settling drops what the part knows of the instances that are decided here.
type settling struct {
	register.Array
	part *part
}

func (s settling) Settle(next register.Instance) {
	maps.DeleteFunc(s.part.cast, func(l register.Instance, _ cast) bool { return l < next })
	maps.DeleteFunc(s.part.tallies, func(l register.Instance, _ tally) bool { return l < next })
	s.Array.Settle(next)
}
