package tobtest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/seasons"
	"paxon/tob/tobtest"
)

func passesTheLongRun(t *testing.T, name string, v seasons.Variant, a conformance.Assumptions) {
	t.Helper()
	t.Run(name, func(t *testing.T) {
		t.Parallel()
		runs := 0
		a.Layers, a.Tried = []string{tobtest.Long}, func(_ string, more int) { runs += more }
		tobtest.Run(t, func() seasons.Variant { return v }, a)
		require.Equal(t, 1, runs)
	})
}
