//go:build long

package consensustest_test

import (
	"strings"
	"testing"

	"paxon/conformance"
	"paxon/consensus/consensustest"
	"paxon/internal/harness/sweep"
	"paxon/seasons"
	"paxon/seasons/fall"
)

// Paxos gets the whole suite, in CI with fewer seeds. The other variants get few seeds, and in CI shorter
// searches.
func TestOurs(t *testing.T) {
	const usual = 0 // The suite chooses.
	ours(t, func(name string, a *conformance.Assumptions) {
		a.Seeds = sweep.Size(2000, usual)
		if !strings.HasPrefix(name, "paxos") {
			a.Seeds, a.Schedules = sweep.Size(60, 300), sweep.Size(200, usual)
		}
	})
}

// The registers that the suite brings along suffice.
func TestOverOurRegisters(t *testing.T) {
	recovery, stop := conformance.CrashRecovery(), conformance.CrashStop()
	recovery.Seeds, stop.Seeds = 300, 300
	consensustest.Run(t, consensustest.Of(seasons.Paxos()), recovery)
	consensustest.Run(t, consensustest.Of(compose(t, fall.Season())), stop)
}
