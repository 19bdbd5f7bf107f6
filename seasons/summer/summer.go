package summer

import (
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// Season puts the registers of a variant on shared disks. The package comment says why a process may then
// lead although no other hears it, and why decisions carry their values.
func Season() seasons.Season {
	return seasons.Season{
		Name:      "summer",
		Assumes:   "one correct process and a majority of the shared disks",
		Registers: true,
		Editable:  true,
		Takes:     []seasons.Claim{seasons.Acceptors, seasons.MajorityQuorums},
		// A process that no other hears must be able to decide every instance, and read it from the disks.
		Needs:    []seasons.Claim{seasons.OneLeader, seasons.WholeValues},
		Departs:  "the acceptors of summer are disks, which send nothing and are all asked",
		Excludes: []string{"winter"},
		Apply: seasons.KeepSurveys(func(v seasons.Variant) seasons.Variant {
			v.Disks = true
			v = v.Replacing(v.Registers)
			v.Registers = func(
				h seasons.Host, _ retransmit.Net[register.Message], c register.Config,
			) register.Array {
				r := NewRegisters(h.Net.Self(), h.Disks, c)
				if h.Configurations != nil {
					h.Configurations.FoundDisks(h.Disks.Count())
					r.Follow(h.Configurations)
				}
				watch(r, h.Clock, h.Ordered != nil) // As on real machines. Plain schedules keep their course.
				seasons.Meet[seasons.Reading](h).Surveyor = r
				seasons.Meet[incarnation](h).registers = r
				return r
			}
			omegaOf, broadcast := v.Omega, v.Broadcast
			v.Omega = func(
				h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
			) omega.Part {
				c.Alone, hooks.Roster = true, seasons.Meet[incarnation](h).yielding(hooks.Roster)
				return omegaOf(h, net, c, hooks)
			}
			v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
				parts.SendValues, parts.Editing = true, editing(parts.Editing, h.Disks)
				disks, ok := h.Disks.(process.Dropper)
				if !ok {
					return broadcast(h, parts)
				}
				d := &dropping{History: parts.History, disks: disks}
				parts.History = d.history()
				d.broadcast = broadcast(h, parts)
				return d.broadcast
			}
			return v
		}),
	}
}
