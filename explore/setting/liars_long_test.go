//go:build long

package setting_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/explore/setting"
	"paxon/internal/harness/sweep"
	"paxon/internal/killboard/flawed"
)

// Each broken Byzantine variant falls after the known number of choices. The sound variant does not allow
// them. CI takes every second one.
func TestLiarsFallen(t *testing.T) {
	all := setting.LiarsFallen()
	slices.Reverse(all) // So CI takes client-unsigned, the only one that breaks validity.
	for _, f := range sweep.Sample(all, 2) {
		t.Run(strings.TrimPrefix(f.Variant, flawed.Prefix), func(t *testing.T) {
			s, kept := f.Kept()
			require.Equal(t, f.Large, kept)
			if !kept {
				s = falls(t, f)
			}
			require.Equal(t, f.Setting, s.Setting)
			violation, err := s.Replay(nil)
			require.NoError(t, err)
			require.NoError(t, f.Check(explore.Result{Violation: violation, Schedule: s.Choices}))

			broken, err := flawed.ByName(f.Variant)
			require.NoError(t, err)
			require.True(t, broken.Breaks(f.Violates))
			s.Setting.Variant = broken.Sound
			_, err = s.Replay(nil)
			require.ErrorContains(t, err, "possible choices")
		})
	}
}
