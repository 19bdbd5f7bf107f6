package flawed

import (
	"slices"

	"paxon/consensus"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// registerNet is the links of the registers.
type registerNet = retransmit.Net[register.Message]

// Each of the functions that follow changes one constructor of a variant.

// beforeRegisters changes what the registers of a variant are built from.
func beforeRegisters(
	v seasons.Variant, change func(h *seasons.Host, self process.ID, c *register.Config),
) seasons.Variant {
	sound := v.Registers
	v.Registers = func(h seasons.Host, net registerNet, c register.Config) register.Array {
		change(&h, net.Self(), &c)
		return sound(h, net, c)
	}
	return v
}

// configured changes what the registers of a variant are told to do.
func configured(
	v seasons.Variant, change func(self process.ID, c *register.Config),
) seasons.Variant {
	return beforeRegisters(v, func(_ *seasons.Host, self process.ID, c *register.Config) { change(self, c) })
}

// onRegisters wraps the registers of a variant.
func onRegisters(
	v seasons.Variant, wrap func(h seasons.Host, r register.Array, net registerNet) register.Array,
) seasons.Variant {
	sound := v.Registers
	v.Registers = func(h seasons.Host, net registerNet, c register.Config) register.Array {
		return wrap(h, sound(h, net, c), net)
	}
	return v
}

// onConsensus wraps the consensus of a variant.
func onConsensus(
	v seasons.Variant,
	wrap func(h seasons.Host, a consensus.Array, r register.Array) consensus.Array,
) seasons.Variant {
	sound := v.Consensus
	v.Consensus = func(h seasons.Host, r register.Array, c register.Config) consensus.Array {
		return wrap(h, sound(h, r, c), r)
	}
	return v
}

// onStore changes the stable storage of registers and broadcast.
func onStore(v seasons.Variant, change func(h seasons.Host) process.Store) seasons.Variant {
	v = beforeRegisters(v, func(h *seasons.Host, _ process.ID, _ *register.Config) { h.Store = change(*h) })
	return onBroadcast(v, func(h *seasons.Host, _ *tob.Parts) { h.Store = change(*h) })
}

// onBroadcast changes what the broadcast of a variant is built from.
func onBroadcast(
	v seasons.Variant, change func(h *seasons.Host, parts *tob.Parts),
) seasons.Variant {
	sound := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		change(&h, &parts)
		return sound(h, parts)
	}
	return v
}

// NewPart is the constructor of a seasons.OwnPart.
type NewPart[M any] = func(h seasons.Host, net retransmit.Net[M]) seasons.Receiver[M]

// OnPart wraps the constructor of the part whose messages are of type M.
func OnPart[M any](
	v seasons.Variant, wrap func(seasons.Host, retransmit.Net[M], NewPart[M]) seasons.Receiver[M],
) seasons.Variant {
	v.Own = slices.Clone(v.Own)
	for i, own := range v.Own {
		if part, is := own.(seasons.OwnPart[M]); is {
			sound := part.New
			part.New = func(h seasons.Host, net retransmit.Net[M]) seasons.Receiver[M] {
				return wrap(h, net, sound)
			}
			v.Own[i] = part
		}
	}
	return v
}

// OnOwn changes the capabilities of the part whose messages are of type M.
func OnOwn[M any](v seasons.Variant, change func(h *seasons.Host, net *retransmit.Net[M])) seasons.Variant {
	return OnPart(v, func(h seasons.Host, net retransmit.Net[M], sound NewPart[M]) seasons.Receiver[M] {
		change(&h, &net)
		return sound(h, net)
	})
}

// propose is Propose of consensus.Consensus, and proposed is its callback.
type (
	propose  = func(k register.Round, v register.Value, done proposed)
	proposed = func(decision register.Value, ok bool, higher register.Round)
)

// proposing has the proposes of consensus go through a function.
type proposing struct {
	consensus.Array
	through func(l register.Instance, sound propose) propose
}

func (a proposing) At(l register.Instance) consensus.Consensus {
	sound := a.Array.At(l)
	return proposingInstance{sound, a.through(l, sound.Propose)}
}

type proposingInstance struct {
	consensus.Consensus
	propose propose
}

func (c proposingInstance) Propose(k register.Round, v register.Value, done proposed) {
	c.propose(k, v, done)
}

// altered gives back other records than were put.
type altered struct {
	process.Store
	alter func(r process.Record) process.Record
}

func (s altered) Stored(space process.Space, yield func(uint64, process.Record) bool) {
	s.Store.Stored(space, func(key uint64, r process.Record) bool { return yield(key, s.alter(r)) })
}
