package grant

import (
	"paxon/consensus"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/slots"
	"paxon/seasons/summer"
	"paxon/tob"
)

// Season puts the registers into shared memory, where the leader has the permission to write.
func Season() seasons.Season { return Through(func(r Regions) Regions { return r }) }

// Through is Season with a wrapper around the regions of each incarnation.
func Through(wrap func(Regions) Regions) seasons.Season {
	return seasons.Season{
		Name:      "grant",
		Assumes:   "one correct process and a majority of the regions of shared memory",
		Registers: true,
		Takes: []seasons.Claim{
			seasons.Acceptors, seasons.MajorityQuorums, seasons.Phase1, seasons.Ballots,
		},
		Needs: []seasons.Claim{seasons.LowestRound, seasons.WholeValues, seasons.OneLeader},
		Departs: "the acceptors of grant are regions of memory, which send nothing and are all asked, " +
			"and its leader writes by their permission",
		Contradicts: map[string]string{"summer": "grant includes summer: name grant alone"},
		Apply: seasons.KeepSurveys(func(v seasons.Variant) seasons.Variant {
			return slots.Under(apply(summer.Season().Apply(v), wrap), slots.Config{})
		}),
	}
}

func apply(regular seasons.Variant, wrap func(Regions) Regions) seasons.Variant {
	v := regular
	v.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		r := seasons.Meet[registers](h)
		*r = registers{
			Array: regular.Registers(h, net, c), regions: wrap(regionsOf(h.Disks, net.Self(), h.Incarnation)),
			witness: h.Witness, own: register.Round{Process: net.Self(), Incarnation: h.Incarnation},
			instances: map[register.Instance]*instance{},
		}
		return r
	}
	v.Consensus = func(h seasons.Host, r register.Array, c register.Config) consensus.Array {
		return &proposer{regular.Consensus(h, r, c), r, seasons.Meet[registers](h)}
	}
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		parts.Ballot = seasons.Meet[registers](h).ballot
		return regular.Broadcast(h, parts)
	}
	return v
}

// proposer is the consensus of all instances at one process.
type proposer struct {
	consensus.Array                // Reads and writes a single instance.
	wrapped         register.Array // The registers, with the wrappers of the host.
	registers       *registers
}

func (p *proposer) At(l register.Instance) consensus.Consensus { return proposal{p.Array.At(l), p, l} }

type proposal struct {
	consensus.Consensus
	proposer *proposer
	l        register.Instance
}

// Propose leaves the read out if the revocations of its round have found the instance unused.
func (p proposal) Propose(
	k register.Round, v register.Value, done func(decision register.Value, ok bool, higher register.Round),
) {
	if p.proposer.registers.empty(p.l, k) {
		consensus.Write(p.proposer.wrapped.At(p.l), k, v, done)
	} else {
		p.Consensus.Propose(k, v, done)
	}
}
