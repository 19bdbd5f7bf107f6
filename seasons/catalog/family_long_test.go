//go:build long

package catalog_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/compositions"
	"paxon/internal/harness/sweep"
	"paxon/seasons/catalog"
)

func TestMixes(t *testing.T) { simulateMixes(t, sweep.Size(10, *mixes)) }

// Any two seasons work together, or are refused with a reason.
func TestPairs(t *testing.T) {
	for i, one := range compositions.Forms() {
		for _, other := range compositions.Forms()[:i] {
			v, err := catalog.ByName(one + "+" + other)
			if err != nil {
				require.Regexp(t, "cannot be combined: .+|is there twice", err.Error())
				continue
			}
			simulate(t, v, sweep.Size(1, *seeds))
		}
	}
}
