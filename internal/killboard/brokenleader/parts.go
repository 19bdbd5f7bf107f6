package brokenleader

import (
	"paxon/conformance"
	"paxon/leader/leadertest"
)

// Part is a broken leader election. The suite must find its properties violated, under the assumptions.
type Part struct {
	conformance.Flaw
	Factory     leadertest.Factory
	Assumptions conformance.Assumptions // conformance.CrashRecovery or Votes.
}

// Parts is the gallery.
func Parts() []Part {
	part := func(name, broken string, f leadertest.Factory, properties ...string) Part {
		return Part{
			conformance.Flaw{Name: name, Broken: broken, Properties: properties},
			f,
			conformance.CrashRecovery(),
		}
	}
	leads, trivial := leadertest.Leadership, leadertest.NonTriviality
	votes := part("half-of-the-votes", "two of five votes are enough to elect a leader",
		halfOfTheVotes, leads)
	votes.Assumptions = conformance.Votes()
	return []Part{
		part("nobody", "it never elects a leader", nobody, trivial, leads),
		part("self", "every process elects itself", self, trivial, leads),
		part("smallest-id", "p1 leads, even while it is down", smallestID, leads),
		part("first-for-ever", "the first leader leads for ever, even after it has crashed",
			firstForEver, leads),
		part("minority", "the output of Ω at one process is enough to elect a leader", minority, leads),
		part("unanimity", "the output of Ω at one process is enough to prevent every leader",
			unanimity, leads),
		part("smallest-epoch", "the process that recovered least often leads, even while it is down",
			smallestEpoch, leads),
		part("starts-omega", "the constructor starts the process's Ω", startsOmega,
			leadertest.Silent),
		votes,
	}
}
