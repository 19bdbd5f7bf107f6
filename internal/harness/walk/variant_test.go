package walk

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons/catalog"
)

func TestWalksDrawEachSeasonThatIsTrustedWithData(t *testing.T) {
	all, drawn := variants(), map[Subject]map[string]bool{Broadcast: {}, Machine: {}, Store: {}}
	for seed := range uint64(500) {
		_, s := begin(seed, all, "")
		for part := range strings.SplitSeq(s.Variant, "+") {
			drawn[s.Subject][catalog.GradeIn(catalog.SeasonGrades(), part).Name] = true
		}
	}
	for _, season := range catalog.SeasonGrades() {
		for _, subject := range []Subject{Broadcast, Machine} {
			trusted := !season.Grade.Below(catalog.Experimental)
			require.Equal(t, trusted, drawn[subject][season.Name], "%v, as %s", season, subject)
		}
	}
}
