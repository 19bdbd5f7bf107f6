//go:build long

package sim_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons/catalog"
)

func TestTheRuleOfAFullTableChangesInEachVariant(t *testing.T) {
	for _, e := range slices.Concat(catalog.Variants(), catalog.Family()) {
		if e.Liars != nil {
			continue
		}
		t.Run(e.Name, func(t *testing.T) { require.Positive(t, changeRule(t, e.Variant, 12)) })
	}
}
