//go:build long

package torture

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestRestarts has processes end and start again in each way.
func TestRestarts(t *testing.T) {
	t.Parallel()
	for _, kind := range []Kind{Restart, Damage, Edit, Full} {
		t.Run(string(kind), func(t *testing.T) {
			t.Parallel()
			f := newFake(t)
			config := f.config(kind)
			config.Duration = 2 * longestGap
			refused := false
			f.strict(t, &config, func(path string) error {
				refused = true
				return fmt.Errorf("%s is changed", path)
			})
			report, err := Round(t.Context(), config)
			require.NoError(t, err)
			require.Positive(t, report.Faults[kind])
			require.Equal(t, kind == Damage || kind == Edit, refused)
		})
	}
}
