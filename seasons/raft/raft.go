package raft

import (
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// Rules are the comparisons that the safety of Raft rests on.
type Rules struct {
	// UpToDate reports whether a candidate may get the vote of a process whose log ends so (§5.4.1).
	UpToDate func(candidate RequestVote, last register.Instance, lastTerm uint64) bool
	// Counts reports whether a majority of replicas commits an entry of a term (§5.4.2, Fig. 8).
	Counts func(entryTerm, leaderTerm uint64) bool
	// Conflicts reports whether a follower's entry must make room for the leader's at the same index (§5.3).
	Conflicts func(ownTerm, sentTerm uint64) bool
}

// Season replaces the registers and consensus by Raft.
func Season() seasons.Season { return SeasonBy(func(*Rules) {}) }

// SeasonBy is Season with changed rules, to show what each of them prevents.
func SeasonBy(change func(sound *Rules)) seasons.Season {
	rules := Rules{
		UpToDate: func(c RequestVote, last index, lastTerm uint64) bool {
			return c.LastTerm > lastTerm || c.LastTerm == lastTerm && c.Last >= last
		},
		Counts:    func(entryTerm, leaderTerm uint64) bool { return entryTerm == leaderTerm },
		Conflicts: func(ownTerm, sentTerm uint64) bool { return ownTerm != sentTerm },
	}
	change(&rules)
	return seasons.Season{
		Name: "raft", Assumes: "a correct majority", Registers: true,
		Takes:   []seasons.Claim{seasons.Sequencing, seasons.Phase1, seasons.LowestRound, seasons.Acceptors},
		Needs:   []seasons.Claim{seasons.StableStorage},
		Departs: "raft has a replicated log in place of the registers",
		Apply:   func(v seasons.Variant) seasons.Variant { return apply(v, rules) },
	}
}

func apply(regular seasons.Variant, rules Rules) seasons.Variant {
	v := regular
	v.Properties = append(slices.Clip(v.Properties), ElectionSafety, LogMatching, LeaderCompleteness)
	v.Relaxes = append(slices.Clip(v.Relaxes), seasons.NoProposes)
	v.Relaxes = append(v.Relaxes, seasons.TwoCopies) // A follower that returns gets UPDATEs and APPENDs.
	v.Own = append(slices.Clip(v.Own), seasons.OwnPart[Message]{
		Name: "raft", Records: []process.Record{State{}},
		Messages: []Message{RequestVote{}, Vote{}, Append{}, Appended{}},
		New: func(h seasons.Host, net retransmit.Net[Message]) seasons.Receiver[Message] {
			s := seasons.Meet[server](h)
			s.equip(h, net, rules)
			return s
		},
	})
	// The log takes the records of the idle registers. A real host then writes each batch once.
	v.Registers = func(h seasons.Host, n retransmit.Net[register.Message], c register.Config) register.Array {
		seasons.Meet[server](h).entries = seasons.CopiesOf[register.Copy](h)
		return register.NewCrashStop(n, c)
	}
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		s := seasons.Meet[server](h)
		parts.Sequencer = sequencer{server: s}
		s.broadcast = regular.Broadcast(h, parts)
		s.retrieve()
		return s.broadcast
	}
	return v
}

// sequencer gives the server its turn after the deliveries.
type sequencer struct {
	tob.Leading // For Retry and Returned, which are never called.
	server      *server
}

// Turn is the task launch. The leader that tob.Log names is the choice of Ω.
func (q sequencer) Turn(log tob.Log) {
	q.server.trust(log.Leads())
	log.Forward()
	q.server.compact()
	q.server.serve(log) // It moves each follower behind the new base.
}

// Arriving implements process.Listener. An APPEND or a vote may wait behind the long packet.
func (s *server) Arriving(process.ID) { s.silence = 0 }
