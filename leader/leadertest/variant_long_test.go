//go:build long

package leadertest_test

import (
	"testing"

	"paxon/leader/leadertest"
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
