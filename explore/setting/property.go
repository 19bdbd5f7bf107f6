package setting

import (
	"paxon/explore"
	"paxon/internal/tooling/scope"
	"paxon/machine/machinetest/rig"
	"paxon/machine/survey/surveytest"
	"paxon/sim"
)

// Properties are the full names of all that a search can check.
func Properties() []string {
	return append([]string{
		sim.ReadWriteAbort, sim.ReadWriteCommit, sim.ReadCommit, sim.WriteCommit,
		sim.ConsensusValidity, sim.ConsensusAgreement, sim.ConsensusTermination, sim.RoundOnce,
		sim.Termination, sim.Validity, sim.TotalOrder, sim.ClientOrder, explore.NoPanic, surveytest.Latest,
		sim.StableOrder, sim.OneSet, sim.ByzantineValidity, sim.ByzantineAgreement, sim.Innocence,
		rig.Same, rig.Once, rig.Imaged, rig.Alone, rig.Fenced, rig.Agreed, rig.Detection, explore.CatchingUp,
	}, CASPaxosProperties()...)
}

// Property finds the full name of a property, by that or by its first word, such as "CA".
func Property(name string) (string, error) { return scope.Property(name, Properties()) }

// property is Property that also knows the Variant.Properties of the setting.
func (s Setting) property(name string) (string, error) {
	v, _ := s.composition() // Config reports a wrong name.
	return scope.Property(name, append(Properties(), v.Properties...))
}
