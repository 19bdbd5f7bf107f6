package brokenregister

import (
	"slices"

	"paxon/conformance"
	"paxon/internal/killboard/flawed"
	"paxon/internal/tooling/stage"
	"paxon/process"
	"paxon/register/registertest"
	"paxon/seasons"
	"paxon/sim"
)

// Part is a broken register. The suite must find one of its properties violated.
type Part struct {
	conformance.Flaw
	Factory     registertest.Factory
	Assumptions conformance.Assumptions
	// In names the composition that such registers are a part of. If there is an Assumptions.Within, the
	// composition also needs its Own and its Crashes.
	In string
}

// Parts is the gallery.
func Parts() []Part {
	return slices.Concat(plain(), operations(), seasonal(), restarts())
}

// safety lists the properties that fail when a copy forgets or mixes up values.
func safety() []string {
	return []string{sim.ReadWriteCommit, sim.WriteCommit, sim.ReadCommit, sim.ReadWriteAbort}
}

func part(name, broken, source string, f registertest.Factory, properties ...string) Part {
	return Part{
		Name: name, Broken: broken, Source: source, Properties: properties,
		Factory: f, Assumptions: conformance.CrashRecovery(), In: "paxos",
	}
}

// plain are registers of Fig. 12 with broken copies or quorums.
func plain() []Part {
	locks := []string{sim.ReadWriteCommit, sim.WriteCommit}
	half := part("half-quorum", "n/2 of n are a majority, also of an even n",
		"integer division: async-raft/async-raft#143", halfQuorum(), locks...)
	half.Assumptions.Processes = 4
	return []Part{
		part("forgotten-promise", "the promise is forgotten on recovery", "",
			forgottenPromise(), sim.ReadWriteCommit),
		part("lost-state", "the state is lost on recovery", "palantir/atlasdb#1508",
			lostState(), locks...),
		part("lost-value", "the value is lost on recovery", "", lostValue(), locks...),
		part("ack-before-force", "the acknowledgement leaves before the force",
			"robustmq/robustmq#2039, deventlab/d-engine#445", ackBeforeForce(), locks...),
		part("minority", "a minority is enough", "", minority(), locks...),
		half,
		part("one-reads", "reads are enough with one answer", "", oneReads(), locks...),
		part("read-ignored", "the value read is ignored", "", received(readIgnored), sim.WriteCommit),
		part("lowest-wins", "the lowest write round wins", "", received(lowestWins), sim.WriteCommit),
		part("last-wins", "the last answer wins", "", lastWins, sim.WriteCommit),
		part("late-answers", "answers are matched by instance only", "luohaha/MyPaxos#18",
			lateAnswers(), safety()...),
		part("any-answer", "answers to a read count for a write", "", anyAnswer(), locks...),
		part("counts-twice", "each answer counts, also of one process", "", countsTwice(), locks...),
		part("round-by-number", "rounds are told apart by their numbers alone", "trap 1",
			through(roundByNumber), safety()...),
		part("deaf-to-restarts", "it does not repeat what a crash took", "Fig. 11 as printed",
			deafToRestarts, stage.Progress),
		part("chance", "chance decides how many answers are enough", "", chance(), stage.Deterministic),
	}
}

// restarts are registers whose flaw needs a restart at the right moment.
func restarts() []Part {
	locks := []string{sim.ReadWriteCommit, sim.WriteCommit, sim.ConsensusAgreement}
	grouped, turner := oneDirty()
	group := part("one-dirty", "a group commit in Turn remembers one instance", "", grouped, locks...)
	group.Assumptions.Within = paxosWith(turner)

	volatile, transfers := disklessRecovery()
	recovering := part("diskless-recovery", "a restarted copy takes its state from a majority of others",
		"Michael et al., Recovering Shared Objects Without Stable Storage, DISC 2017", volatile, locks...)
	within := paxosWith(transfers)
	within.Crashes = func(n int) int { return n - process.Majority(n) }
	recovering.Assumptions = registertest.Assumptions(*within, 5, 0)

	return []Part{
		part("earlier-incarnation", "an answer to the earlier incarnation counts", "trap 1",
			earlierIncarnation, locks...),
		part("unchanged-value", "the new round of an unchanged value is not stored", "",
			unchangedValue(), locks...),
		part("repeated-read", "a repeated READ is answered during the fsync", "", repeatedRead(), locks...),
		part("full-queue", "with 12 records in flight, a further fsync is not awaited", "",
			fullQueue(), locks...),
		group, recovering,
	}
}

func paxosWith(own seasons.Own) *seasons.Variant {
	v := seasons.Paxos()
	v.Own = append(v.Own, own)
	return &v
}

// operations are registers whose operations end in a wrong way.
func operations() []Part {
	return []Part{
		part("completes-twice", "done is called twice", "", through(completesTwice), stage.DoneOnce),
		part("synchronous", "done is called at once", "", through(synchronous), stage.DoneLater),
		part("deaf-to-cancel", "done is called after Cancel", "", DeafToCancel(), stage.DoneWanted),
		part("always-aborts", "it always aborts", "", through(alwaysAborts),
			sim.ReadWriteAbort, stage.NonTriviality),
		part("aborts-without-reason", "it aborts every third time", "", through(abortsWithoutReason),
			sim.ReadWriteAbort),
		part("nameless-abort", "an abort names no round", "", namelessAbort, stage.AbortLegality),
		part("mute", "it never returns", "", Mute(), stage.NonTriviality, stage.Progress),
		part("invents-value", "it invents a value", "", received(inventsValue), sim.ReadCommit),
		part("early-bird", "it greets from the constructor", "", earlyBird, stage.Constructor),
		part("panics", "a nack takes the process down", "", received(panics), stage.NoPanic),
	}
}

// seasonal are broken registers of Winter and Summer: those of Fig. 5 in place of Winter's, and the
// registers of broken compositions.
func seasonal() []Part {
	forgetful := part("forgetful-copy", "a copy that forgot answers, in Winter's world",
		"trap 10; Michael et al., Recovering Shared Objects Without Stable Storage, DISC 2017",
		forgetfulCopy, sim.ReadWriteCommit, sim.WriteCommit)
	forgetful.Assumptions, forgetful.In = winter(), "winter"
	stuck := []string{stage.Progress, stage.NonTriviality}
	all := []Part{forgetful}
	for _, c := range []struct {
		name       string
		properties []string
	}{
		{"winter-answers", safety()},
		{"winter-nacks", append(stuck, sim.ReadWriteAbort, stage.AbortLegality)},
		{"winter-all-but-faulty", stuck},
		{"winter-one-more-than-faulty", safety()},
		{"winter-recount", safety()},
		{"summer-read-before-write", safety()},
		{"summer-one-disk", safety()},
		{"summer-blocks-forgotten", safety()},
		{"summer-others-ignored", safety()},
	} {
		all = append(all, composed(c.name, c.properties))
	}
	return all
}

// composed is the registers of a broken composition.
func composed(name string, properties []string) Part {
	c, err := flawed.ByName(name)
	if err != nil {
		panic("broken: " + err.Error())
	}
	a := conformance.CrashRecovery()
	a.Processes = c.Processes
	if c.Variant.Disks {
		a.Storage, a.Disks = conformance.Shared, 3
	} else {
		a.Storage, a.Crashes = conformance.None, c.Variant.Crashes(c.Processes)
	}
	p := Part{c.Flaw, registertest.Of(c.Variant), a, c.Variant.Name}
	p.Properties = properties
	return p
}

// winter assumes that there is no stable storage.
func winter() conformance.Assumptions {
	a := conformance.CrashRecovery()
	a.Storage, a.Crashes = conformance.None, 1
	return a
}
