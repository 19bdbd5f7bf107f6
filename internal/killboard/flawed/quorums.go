package flawed

import (
	"paxon/process"
	"paxon/quorum"
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/seasons/quorums"
	"paxon/sim"
)

func ofQuorums() []Composition {
	readsOfOne, writesOfOne := quorum.Sizes(1, 3, 3), quorum.Sizes(3, 1, 3)
	lost := []string{sim.WriteCommit, sim.ConsensusAgreement}
	return []Composition{{
		Flaw:    flaw("quorums-too-small", "reads by 3 and writes by 2 of 5", "", safety()),
		Variant: uncheckedQuorums(quorum.Sizes(3, 2, 5)), Processes: 5, Seeds: 100,
	}, {
		Flaw: flaw("quorums-read-for-write", "a read quorum is enough for a write", "", safety()),
		Variant: withQuorums(uncheckedQuorums(readsOfOne), func(seasons.Host) quorum.System {
			return quorum.System{Read: readsOfOne.Read, Write: readsOfOne.Read}
		}),
		Seeds: 100,
	}, {
		Flaw:    flaw("quorums-fall-apart", "write quorums that do not meet give permission", "", safety()),
		Variant: uncheckedQuorums(writesOfOne, fall.Season()), Seeds: 300,
	}, {
		Flaw: flaw("quorums-differ", "p1 has other sizes than its peers", "", lost),
		Variant: withQuorums(uncheckedQuorums(writesOfOne), func(h seasons.Host) quorum.System {
			if h.Net.Self() == 1 {
				return writesOfOne
			}
			return readsOfOne
		}),
		Seeds: 100,
	}, {
		Flaw: flaw("quorums-changed", "a process restarts with other sizes", "trap Q21", lost),
		Variant: withQuorums(seasons.Paxos(), func(h seasons.Host) quorum.System {
			if h.Incarnation > 1 {
				return readsOfOne
			}
			return quorum.System{}
		}),
		Seeds: 100,
	}, {
		Flaw: flaw("quorums-two-down", "reads need 4 of 5, and two processes may fail", "trap Q22",
			[]string{sim.Termination, sim.Agreement}),
		Variant: withQuorums(seasons.Paxos(), func(seasons.Host) quorum.System {
			return quorum.Sizes(4, 2, 4)
		}),
		Processes: 5, Seeds: 100,
	}}
}

// uncheckedQuorums is a composition with quorums that Variant.Check would reject.
func uncheckedQuorums(s quorum.System, others ...seasons.Season) seasons.Variant {
	season := quorums.Season(s)
	season.Fits = nil
	return compose(append(others, season)...)
}

// withQuorums gives the registers of each incarnation quorums of their own.
func withQuorums(v seasons.Variant, system func(h seasons.Host) quorum.System) seasons.Variant {
	return beforeRegisters(v, func(h *seasons.Host, _ process.ID, c *register.Config) {
		c.Enough = system(*h).Classic
	})
}
