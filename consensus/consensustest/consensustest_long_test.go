//go:build long

package consensustest_test

import (
	"strings"
	"testing"

	"paxon/conformance"
	"paxon/consensus/consensustest"
	"paxon/seasons"
	"paxon/seasons/fall"
)

func TestOurs(t *testing.T) {
	ours(t, func(name string, a *conformance.Assumptions) {
		if !strings.HasPrefix(name, "paxos") {
			a.Seeds = 300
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
