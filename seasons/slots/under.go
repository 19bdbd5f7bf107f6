package slots

import (
	"cmp"
	"slices"

	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// Under puts the shared disks of a variant into Host.Memory, at hosts that have one. It sets Config.Crowded
// to ask the broadcast for a checkpoint. If it is applied again, the later Config counts.
func Under(v seasons.Variant, c Config) seasons.Variant {
	type met struct{ slots *Slots }
	return seasons.KeepSurveys(func(v seasons.Variant) seasons.Variant {
		registers, broadcast := v.Registers, v.Broadcast
		v.Memory = true
		v.Fixed = cmp.Or(v.Fixed, "shared memory has room only for the processes that the cluster began with")
		v.Registers = func(
			h seasons.Host, net retransmit.Net[register.Message], rc register.Config,
		) register.Array {
			if h.Memory != nil {
				s := New(h.Memory, net.Self(), slices.Clone(net.All()), c)
				seasons.Meet[met](h).slots, h.Disks, h.Memory = s, s, nil
			}
			return registers(h, net, rc)
		}
		v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
			s := seasons.Meet[met](h).slots
			if s == nil {
				return broadcast(h, parts)
			}
			h.Disks = s
			t := broadcast(h, parts)
			s.config.Crowded = t.CheckpointSoon
			return t
		}
		return v
	})(v)
}
