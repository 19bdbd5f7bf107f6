//go:build long

package judge_test

import (
	"testing"

	"paxon/conformance"
	"paxon/consensus/consensustest"
	"paxon/internal/harness/sweep"
	"paxon/register/registertest"
	"paxon/teach/labs/kit"
	"paxon/teach/labs/testdata/lab1"
	"paxon/teach/labs/testdata/lab2"
	"paxon/teach/labs/testdata/lab3"
)

// A learner's own test has the layer Attempts, which the judge lacks.
func TestTheSolutionsPassWholeAttempts(t *testing.T) {
	const usual = 0 // The suite chooses.
	attempts := func(a conformance.Assumptions) conformance.Assumptions {
		a.Layers, a.Seeds = []string{conformance.Attempts}, sweep.Size(1000, usual)
		return a
	}
	registertest.Run(t, kit.InMemory(lab1.New), attempts(conformance.CrashStop()))
	registertest.Run(t, kit.Durable(lab2.New), attempts(conformance.CrashRecovery()))
	consensustest.Run(t, kit.Consensus(lab3.Propose), attempts(conformance.CrashRecovery()))
}
