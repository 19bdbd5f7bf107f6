package tabletest

import (
	"paxon/conformance"
	"paxon/internal/tooling/layers"
)

// Seeds is how many random runs Check does by default.
const Seeds = 3000

type each = [actors]uint8

// Scenes lists the scenes that Check searches.
func Scenes() []Scene {
	return []Scene{
		{"lap", 2, 2, true, Budget{Appends: each{3}, Crashes: each{0, 0, 1}}},
		{"change", 2, 0, false, Budget{Leads: each{0, 1}, Appends: each{1, 1}, Crashes: each{0, 0, 1}}},
		{"change-in-full-rings", 2, 2, true, Budget{Leads: each{0, 1}, Appends: each{1, 1}}},
	}
}

// LargeScenes lists scenes that take some ten seconds each.
func LargeScenes() []Scene {
	return []Scene{
		{"lap-two-crashes", 2, 2, true, Budget{Appends: each{3}, Crashes: each{1, 0, 1}}},
		{"change-and-lap", 2, 2, true, Budget{Leads: each{0, 1}, Appends: each{1, 2}}},
		{"return", 2, 0, false, Budget{Leads: each{1, 1}, Appends: each{1, 1}}},
		{"two-changes", 2, 0, false, Budget{Leads: each{0, 1, 1}, Appends: each{1}, Crashes: each{1}}},
	}
}

// Check checks the log with a change, and joins the failures. Of the assumptions it uses Layers, Until,
// Tried, FirstSeed and Seeds. Schedules bounds the states of each scene.
func Check(change Change, a conformance.Assumptions) error {
	report := layers.NewReport(a)
	if a.Seeds == 0 {
		a.Seeds = Seeds
	}
	if report.Begin(conformance.Seeds) {
		for seed := a.FirstSeed; seed < a.FirstSeed+uint64(a.Seeds) && !report.Over(); seed++ {
			_, failure := Random(change, seed)
			report.Add(failure)
		}
	}
	if report.Begin(conformance.Exhaustive) {
		for _, scene := range Scenes() {
			if !report.Over() {
				report.Add(Search(change, scene, a.Schedules).Failure)
			}
		}
	}
	return report.Err()
}
