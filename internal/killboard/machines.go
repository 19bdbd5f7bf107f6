package killboard

import (
	"paxon/conformance"
	"paxon/explore/setting"
	"paxon/internal/killboard/brokenmachine"
	"paxon/machine/machinetest"
	"paxon/sim"
)

func machines() []Entry {
	var all []Entry
	for _, p := range brokenmachine.Parts() {
		a := conformance.CrashRecovery()
		if p.Change.Joins { // These runs are long and few. They are pinned, as in paxon sim.
			a.Links, a.Aim = sim.PlainLinks, sim.AimNone
		}
		all = append(all, Entry{
			Flaw: p.Flaw, Part: Machine, assumptions: a,
			suite: func(a conformance.Assumptions) error {
				return machinetest.Check(p.Variant(), p.Change, a)
			},
			search: fallen(setting.MachineFallen(), p.Name),
		})
	}
	return all
}
