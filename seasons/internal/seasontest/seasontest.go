package seasontest

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/consensus/consensustest"
	"paxon/internal/traced"
	"paxon/process"
	"paxon/register/registertest"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/tob/tobtest"
)

// Variant is the composition with a name.
func Variant(t *testing.T, name string) seasons.Variant {
	t.Helper()
	v, err := catalog.ByName(name)
	require.NoError(t, err)
	return v
}

// Conforms runs the suites of register, consensus and broadcast, except their searches.
func Conforms(t *testing.T, name string, processes int) {
	t.Helper()
	suites(t, name, processes, 20,
		conformance.Script, conformance.Seeds, conformance.Attempts, conformance.Branches,
		conformance.Persistence, conformance.Hygiene)
}

// ConformsBriefly runs the scripts and the first seeds of these suites.
func ConformsBriefly(t *testing.T, name string, processes int) {
	t.Helper()
	suites(t, name, processes, 5, conformance.Script, conformance.Seeds)
}

// ConformsInManyRuns runs more seeds of these suites than Conforms.
func ConformsInManyRuns(t *testing.T, name string, processes int) {
	t.Helper()
	suites(t, name, processes, 100, conformance.Seeds)
}

// ConformsInSearches runs the searches of these suites.
func ConformsInSearches(t *testing.T, name string, processes int) {
	t.Helper()
	suites(t, name, processes, 0, conformance.Exhaustive)
}

// suites runs some layers. The registers and the consensus get three times the seeds of the broadcast.
func suites(t *testing.T, name string, processes, seeds int, layers ...string) {
	t.Helper()
	v := Variant(t, name)
	a := registertest.Assumptions(v, processes, 0)
	a.Seeds, a.Layers = 3*seeds, layers
	registertest.Run(t, registertest.Of(v), a)
	consensustest.RunOver(t, consensustest.Of(v), registertest.Of(v), a)
	a = tobtest.Assumed(v, processes)
	a.Seeds, a.Layers = seeds, layers
	tobtest.Run(t, func() seasons.Variant { return v }, a)
}

// Broadcast is a step of Play.
func Broadcast(p process.ID) sim.Intervention {
	return sim.Intervention{Act: sim.ActBroadcast, Process: p, Payload: "m"}
}

// Play does one step each second, with default limits and without other faults. For each step it returns the
// names of the messages between two processes, except heartbeats and ACKs. All properties must hold.
func Play(t *testing.T, name string, processes int, p, q process.ID, steps ...sim.Intervention) []string {
	t.Helper()
	v := Variant(t, name)
	s := sim.NewSchedule(v, sim.LevelAll, processes)
	s.Limits = seasons.DefaultOptions().Limits
	for n, i := range append(steps, sim.Intervention{Act: sim.ActHeal}) {
		i.At, i.Rank = time.Duration(n+1)*time.Second, 1
		s.Interventions = append(s.Interventions, i)
	}
	flows := make([]string, len(steps))
	require.Nil(t, s.Open(v, sim.TraceTo(func(e sim.TraceEvent) {
		message := traced.Name(e.Text)
		n := int(time.Duration(e.Nanoseconds)/time.Second) - 1
		between := e.From == p && e.To == q || e.From == q && e.To == p
		inStep := 0 <= n && n < len(flows)
		if e.Event == "send" && between && message != "ACK" && message != "HEARTBEAT" && inStep {
			flows[n] = strings.TrimSpace(flows[n] + " " + message)
		}
	})).Finish().Violation)
	return flows
}
