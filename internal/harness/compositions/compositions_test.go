package compositions_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/compositions"
	"paxon/seasons/catalog"
)

// A season that Forms lacks would never be hunted.
func TestEverySeasonHasAForm(t *testing.T) {
	names := []string{"paxos", "crash-stop"}
	for _, form := range compositions.Forms() {
		name, _, _ := strings.Cut(form, "=")
		names = append(names, name)
	}
	for _, season := range catalog.SeasonGrades() {
		assert.Contains(t, names, season.Name, "add the season to compositions.Forms")
	}
}

func TestAllHasEachCompositionOnce(t *testing.T) {
	names := map[string]bool{}
	for i, name := range compositions.All() {
		require.False(t, names[name], "%s is there twice", name)
		names[name] = true
		if i%100 == 0 { // The hunt composes all of them.
			_, err := catalog.ByName(name)
			require.NoError(t, err)
		}
	}
	for _, e := range catalog.Variants() {
		assert.True(t, names[e.Name], e.Name)
	}
	assert.True(t, names["fall+hash+lease=20ms+spring"])
	assert.False(t, names["summer+winter"])
	t.Log(len(names), "compositions")
}

func TestSizes(t *testing.T) {
	for name, want := range map[string][]int{
		"paxos": {3, 4, 5}, "quorums=grid2x2": {4, 5}, "roles=a.a.a.pl.p.l.c": {7},
	} {
		v, err := catalog.ByName(name)
		require.NoError(t, err)
		assert.Equal(t, want, compositions.Sizes(v, 3, 5), name)
	}
}
