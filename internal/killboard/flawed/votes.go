package flawed

import (
	"bytes"
	"slices"

	"paxon/consensus/votes"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	voting "paxon/seasons/votes"
	"paxon/sim"
)

func ofVotes() []Composition {
	sound, learned := compose(voting.Season()), []string{votes.Learned}
	return append([]Composition{
		{
			Flaw: flaw("votes-over-rounds", "a learner adds up a value's votes of all rounds",
				"trap Q4", learned),
			Variant: votesOverRounds(sound), Sound: "votes", Seeds: 500,
		},
		{
			Flaw: flaw("vote-counts-twice", "a learner counts a VOTE again that arrives twice",
				"", learned),
			Variant: voteCountsTwice(sound), Sound: "votes", Seeds: 500,
		},
		{
			Flaw: flaw("last-answer-wins", "a read takes the value that came last, whatever its round",
				"trap Q8", append(safety(), votes.Bound)),
			Variant: lastAnswerWins(sound), Sound: "votes", Narrow: crowded, Seeds: 500,
		},
		{
			Flaw: flaw("vote-before-fsync", "a VOTE leaves before the fsync",
				"trap Q5", append(safety(), votes.Bound)),
			Variant: votesEarly(sound), Sound: "votes", Script: forgottenVote,
		},
	}, ofFast()...)
}

// crowded makes broadcasts overlap.
func crowded(c *sim.Config) { c.Broadcasts, c.Duration = 60, c.Duration/2 }

// hearVote takes a VOTE in the place of the learner.
type hearVote func(from process.ID, m votes.Vote)

func (hear hearVote) Receive(from process.ID, m votes.Vote) bool {
	hear(from, m)
	return true
}

func (hearVote) Restarted(process.ID) {}

// onVotes puts a function before the learner of each incarnation.
func onVotes(v seasons.Variant, before func(h seasons.Host, r *votes.Learner) hearVote) seasons.Variant {
	v = OnPart(v, func(
		h seasons.Host, net retransmit.Net[votes.Vote], sound NewPart[votes.Vote],
	) seasons.Receiver[votes.Vote] {
		sound(h, net)
		return before(h, voting.Of(h).Learner)
	})
	return onRegisters(v, func(h seasons.Host, r register.Array, _ registerNet) register.Array {
		seasons.Meet[voterCopies](h).Array = r
		return r
	})
}

// voterCopies are the registers of a process, for the functions of onVotes.
type voterCopies struct{ register.Array }

// votesOverRounds counts earlier votes for the same value as votes of the latest round.
func votesOverRounds(v seasons.Variant) seasons.Variant {
	return onVotes(v, func(h seasons.Host, r *votes.Learner) hearVote {
		values := map[register.Instance]map[process.ID]register.Value{}
		return func(from process.ID, m votes.Vote) {
			r.Receive(from, m)
			value, known := seasons.Meet[voterCopies](h).Written(m.Instance, m.Round)
			if !known {
				return
			}
			if values[m.Instance] == nil {
				values[m.Instance] = map[process.ID]register.Value{}
			}
			values[m.Instance][from] = value
			for _, a := range h.Net.All() {
				if bytes.Equal(values[m.Instance][a], value) {
					r.Receive(a, m)
				}
			}
		}
	})
}

// voteCountsTwice takes a repeated vote for that of another acceptor.
func voteCountsTwice(v seasons.Variant) seasons.Variant {
	return onVotes(v, func(h seasons.Host, r *votes.Learner) hearVote {
		return func(from process.ID, m votes.Vote) {
			if slices.Contains(r.Poll(m.Instance, m.Round).Heard(), from) {
				from = from%process.ID(len(h.Net.All())) + 1
			}
			r.Receive(from, m)
		}
	})
}

func lastAnswerWins(v seasons.Variant) seasons.Variant {
	return onRegisters(v, func(_ seasons.Host, r register.Array, _ registerNet) register.Array {
		return &byArrival{Array: r}
	})
}

// byArrival ranks the values in answers to READ by their arrival.
type byArrival struct {
	register.Array
	answers uint64
}

func (r *byArrival) Receive(from process.ID, m register.Message) bool {
	if ack, ok := m.(register.AckRead); ok && !ack.Written.IsZero() {
		r.answers++
		ack.Written = register.Round{Number: r.answers}
		m = ack
	}
	return r.Array.Receive(from, m)
}

// votesEarly does not wait for the fsync of a vote. It still waits for that of a promise.
func votesEarly(v seasons.Variant) seasons.Variant {
	return onStore(v, func(h seasons.Host) process.Store { return eagerVotes{eager{h.Store, h.Clock}} })
}

type eagerVotes struct{ eager }

func (s eagerVotes) Put(space process.Space, key uint64, r process.Record, done func()) {
	if c, ok := r.(register.Copy); ok && !c.Written.IsZero() && c.Read.Number <= c.Written.Number {
		s.eager.Put(space, key, r, done)
		return
	}
	s.Store.Put(space, key, r, done)
}
