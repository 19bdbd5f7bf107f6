package flawed

import (
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/hash"
)

func ofHash() []Composition {
	return []Composition{{
		Flaw: flaw("hash-read-as-empty", "a reader takes a vote for a hash as a vote for ⊥ in that round",
			"trap Q11", safety()),
		Variant: hashMisread(func(m register.Message) register.Message {
			if ack, ok := m.(register.AckRead); ok && hash.Is(ack.Value) {
				ack.Value = nil
				return ack
			}
			return m
		}),
		Sound: "hash", Seeds: 200,
	}, {
		Flaw: flaw("hashes-are-learned", "any quorum of votes decides, however few acceptors hold the value",
			"trap Q11", safety()),
		Variant: hashMisread(func(m register.Message) register.Message {
			if ack, ok := m.(register.AckWrite); ok {
				ack.Attempt = hash.ForValue
				return ack
			}
			return m
		}),
		Sound: "hash", Seeds: 200,
	}, {
		Flaw: flaw("hash-replaces-value", "an acceptor overwrites a value with the hash of that value",
			"trap Q11", safety()),
		Variant: hash.Season().Apply(onRegisters(seasons.Paxos(),
			func(_ seasons.Host, r register.Array, _ registerNet) register.Array {
				return hiddenValues{r}
			})),
		Sound: "hash", Seeds: 300,
	}}
}

// hashMisread changes the messages that the registers of season hash receive.
func hashMisread(change func(m register.Message) register.Message) seasons.Variant {
	v := compose(hash.Season())
	return onRegisters(v, func(_ seasons.Host, r register.Array, _ registerNet) register.Array {
		return misreadVotes{r, change}
	})
}

type misreadVotes struct {
	register.Array
	change func(m register.Message) register.Message
}

func (r misreadVotes) Receive(from process.ID, m register.Message) bool {
	return r.Array.Receive(from, r.change(m))
}

// hiddenValues shows a value only for the round of a proposer. Season hash asks without one, and finds none.
type hiddenValues struct{ register.Array }

func (r hiddenValues) Written(l register.Instance, k register.Round) (register.Value, bool) {
	if k.Process == 0 {
		return nil, false
	}
	return r.Array.Written(l, k)
}
