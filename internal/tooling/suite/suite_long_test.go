//go:build long

package suite_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/seasons"
)

// Scripts and searches, too, have randomness and suspicions for their parts.
func TestPartsDrawAndSuspect(t *testing.T) {
	used := false
	for name, check := range checks(func(h seasons.Host) {
		h.Rand.Uint64()
		used = h.Suspects != nil
	}) {
		for _, l := range []string{conformance.Script, conformance.Exhaustive} {
			used = false
			require.NoError(t, check(layer(l)), "%s, %s", name, l)
			require.True(t, used, "%s, %s", name, l)
		}
	}
}
