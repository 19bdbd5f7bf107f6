package catalog

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons"
)

// A new season needs a grade, and one with fixed members cannot have more than the lowest.
func TestEachSeasonHasOneGrade(t *testing.T) {
	names := []string{seasons.CrashStop().Name, seasons.Paxos().Name}
	for _, s := range paper() {
		names = append(names, s.Name)
	}
	for _, r := range relatives() {
		names = append(names, r.name)
	}
	var listed []string
	for _, g := range SeasonGrades() {
		listed = append(listed, g.Name)
		name := g.Name
		if name == "quorums" {
			name += "=n-1:2"
		}
		v, err := ByName(name)
		require.NoError(t, err)
		require.Equal(t, v.Fixed != "" || !v.Recovers, g.Grade == ForTeaching,
			"edit the grade of %s: ForTeaching is for fixed members or no recovery", name)
	}
	require.ElementsMatch(t, names, listed, "give each season one grade in grades.go")
	for _, g := range slices.Concat(SeasonGrades(), EngineGrades(), FeatureGrades()) {
		require.Equal(t, g.Grade == Production, g.Limit == "", g.Name)
	}
}

func TestACompositionHasItsLowestGrade(t *testing.T) {
	own := func(name string, editable bool) seasons.Season {
		return seasons.Season{
			Name: name, Assumes: "nothing", Editable: editable,
			Apply: func(v seasons.Variant) seasons.Variant { return v },
		}
	}
	c, err := New(own("votes", true), own("multi", false))
	require.NoError(t, err)
	for _, test := range []struct {
		catalog         *Catalog
		variant, season string
		grade           Grade
	}{
		{nil, Default, "fall", Production},
		{nil, "paxos", "paxos", Production},
		{nil, "fall+spring+winter=1", "winter", Experimental},
		{nil, "multi+quorums=n-1:2+votes", "votes", ForTeaching},
		{nil, "byzantine=leaderless+fall", "byzantine", ForTeaching},
		{nil, "fall+unknown", "unknown", ForTeaching},
		{c, Default, "fall", Production},
		{c, "fall+votes=2.1", "votes", Experimental}, // These hide the seasons of the family.
		{c, "multi+votes", "multi", ForTeaching},
	} {
		g := test.catalog.Grade(test.variant)
		require.Equal(t, []any{test.season, test.grade}, []any{g.Name, g.Grade}, test.variant)
	}
}
