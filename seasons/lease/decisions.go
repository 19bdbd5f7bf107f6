package lease

import (
	"paxon/consensus"
	"paxon/register"
)

// deciding shows the holder each of its decisions before the broadcast announces it.
type deciding struct {
	consensus.Array
	holder *holder
}

func (d deciding) At(l register.Instance) consensus.Consensus {
	return proposing{d.Array.At(l), d.holder, l}
}

type proposing struct {
	consensus.Consensus
	holder   *holder
	instance register.Instance
}

func (p proposing) Propose(
	k register.Round, v register.Value, done func(register.Value, bool, register.Round),
) {
	p.Consensus.Propose(k, v, func(decision register.Value, ok bool, higher register.Round) {
		if ok {
			p.holder.expose(p.instance)
		}
		done(decision, ok, higher)
	})
}
