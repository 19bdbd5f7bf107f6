package registertest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/internal/killboard/brokencoded"
	"paxon/register/registertest"
	"paxon/sim"
)

// With five processes, two copies must hold the value under later rounds before a read misses it.
func TestScriptsFindSharesJoinedByRound(t *testing.T) {
	v := compose(t, brokencoded.ByRound())
	for _, processes := range []int{4, 5} {
		a := registertest.Assumptions(v, processes, 0)
		a.Layers = []string{conformance.Script}
		err := registertest.Check(registertest.Of(v), a)
		require.Contains(t, conformance.Properties(err), sim.WriteCommit)
	}
}
