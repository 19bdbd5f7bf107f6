package flawed

import (
	"slices"
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/multi"
	"paxon/sim"
	"paxon/tob"
)

func ofMulti() []Composition { return slices.Concat(ofReadAll(), ofTwoVotes(), ofFirstRound()) }

// ofReadAll are flaws of Multi-Paxos.
func ofReadAll() []Composition {
	return []Composition{{
		Flaw: flaw("multi-unbound", "a copy that is made after READALL ignores the promise", "trap Q29",
			safety()),
		Variant: multi.Season().Apply(configured(seasons.Paxos(), func(_ process.ID, c *register.Config) {
			c.Promised = nil
		})),
		Sound: "multi", Seeds: 300,
	}, {
		Flaw: flaw("multi-promise-moves", "a READALL from a later instance releases the earlier ones",
			"trap Q29", safety()),
		Variant: promiseMoves(), Sound: "multi", Script: threeLeaders,
	}, {
		Flaw:    flaw("multi-promise-lost", "an acceptor forgets READALL in a crash", "trap Q29", safety()),
		Variant: OnOwn(compose(multi.Season()), func(h *seasons.Host, _ *suffixNet) { h.Store = nil }),
		Sound:   "multi", Seeds: 600,
	}, {
		Flaw: flaw("multi-uncounted", "a retry has a lower round than the write without a read", "trap Q29",
			[]string{sim.Termination, sim.Agreement}),
		Variant: multi.Season().Apply(onBroadcast(seasons.Paxos(), hideBallot)), Sound: "multi", Seeds: 100,
	}, {
		Flaw: flaw("multi-decision-round", "a DECISION names round 0 instead of the ballot", "trap Q29",
			[]string{sim.TotalOrder, sim.Validity}),
		Variant: onBroadcast(compose(multi.Season()), func(_ *seasons.Host, parts *tob.Parts) {
			parts.Net = decidedInZero{parts.Net}
		}),
		Sound: "multi", Seeds: 300,
	}, {
		Flaw:    flaw("multi-other-acceptors", "READALL counts for other acceptors", "trap Q6", safety()),
		Variant: otherAcceptors(), Sound: "multi", Seeds: 100,
	}}
}

type suffixNet = retransmit.Net[register.SuffixMessage]

// promiseMoves binds only the copies that the last READALL has asked for.
func promiseMoves() seasons.Variant {
	v := beforeRegisters(seasons.Paxos(), func(h *seasons.Host, _ process.ID, c *register.Config) {
		promised, last := c.Promised, seasons.Meet[lastPromise](*h)
		c.Promised = func(l register.Instance) register.Round {
			if l < last.from {
				return register.Round{}
			}
			return promised(l)
		}
	})
	return OnOwn(multi.Season().Apply(v), func(h *seasons.Host, net *suffixNet) {
		last := seasons.Meet[lastPromise](*h)
		last.suffixNet, *net = *net, last
	})
}

// threeLeaders lets p3 promise L2 and later instances to p2, and then L4 and later ones to itself. Then p3
// gets a WRITE for L3 from p1, which has heard of neither.
func threeLeaders(v seasons.Variant) *sim.Violation {
	call := func(p process.ID, l register.Instance) sim.Intervention {
		return sim.Intervention{
			Act: sim.ActCall, Message: "propose", Process: p, Instance: l, Round: 1, Payload: p.String(),
		}
	}
	s := sim.NewSchedule(v, sim.LevelConsensus, 3)
	for n, i := range []sim.Intervention{
		call(1, 1),
		{Act: sim.ActCut, Links: []sim.Link{{From: 2, To: 1}}},
		call(2, 2),
		{Act: sim.ActCut, Links: []sim.Link{{From: 2, To: 3}}},
		call(2, 3), call(3, 4), call(1, 3),
		{Act: sim.ActHeal},
	} {
		i.At, i.Rank = time.Duration(n)*20*sim.Calm, 1
		s.Interventions = append(s.Interventions, i)
	}
	return s.Open(v, nil).Finish().Violation
}

// lastPromise is links that remember the first instance of the READALL that they acknowledged last.
type lastPromise struct {
	suffixNet
	from register.Instance
}

func (n *lastPromise) SSend(to process.ID, m register.SuffixMessage) retransmit.Ticket {
	if ack, is := m.(register.AckReadAll); is {
		n.from = ack.To.From
	}
	return n.suffixNet.SSend(to, m)
}

// hideBallot puts the ballot into the first propose of each instance, without the broadcast knowing.
func hideBallot(_ *seasons.Host, parts *tob.Parts) {
	ballot := parts.Ballot
	parts.Ballot, parts.SendValues = nil, true
	parts.Consensus = proposing{parts.Consensus, func(_ register.Instance, sound propose) propose {
		return func(k register.Round, v register.Value, done proposed) {
			const above = 100 // No retry reaches this number by counting, so no round is used twice.
			if k.Number == 1 {
				k.Number = max(ballot().Number, above)
			}
			sound(k, v, done)
		}
	}}
}

type decidedInZero struct{ retransmit.Net[tob.Message] }

func (n decidedInZero) Send(to process.ID, m tob.Message) {
	if d, is := m.(tob.Decision); is {
		d.Round.Number = 0
		m = d
	}
	n.Net.Send(to, m)
}

// otherAcceptors hands the instances from 4 on from p3 to p1 and p2. READALL still relies on p3.
func otherAcceptors() seasons.Variant {
	before, after := []process.ID{3}, []process.ID{1, 2}
	v := multi.Season().Apply(configured(seasons.Paxos(), func(_ process.ID, c *register.Config) {
		c.Members = func(l register.Instance) []process.ID {
			if l < 4 {
				return before
			}
			return after
		}
	}))
	v.Faulty, v.Asymmetric = func(int) int { return 0 }, true
	return configured(v, func(_ process.ID, c *register.Config) {
		c.Members = func(register.Instance) []process.ID { return before }
	})
}
