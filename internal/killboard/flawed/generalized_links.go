package flawed

import (
	"slices"

	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/generalized"
)

type (
	historyNet  = retransmit.Net[generalized.Message]
	historyPart = seasons.Receiver[generalized.Message]
)

// tap stands between the part of the season generalized and its links, and changes nothing.
type tap struct {
	historyNet
	historyPart
}

// tapper is a tap with some of its methods replaced.
type tapper interface {
	historyNet
	historyPart
}

// tapped is Generalized Paxos whose messages pass a tapper.
func tapped(recovery generalized.Recovery, wrap func(t *tap) tapper) seasons.Variant {
	return withTap(compose(generalized.Season(generalized.Config{Recovery: recovery})), wrap)
}

func withTap(v seasons.Variant, wrap func(t *tap) tapper) seasons.Variant {
	return OnPart(v, func(h seasons.Host, net historyNet, sound NewPart[generalized.Message]) historyPart {
		t := &tap{historyNet: net}
		wrapped := wrap(t)
		t.historyPart = sound(h, wrapped)
		return wrapped
	})
}

// unpromised answers PREPARE with the vote that its acceptor has sent. The acceptor goes on appending.
type unpromised struct {
	*tap
	vote generalized.Vote
}

func (u *unpromised) Receive(from process.ID, m generalized.Message) bool {
	switch m := m.(type) {
	case generalized.Vote:
		if from == u.Self() {
			u.vote.Ballot, u.vote.Commands = m.Ballot, slices.Concat(u.vote.Commands[:m.From], m.Commands)
		}
	case generalized.Read:
		last := u.vote.Ballot
		if last.Epoch == m.Ballot.Epoch && last.Round.Number+1 == m.Ballot.Round.Number {
			u.Send(from, generalized.Promise{Ballot: m.Ballot, Begun: last, Commands: u.vote.Commands})
			return true
		}
	}
	return u.tap.Receive(from, m)
}

// lingering tells the last process the centre's votes of step 1 as votes of step 0. The centre's history
// only grows, so this process sees it go on accepting there.
type lingering struct{ *tap }

func (l lingering) SSend(to process.ID, m generalized.Message) retransmit.Ticket {
	v, is := m.(generalized.Vote)
	if is && v.Ballot.Step == 1 && v.Ballot.Round.Process == l.Self() && int(to) == len(l.All()) {
		v.Ballot.Step = 0
		m = v
	}
	return l.tap.SSend(to, m)
}

// overtaking takes offers in the order of their arrival, whatever their places in the stream are.
type overtaking struct {
	*tap
	next map[process.ID]generalized.Offer // Without commands.
}

func (o overtaking) Receive(from process.ID, m generalized.Message) bool {
	if offer, is := m.(generalized.Offer); is && !offer.Ballot.Less(o.next[from].Ballot) {
		if offer.From = 0; offer.Ballot == o.next[from].Ballot {
			offer.From = o.next[from].From
		}
		o.next[from] = generalized.Offer{Ballot: offer.Ballot, From: offer.From + uint64(len(offer.Commands))}
		m = offer
	}
	return o.tap.Receive(from, m)
}
