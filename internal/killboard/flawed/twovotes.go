package flawed

import (
	"paxon/process"
	"paxon/quorum"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/seasons/twovotes"
	"paxon/sim"
)

// ofTwoVotes are flaws of followers that learn from two votes.
func ofTwoVotes() []Composition {
	fast := compose(fall.Season())
	majorities := configured(fast, func(_ process.ID, c *register.Config) { c.Enough = nil })
	withoutP1 := configured(fast, func(_ process.ID, c *register.Config) {
		c.Members = func(register.Instance) []process.ID { return []process.ID{2, 3} }
	})
	withoutP1.Faulty = func(int) int { return 0 }
	differ := []string{sim.TotalOrder, sim.Agreement}
	return []Composition{{
		Flaw: flaw("two-votes-no-quorum", "a follower learns from two votes of five", "trap Q7", differ),
		Variant: configured(twovotes.Season().Apply(majorities), func(_ process.ID, c *register.Config) {
			c.Enough = quorum.System{Write: quorum.Size(2)}.Classic
		}),
		Sound: "multi+quorums=n-1:2+two-votes", Processes: 5, Seeds: 200,
	}, {
		Flaw:    flaw("two-votes-unforced", "a WRITE leaves before the leader's fsync", "trap Q7", differ),
		Variant: twovotes.Season().Apply(writingEarly(fast)), Sound: "fall+two-votes", Seeds: 400,
	}, {
		Flaw: flaw("two-votes-no-acceptor", "a leader that is no acceptor waits for its own vote", "trap Q7",
			[]string{sim.Termination}),
		Variant: twovotes.Season().Apply(withoutP1), Sound: "fall+two-votes", Seeds: 20,
	}}
}

// writingEarly also sends each WRITE by the plain send, which is never held back.
func writingEarly(v seasons.Variant) seasons.Variant {
	sound := v.Registers
	v.Registers = func(h seasons.Host, net registerNet, c register.Config) register.Array {
		return sound(h, earlyWrites{net}, c)
	}
	return v
}

type earlyWrites struct{ registerNet }

func (n earlyWrites) SSend(to process.ID, m register.Message) retransmit.Ticket {
	if _, is := m.(register.Write); is && to != n.Self() {
		n.Send(to, m)
	}
	return n.registerNet.SSend(to, m)
}
