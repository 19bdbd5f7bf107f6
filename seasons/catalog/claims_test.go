package catalog_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/compositions"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// A season that knows no other is refused by its claims, whether its name comes first or last.
func TestClaimsAloneDecideWhatAnOwnSeasonJoins(t *testing.T) {
	for kind, c := range map[string]struct {
		takes []seasons.Claim
		joins string
	}{
		"rotating proposers": {
			[]seasons.Claim{seasons.Sequencing, seasons.LowestRound},
			"spring votes two-votes thrifty hash told quorums",
		},
		"erasure codes": {
			[]seasons.Claim{seasons.WholeValues, seasons.MajorityQuorums},
			"spring fall multi first-round told generalized roles lease mencius",
		},
	} {
		for _, name := range []string{"a", "z"} {
			own, err := catalog.New(seasons.Season{
				Name: name, Assumes: kind, Takes: c.takes,
				Apply: func(v seasons.Variant) seasons.Variant { return v },
			})
			require.NoError(t, err)
			for _, form := range compositions.Forms() {
				season, _, _ := strings.Cut(form, "=")
				if _, err := own.ByName(name + "+" + form); slices.Contains(strings.Fields(c.joins), season) {
					assert.NoError(t, err, kind)
				} else {
					assert.ErrorAs(t, err, new(*seasons.ContradictionError),
						"%s and %s: give the season the claims that it needs, or add it to joins", kind, form)
				}
			}
		}
	}
}
