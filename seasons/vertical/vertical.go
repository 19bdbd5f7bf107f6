package vertical

import (
	"slices"

	"paxon/consensus"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/spare"
	"paxon/tob"
)

// Season gives each ballot its own acceptors.
func Season() seasons.Season {
	const fixed = "the acceptors of vertical change with each ballot, and the other season needs fixed ones"
	return seasons.Season{
		Name:      "vertical",
		Assumes:   "a correct majority, and stable storage; writes pause when one of f + 1 members fails",
		Registers: true,
		Takes: []seasons.Claim{
			seasons.FixedAcceptors, seasons.MajorityQuorums, seasons.AskingAll,
			seasons.Phase1, seasons.Ballots,
		},
		Needs: []seasons.Claim{
			seasons.Acceptors, seasons.LowestRound, seasons.WholeValues, seasons.OneLeader,
		},
		Departs: "each ballot of vertical has its own acceptors, and reads all instances at once",
		// These two follow the edits of an operator, so they do not need FixedAcceptors.
		Contradicts: map[string]string{"two-votes": fixed, "lease": fixed},

		Apply: seasons.KeepSurveys(func(v seasons.Variant) seasons.Variant { return spare.Watch(apply(v)) }),
	}
}

func apply(regular seasons.Variant) seasons.Variant {
	v := regular
	v.Entangled, v.Asymmetric = true, true
	v.AwaitsLeaderDisk = true // The leader is a member of its epoch, and all members must write.
	v.Fixed = "the master of vertical has a copy at each process, and these copies cannot move"
	v.Properties = append(slices.Clip(v.Properties), Lineage, Handover)
	v.Relaxes = append(slices.Clip(v.Relaxes), seasons.LateReads) // An ended epoch may still read.
	// A slow member ends its epoch, and the next one writes.
	v.Relaxes = append(v.Relaxes, seasons.TwoCopies)
	v.Own = append(slices.Clip(v.Own), seasons.OwnPart[register.SuffixMessage]{
		Name: "vertical", Messages: register.SuffixMessages(), Records: []process.Record{register.Promise{}},
		Waiting: register.SuffixWaiting, New: newSuffix,
	}, seasons.OwnPart[Master]{
		Name: "vertical's master", Messages: []Master{{}}, Records: []process.Record{MasterCopy{}},
		Waiting: 2, New: newMaster,
	}, seasons.OwnPart[Sync]{Name: "vertical's handover", Messages: []Sync{{}}, Waiting: 2, New: newHandover})
	v.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		p, majorities := seasons.Meet[proposer](h), c
		c.Enough, c.Promised = p.epoch.enough, p.Suffix.Promised
		registers := regular.Registers(h, addressed[register.Message]{net, p}, c)
		if reading := seasons.Meet[seasons.Reading](h); reading.Surveyor != nil {
			reading.Surveyor = surveyor{reading.Surveyor, majorities}
		}
		return p.Suffix.Over(registers, c)
	}
	v.Consensus = func(h seasons.Host, r register.Array, c register.Config) consensus.Array {
		p := seasons.Meet[proposer](h)
		p.Array, p.Registers, p.Rule = regular.Consensus(h, r, c), r, p
		p.clock, p.witness, p.timeout = h.Clock, h.Witness, h.Options.Omega.Timeout
		p.epoch.ballot = register.Round{Process: h.Net.Self(), Incarnation: h.Incarnation}
		return p
	}
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		p := seasons.Meet[proposer](h)
		parts.Ballot, parts.Net = p.nextRound, decisions{parts.Net, p}
		return regular.Broadcast(h, parts)
	}
	return v
}

func newSuffix(
	h seasons.Host, net retransmit.Net[register.SuffixMessage],
) seasons.Receiver[register.SuffixMessage] {
	p := seasons.Meet[proposer](h)
	p.Suffix = register.NewSuffix(addressed[register.SuffixMessage]{net, p},
		process.DiskOf[register.Promise](h.Store, 0), h.Witness)
	return p.Suffix
}

// addressed is links that take a request only to the processes that the epoch needs for it.
type addressed[M any] struct {
	retransmit.Net[M]
	proposer *proposer
}

func (n addressed[M]) SSend(to process.ID, m M) retransmit.Ticket {
	e, needed := &n.proposer.epoch, true
	switch any(m).(type) {
	case register.Write:
		needed = e.members.has(to)
	case register.Read, register.ReadAll:
		needed = to == n.Self() || e.earlier.has(to)
	}
	if !needed && e.ballot.Number > 0 {
		return retransmit.Ticket{}
	}
	return n.Net.SSend(to, m)
}

// decisions is the links of the broadcast. A spare process has no copy to look a decision up in.
type decisions struct {
	retransmit.Net[tob.Message]
	proposer *proposer
}

func (n decisions) Send(to process.ID, m tob.Message) {
	if d, ok := m.(tob.Decision); ok && len(d.Value) == 0 && !n.proposer.epoch.members.has(to) {
		d.Value = n.proposer.decided
		m = d
	}
	n.Net.Send(to, m)
}

// surveyor makes linearizable reads ask a majority, which meets the members of every epoch.
type surveyor struct {
	register.Surveyor
	majorities register.Config
}

func (s surveyor) Surveyed() register.Config { return s.majorities }
