//go:build long

package sim_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestMinimal shows that a handful of a run's many interventions are left. They violate the same property,
// and none of them can be removed.
func TestMinimal(t *testing.T) {
	for name, most := range map[string]int{
		"minority": 3, "promise-lost": 8, "clients-forgotten": 10, "holes-stay": 4,
		"winter-answers": 4, "summer-one-disk": 5, "fall-minority": 4,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			flaw, s, _ := broken(t, name)
			require.Greater(t, len(s.Interventions), 100)
			short, report, err := s.Minimal(flaw.Variant, 3000, nil)
			require.NoError(t, err)
			require.True(t, report.Complete)
			require.LessOrEqual(t, len(short.Interventions), most)

			r := short.Play(flaw.Variant, nil)
			require.NotNil(t, r.Violation)
			require.Equal(t, s.Property, r.Violation.Property)
			require.Equal(t, short.Detail, r.Violation.Detail)
			for n := range short.Interventions {
				without := short
				without.Interventions = slices.Delete(slices.Clone(short.Interventions), n, n+1)
				r := without.Play(flaw.Variant, nil)
				require.False(t, r.Violation != nil && r.Violation.Property == s.Property)
			}
		})
	}
}
