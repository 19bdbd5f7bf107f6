package brokenomega

import (
	"paxon/conformance"
	"paxon/omega/omegatest"
)

// Part is a broken failure detector. The suite must find its properties violated, under the assumptions.
type Part struct {
	conformance.Flaw
	Factory     omegatest.Factory
	Assumptions conformance.Assumptions // conformance.CrashRecovery with Lags, or Votes with them.
}

// Parts is the gallery.
func Parts() []Part {
	part := func(name, broken, source string, f omegatest.Factory, properties ...string) Part {
		a := conformance.CrashRecovery()
		a.Lags = true
		return Part{conformance.Flaw{
			Name: name, Broken: broken, Source: source, Properties: properties,
		}, f, a}
	}
	leads, trivial := omegatest.Leadership, omegatest.NonTriviality
	heads := part("counts-heads", "a majority must hear the leader, even where other quorums are enough",
		"",
		countsHeads, trivial, leads)
	heads.Assumptions = conformance.Votes()
	heads.Assumptions.Lags = true
	return []Part{
		part("never-elects", "it never trusts any process", "", neverElects,
			trivial, leads),
		part("elects-itself", "every process trusts itself", "", electsItself,
			trivial, leads),
		part("elects-the-dead", "it trusts the same process for ever, even after that has crashed", "",
			electsTheDead, leads),
		part("changes-for-ever", "it trusts all processes in turn", "", changesForEver, leads),
		part("ignores-epochs", "recoveries are not counted, as if every RECOVERED were lost", "trap 2",
			ignoresEpochs, omegatest.Epoch, leads),
		part("ignores-fitness", "it trusts a process that is heard, even if that process hears no other",
			"trap 3: Fig. 28 as printed", ignoresFitness, leads),
		part("ignores-storage", "it sends heartbeats although its storage hangs",
			"trap 3: Fig. 28 as printed",
			ignoresStorage, leads, omegatest.Healthy),
		part("ignores-lag", "it trusts a process that is far behind the others",
			"Fig. 28 as printed", ignoresLag, leads),
		part("impatient", "its time-out is shorter than the time between two heartbeats, and never grows",
			"",
			impatient, leads),
		part("hides-progress", "heartbeats do not tell how far their sender has come",
			"trap 5: Fig. 28 as printed",
			hidesProgress, omegatest.Progress),
		part("beats-too-soon", "the constructor sends heartbeats",
			"", BeatsTooSoon, omegatest.Silent),
		heads,
	}
}
