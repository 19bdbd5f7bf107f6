package catalog_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/quorum"
	"paxon/seasons"
	"paxon/seasons/byzantine"
	"paxon/seasons/catalog"
	"paxon/seasons/cheap"
	"paxon/seasons/fast"
	"paxon/seasons/firstround"
	"paxon/seasons/generalized"
	"paxon/seasons/grant"
	"paxon/seasons/hash"
	"paxon/seasons/lease"
	"paxon/seasons/multi"
	"paxon/seasons/quorums"
	"paxon/seasons/roles"
	"paxon/seasons/table"
	"paxon/seasons/thrifty"
	"paxon/seasons/told"
	"paxon/seasons/twovotes"
	"paxon/seasons/vertical"
	voting "paxon/seasons/votes"
)

// These seasons were released with a map in Contradicts.
func TestCallersAddToContradicts(t *testing.T) {
	cast, err := roles.Season(roles.Separate)
	require.NoError(t, err)
	for _, s := range []seasons.Season{
		byzantine.Season(), cheap.Season(), fast.Season(""), firstround.Season(),
		generalized.Season(generalized.Config{}), grant.Season(), hash.Season(), lease.Season(0),
		multi.Season(), quorums.Season(quorum.System{}), cast, table.Season(), thrifty.Season(),
		told.Season(), twovotes.Season(), vertical.Season(), voting.Season(),
	} {
		require.NotNil(t, s.Contradicts, s.Name)
		s.Contradicts["near"] = "too far"
		_, err := seasons.Compose(s, near())
		require.ErrorContains(t, err, "cannot be combined: too far", s.Name)
	}
}

func TestListsOfNamesExtendToMencius(t *testing.T) {
	fastOnly := map[string]string{"fast": "one leader"}
	for i, c := range []struct {
		own     seasons.Season
		refused bool
	}{
		{seasons.Season{Contradicts: fastOnly}, true},
		{seasons.Season{Excludes: []string{"first-round"}}, true},
		{seasons.Season{Excludes: []string{"fall", "winter"}, Registers: true}, false},
		{seasons.Season{Contradicts: fastOnly, Needs: []seasons.Claim{seasons.Acceptors}}, false},
	} {
		for _, name := range []string{"a", "z"} {
			c.own.Name, c.own.Assumes, c.own.Apply = name, "nothing", near().Apply
			known, err := catalog.New(c.own)
			require.NoError(t, err)
			if _, err := known.ByName(name + "+mencius"); c.refused {
				require.ErrorContains(t, err, "mencius writes in the lowest round as well", "case %d", i)
			} else {
				require.NoError(t, err, "case %d", i)
			}
		}
	}
	older := near()
	older.Name = "mencius"
	_, err := seasons.Compose(older, seasons.Season{Name: "a", Contradicts: fastOnly, Apply: older.Apply})
	require.NoError(t, err, "a season of one's own with that name")
}
