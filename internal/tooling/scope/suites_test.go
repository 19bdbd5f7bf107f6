package scope_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/consensus/consensustest"
	"paxon/register/registertest"
	"paxon/seasons/catalog"
)

// The suites have neither keys nor shared rows to give. They must not blame the variant for a panic.
func TestTheSuitesRefuseAPartThatCannotRunAlone(t *testing.T) {
	known, err := catalog.New()
	require.NoError(t, err)
	for _, c := range []struct{ variant, registers, consensus string }{
		{"byzantine", "its rounds are views", "its rounds are views"},
		{"table", "decides without its registers", "needs the shared rows"},
	} {
		t.Run(c.variant, func(t *testing.T) {
			v, err := known.ByName(c.variant)
			require.NoError(t, err)
			a := registertest.Assumptions(v, 4, 0)
			a.Seeds, a.Layers = 1, []string{conformance.Seeds}
			require.ErrorContains(t, registertest.Check(registertest.Of(v), a), c.registers)
			require.ErrorContains(t, consensustest.Check(consensustest.Of(v), a), c.consensus)
		})
	}
}
