package tobtest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/leader"
	"paxon/omega"
	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob/tobtest"
)

type selfish process.ID

func (s selfish) Leader() (process.ID, bool) { return process.ID(s), true }

// Duelling leaders deliver all messages in the end, so only OM1 shows the flaw.
func TestOM1IsReported(t *testing.T) {
	v, a := seasons.Paxos(), conformance.CrashRecovery()
	v.Leader = func(h seasons.Host, _ omega.Part) leader.Leader { return selfish(h.Net.Self()) }
	a.Layers, a.Seeds = []string{conformance.Seeds}, 3
	err := tobtest.Check(func() seasons.Variant { return v }, a)
	require.Contains(t, conformance.Properties(err), sim.EventualLeadership)
}
