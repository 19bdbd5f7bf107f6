//go:build hunt

package explore_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/explore/setting"
	"paxon/internal/killboard/flawed"
)

// The other tests replay the schedules of these searches. Here the searches find them again.
func TestLargeSearchesFall(t *testing.T) {
	for _, f := range setting.AllFallen() {
		if !f.Large {
			continue
		}
		t.Run(strings.TrimPrefix(f.Variant, flawed.Prefix), func(t *testing.T) {
			c, err := f.Config()
			require.NoError(t, err)
			r, err := explore.Run(t.Context(), c)
			require.NoError(t, err)
			require.NoError(t, f.Check(r))
		})
	}
}
