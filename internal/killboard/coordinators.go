package killboard

import (
	"paxon/conformance"
	"paxon/consensus/consensustest"
	"paxon/internal/killboard/coordinator"
	"paxon/register/registertest"
	"paxon/sim"
)

// coordinators are broken versions of a consensus with its own messages. Only its suite checks them.
func coordinators() []Entry {
	return []Entry{
		coordinated("late-ack", "a rotating coordinator counts a late ack of its earlier round",
			coordinator.LateAck, 5),
		coordinated("old-stamp", "under a rotating coordinator, an equal value keeps its old timestamp",
			coordinator.OldStamp, 3),
	}
}

func coordinated(name, broken string, mistake coordinator.Mistake, processes int) Entry {
	v := coordinator.Variant(mistake)
	return Entry{
		Name: name, Broken: broken, Properties: []string{sim.ConsensusAgreement},
		Part: Consensus, assumptions: registertest.Assumptions(v, processes, 0),
		suite: func(a conformance.Assumptions) error { return consensustest.Check(consensustest.Of(v), a) },
	}
}
