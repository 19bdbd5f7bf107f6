//go:build long

package coded_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/consensus/consensustest"
	"paxon/register/registertest"
	"paxon/seasons"
	"paxon/tob/tobtest"
)

// The conformance suites that the built-in registers and compositions pass as well.
func TestConformance(t *testing.T) {
	v, err := seasons.Compose(season(t))
	require.NoError(t, err)
	a := registertest.Assumptions(v, 4, 0)
	a.Seeds = 200
	a.Layers = []string{
		conformance.Script, conformance.Seeds, conformance.Attempts, conformance.Branches,
		conformance.Persistence, conformance.Hygiene,
	}
	t.Run("register", func(t *testing.T) { registertest.Run(t, registertest.Of(v), a) })
	t.Run("consensus", func(t *testing.T) { consensustest.Run(t, consensustest.Of(v), a) })
	t.Run("broadcast", func(t *testing.T) {
		a := tobtest.Assumed(v, 4)
		a.Layers = []string{conformance.Script} // TestRuns has the random runs.
		tobtest.Run(t, v.WithStrictChecks, a)
	})
}
