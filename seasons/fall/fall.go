package fall

import (
	"maps"

	"paxon/consensus"
	"paxon/register"
	"paxon/seasons"
)

// Season makes the consensus of a variant fast.
func Season() seasons.Season {
	return seasons.Season{
		Name:     "fall",
		Editable: true,
		Assumes:  "that stable periods are common, for speed alone",
		Takes:    []seasons.Claim{seasons.Phase1, seasons.LowestRound.Part("after a decision")},
		Departs:  "fall lets the process that has decided an instance write a later one without a read",
		Apply: seasons.KeepProposerFirst(func(v seasons.Variant) seasons.Variant {
			regular := v.Consensus
			v.Permission = true
			v.Consensus = func(
				h seasons.Host, r register.Array, c register.Config,
			) consensus.Array {
				return NewWith(regular(h, r, c), r, c.WindowAt)
			}
			return v
		}),
	}
}

// New makes fast consensus from regular consensus and the registers below it. Window is W, the number of
// instances that a leader has in flight at a time.
func New(regular consensus.Array, registers register.Array, window register.Instance) consensus.Array {
	return NewWith(regular, registers, func(register.Instance) register.Instance { return window })
}

// NewWith is New for a window that configurations may change: see register.Config.WindowAt.
func NewWith(
	regular consensus.Array, registers register.Array, window func(l register.Instance) register.Instance,
) consensus.Array {
	return &instances{regular, registers, window, map[register.Instance]register.Instance{}}
}

type instances struct {
	consensus.Array
	registers register.Array
	window    func(l register.Instance) register.Instance
	// permitted has the instances that this process has permission for, each with the one that gave it.
	permitted map[register.Instance]register.Instance
}

func (c *instances) At(l register.Instance) consensus.Consensus {
	return instance{c.Array.At(l), c, l}
}

// Permitted reports whether this process may propose in round 0 of instance l. Only the instance one of
// its own windows before it can permit that. Otherwise two could, after a change of the window (trap B4,
// docs/traps.md).
func (c *instances) Permitted(l register.Instance) bool {
	by, permitted := c.permitted[l]
	return permitted && by+c.window(l) == l
}

// Settle drops the permissions for instances that are decided.
func (c *instances) Settle(next register.Instance) {
	c.Array.Settle(next)
	maps.DeleteFunc(c.permitted, func(l, _ register.Instance) bool { return l < next })
}

// committed keeps the permission that came with the committed write of an instance (Fig. 21).
func (c *instances) committed(l register.Instance) {
	if c.registers.At(l).Permitted() {
		c.permitted[l+c.window(l)] = l
	}
}

type instance struct {
	consensus.Consensus
	array *instances
	l     register.Instance
}

// Propose is propose of Fig. 21. In a round of number 0 it is fastpropose (lines 9–11), which uses the
// permission up. The caller must have checked that there is one.
func (i instance) Propose(
	k register.Round, v register.Value,
	done func(decision register.Value, ok bool, higher register.Round),
) {
	if k.Number > 0 {
		i.Consensus.Propose(k, v, func(d register.Value, ok bool, higher register.Round) {
			if ok {
				i.array.committed(i.l)
			}
			done(d, ok, higher)
		})
		return
	}
	delete(i.array.permitted, i.l)
	i.array.registers.At(i.l).Write(k, v, func(ok bool, higher register.Round) {
		if !ok {
			done(nil, false, higher)
			return
		}
		i.array.committed(i.l)
		done(v, true, register.Round{})
	})
}
