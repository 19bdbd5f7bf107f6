package mencius

import (
	"slices"

	"paxon/consensus"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// Season makes the processes own the instances in turn.
func Season() seasons.Season {
	return seasons.Season{
		Name:    "mencius",
		Assumes: "that all processes are up and broadcast about equally often, for speed alone",
		Takes:   []seasons.Claim{seasons.Sequencing, seasons.LowestRound},
		// An owner skips when it sees a WRITE, so each must get one.
		Needs: []seasons.Claim{
			seasons.Acceptors, seasons.FixedAcceptors, seasons.AskingAll, seasons.StableStorage,
		},
		Departs: "mencius gives each instance to an owner, who writes there without a read",
		Apply:   apply,
	}
}

// Owner is the one of all processes that owns instance l.
func Owner(l register.Instance, all []process.ID) process.ID {
	return all[(l-1)%register.Instance(len(all))]
}

func apply(regular seasons.Variant) seasons.Variant {
	v := regular
	v.Asymmetric, v.Stride = true, func(processes int) int { return processes }
	v.Properties = append(slices.Clip(v.Properties), OneUse)
	v.Relaxes = append(slices.Clip(v.Relaxes), seasons.NoopIsValid)
	// Only one owner holds WRITEs back for a catch-up.
	v.Relaxes = append(v.Relaxes, seasons.TwoCopies)
	v.Rare = append(slices.Clip(v.Rare), "FORWARD received") // No message travels to a leader.
	v.Own = append(slices.Clip(v.Own), seasons.OwnPart[Message]{
		Name: "mencius", Messages: []Message{Skip{}, Claim{}}, Records: []process.Record{Reserved{}},
		New: func(h seasons.Host, net retransmit.Net[Message]) seasons.Receiver[Message] {
			c := seasons.Meet[coordinator](h)
			c.retrieve(h, net)
			return c
		},
	})
	v.Consensus = func(h seasons.Host, r register.Array, c register.Config) consensus.Array {
		return simple{regular.Consensus(h, r, c), r, seasons.Meet[coordinator](h)}
	}
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		c := seasons.Meet[coordinator](h)
		parts.Sequencer = c
		c.broadcast = regular.Broadcast(h, parts)
		return c.broadcast
	}
	return v
}

// simple is the paper's simple consensus: round 0 belongs to the owner of the instance.
type simple struct {
	consensus.Array
	registers   register.Array
	coordinator *coordinator
}

func (s simple) At(l register.Instance) consensus.Consensus {
	return instance{s.Array.At(l), s.registers.At(l)}
}

// Receive shows the coordinator each suggestion, also one that is too far ahead for the copies.
func (s simple) Receive(from process.ID, m register.Message) bool {
	if w, is := m.(register.Write); is && w.Round.Number == 0 {
		s.coordinator.suggested = max(s.coordinator.suggested, w.Instance)
	}
	return s.Array.Receive(from, m)
}

type instance struct {
	consensus.Consensus
	register register.Register
}

// Propose leaves the read out of round 0.
func (i instance) Propose(
	k register.Round, v register.Value,
	done func(decision register.Value, ok bool, higher register.Round),
) {
	if k.Number == 0 {
		consensus.Write(i.register, k, v, done)
		return
	}
	i.Consensus.Propose(k, v, done)
}
