package brokenconsensus

import (
	"paxon/conformance"
	"paxon/consensus/consensustest"
	"paxon/internal/killboard/flawed"
	"paxon/internal/tooling/stage"
	"paxon/register/registertest"
	"paxon/sim"
)

// Part is broken consensus. The suite must find one of its properties violated.
type Part struct {
	conformance.Flaw
	Factory consensustest.Factory
	// Registers makes the registers that it uses.
	Registers   registertest.Factory
	Assumptions conformance.Assumptions
	// In is the name of the composition that this consensus belongs to.
	In string
}

func part(name, broken, source string, f consensustest.Factory, properties ...string) Part {
	return Part{
		Name: name, Broken: broken, Source: source, Properties: properties,
		Factory: f, Registers: consensustest.Ours(), Assumptions: conformance.CrashRecovery(), In: "paxos",
	}
}

// Parts is the gallery.
func Parts() []Part {
	return append(plain(), seasonal()...)
}

// plain are broken versions of Fig. 6.
func plain() []Part {
	return []Part{
		part("rounds-restart", "rounds restart after recovery",
			"trap 1: Fig. 13 as printed; asked of others in Tencent/phxpaxos#145",
			proposed(roundsRestart), sim.ConsensusAgreement),
		part("read-ignored", "the value read is ignored", "", proposed(readIgnored), sim.ConsensusAgreement),
		part("decides-early", "it decides before it has written", "",
			proposed(decidesEarly), sim.ConsensusAgreement),
		part("own-value", "it returns its own value, even if another one is decided",
			"", proposed(ownValue), sim.ConsensusAgreement),
		part("invents-value", "it invents a value", "", proposed(inventsValue), sim.ConsensusValidity),
		part("always-aborts", "it always aborts", "", proposed(alwaysAborts), sim.ConsensusTermination),
		part("mute", "it never returns", "", proposed(mute), stage.NonTriviality, stage.Progress),
		part("completes-twice", "done is called twice", "", proposed(completesTwice), stage.DoneOnce),
		part("synchronous", "done is called before the propose has returned",
			"", proposed(synchronous), stage.DoneLater),
		part("deaf-to-cancel", "Cancel is ignored", "", deafToCancel, stage.DoneWanted),
		part("nameless-abort", "an abort does not name the round that won",
			"", proposed(namelessAbort), stage.AbortLegality),
		part("accepts-own", "it takes its own last proposal for the value that it has accepted", "",
			acceptsOwn, sim.ConsensusAgreement),
		composed("accepted-in-any-round", sim.ConsensusAgreement),
	}
}

// seasonal is broken consensus of Fall.
func seasonal() []Part {
	fall := []Part{
		part("everybody-permitted", "every process is permitted to write fast, so that two do", "",
			everybodyPermitted, sim.ConsensusAgreement),
		part("permission-kept", "a process that recovers keeps its permission, which it may have used", "",
			permissionKept(), sim.ConsensusAgreement),
		part("permitted-unasked", "a process writes fast without permission of the copies", "",
			permittedUnasked, sim.ConsensusAgreement),
		part("permission-repeated", "a repeated WRITE gets a permission that was refused the first time",
			"trap 13", soundFast, sim.ConsensusAgreement),
	}
	fall[len(fall)-1].Registers = permittedAnew
	for i := range fall {
		fall[i].In = "fall"
	}
	return append(fall,
		composed("fall-minority", sim.ConsensusAgreement, sim.ConsensusTermination),
		composed("fall-round-n+1", sim.ConsensusAgreement),
	)
}

// composed has the consensus and the registers of a broken composition of package internal/killboard/flawed.
func composed(name string, properties ...string) Part {
	c, err := flawed.ByName(name)
	if err != nil {
		panic("broken: " + err.Error())
	}
	a := conformance.CrashRecovery()
	a.Processes = c.Processes
	p := Part{
		c.Flaw, consensustest.Of(c.Variant), registertest.Of(c.Variant), a, c.Variant.Name,
	}
	p.Properties = properties
	return p
}
