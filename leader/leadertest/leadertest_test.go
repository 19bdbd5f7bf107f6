package leadertest_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/internal/killboard/brokenleader"
	"paxon/leader"
	"paxon/leader/leadertest"
	"paxon/omega"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// of makes the election of a variant.
func of(v seasons.Variant) leadertest.Factory {
	return func(h seasons.Host, o omega.Part) leader.Leader { return v.Leader(h, o) }
}

func TestFirstVariantsConform(t *testing.T) { variantsConform(t, catalog.Variants()[:2]) }

func variantsConform(t *testing.T, variants []catalog.Entry) {
	t.Helper()
	for _, v := range variants {
		for _, n := range []int{1, 2, 3, 5} {
			a := conformance.CrashStop()
			if v.Recovers {
				a = conformance.CrashRecovery()
			}
			a.Processes, a.Seeds, a.Crashes = n, 10, min(a.Crashes, (n-1)/2)
			if v.Disks && !v.MajorityLeads {
				a.Disks = 3
			}
			t.Run(fmt.Sprintf("%s of %d", v.Name, n), func(t *testing.T) {
				t.Parallel()
				leadertest.Run(t, of(v.Variant), a)
			})
		}
	}
}

func TestFirstPartsFail(t *testing.T) { partsFail(t, brokenleader.Parts()[:2]) }

// partsFail shows that the suite catches parts of the gallery, each in a property that it breaks.
func partsFail(t *testing.T, parts []brokenleader.Part) {
	t.Helper()
	for _, part := range parts {
		t.Run(part.Name, func(t *testing.T) {
			t.Parallel()
			a := part.Assumptions
			a.Seeds = 20
			err := leadertest.Check(part.Factory, a)
			require.Equal(t, part.Properties, conformance.Properties(err), "%v", err)
			t.Log(err)
		})
	}
}
