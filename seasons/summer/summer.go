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
		Apply:    seasons.KeepSurveys(apply),
	}
}

// apply replaces the registers of a variant, and adapts its Ω and its broadcast to them.
func apply(v seasons.Variant) seasons.Variant {
	v.Disks = true
	v = v.Replacing(v.Registers)
	v.Registers = registersOnDisks

	newOmega := v.Omega
	v.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
	) omega.Part {
		c.Alone = true
		hooks.Roster = seasons.Meet[incarnation](h).yielding(hooks.Roster)
		return newOmega(h, net, c, hooks)
	}

	newBroadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		parts.SendValues = true
		parts.Editing = editing(parts.Editing, h.Disks)
		disks, dropsBlocks := h.Disks.(process.Dropper)
		if !dropsBlocks {
			return newBroadcast(h, parts)
		}
		d := &dropping{History: parts.History, disks: disks}
		parts.History = d.history()
		d.broadcast = newBroadcast(h, parts)
		return d.broadcast
	}
	return v
}

// registersOnDisks is Variant.Registers. The disks take the place of the net.
func registersOnDisks(h seasons.Host, _ retransmit.Net[register.Message], c register.Config) register.Array {
	r := NewRegisters(h.Net.Self(), h.Disks, c)
	if h.Configurations != nil {
		h.Configurations.FoundDisks(h.Disks.Count())
		r.Follow(h.Configurations)
	}
	// A real host skips the poll of the disks while it is busy, and so does a simulated one with ordered
	// links. The other simulated hosts always poll, because released builds have saved schedules with those
	// polls. Host.Ordered only serves to tell the two kinds apart.
	sparing := h.Ordered != nil
	watch(r, h.Clock, sparing)
	seasons.Meet[seasons.Reading](h).Surveyor = r
	seasons.Meet[incarnation](h).registers = r
	return r
}
