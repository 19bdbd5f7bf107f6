package killboard

import (
	"paxon/conformance"
	"paxon/explore/setting"
	"paxon/internal/killboard/brokensurvey"
	"paxon/machine/survey/surveytest"
)

// Reads is the part that makes reads linearizable: surveys and leases.
const Reads = "reads"

func reads() []Entry {
	var all []Entry
	for _, p := range brokensurvey.Parts() {
		all = append(all, Entry{
			Flaw: p.Flaw, Part: Reads,
			assumptions: conformance.Assumptions{
				Layers: []string{conformance.Script, conformance.Seeds, conformance.Hygiene},
			},
			suite:  func(a conformance.Assumptions) error { return surveytest.Check(p.Variant, a) },
			search: fallen(setting.ReadsFallen(), p.Name),
		})
	}
	return all
}
