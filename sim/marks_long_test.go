//go:build long

package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons/catalog"
	"paxon/sim"
)

// TestSometimes shows that runs make the marks of each variant, and do so well within the
// thousand that are promised.
func TestSometimes(t *testing.T) {
	for _, v := range catalog.Variants() {
		t.Run(v.Name, func(t *testing.T) {
			t.Parallel()
			require.Empty(t, covered(t, sim.DefaultConfig(v.Variant, 3), 600))
		})
	}
}
