//go:build long

package leadertest_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/leader/leadertest"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/tob/tobtest"
)

func TestWL1OfWholeVariants(t *testing.T) {
	for _, v := range append(catalog.Variants(), catalog.Entry{Variant: auctioned("")}) {
		t.Run(v.Name, func(t *testing.T) {
			a := tobtest.Assumed(v.Variant, 3)
			a.Seeds = 20
			leadertest.RunVariant(t, v.Variant, a)
		})
	}
}

func TestWL1OfAnElectionWithMessages(t *testing.T) {
	a := conformance.CrashRecovery()
	a.Seeds, a.Unstable = 4, true
	flaws := []string{"elects nobody", "hears only itself", "ignores crashes", "ignores restarts"}
	for _, flaw := range flaws {
		err := leadertest.CheckVariant(auctioned(flaw), a)
		require.Equal(t, []string{leadertest.Leadership}, conformance.Properties(err), "%s: %v", flaw, err)
		require.Equal(t, flaw == "ignores restarts", strings.Contains(err.Error(), "beyond"), "%v", err)
	}
	for _, a.Processes = range []int{1, 2, 3, 5} {
		leadertest.RunVariant(t, auctioned(""), a)
	}
}

// RunVariant has no lasting fault of a living leader. So an election also needs the long run of tobtest.
func TestAnElectionMustObeyFit(t *testing.T) {
	check := func(flaw string) error {
		a := conformance.CrashRecovery()
		a.Layers = []string{tobtest.Long}
		return tobtest.Check(func() seasons.Variant { return auctioned(flaw) }, a)
	}
	require.NoError(t, check(""))
	require.ErrorContains(t, check("ignores Fit"), "the leader hears no process")
}
