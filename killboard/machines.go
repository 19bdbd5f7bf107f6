package killboard

import (
	"paxon/conformance"
	"paxon/explore/setting"
	"paxon/machine/machinetest"
	"paxon/machine/machinetest/broken"
)

func machines() []Entry {
	var all []Entry
	for _, p := range broken.Parts() {
		all = append(all, Entry{
			Flaw: p.Flaw, Part: Machine, assumptions: conformance.CrashRecovery(),
			suite: func(a conformance.Assumptions) error {
				return machinetest.Check(p.Variant(), p.Change, a)
			},
			search: fallen(setting.MachineFallen(), p.Name),
		})
	}
	return all
}
