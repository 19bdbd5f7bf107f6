package torture

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/seasons/catalog"
)

// A cluster refuses a new auxiliary unless it then has more members than auxiliaries.
func TestAnAuxiliaryIsReplacedOnlyIfTheClusterAllowsIt(t *testing.T) {
	v, err := catalog.ByName("cheap")
	require.NoError(t, err)
	for processes, allowed := range map[int]bool{2: false, 3: true, 4: false, 5: true} {
		replaced := false
		for seed := range uint64(20) {
			r := newRound(Config{Variant: v, Processes: processes, Address: process.ID.String})
			for i := range processes + 2 {
				r.members = append(r.members, &member{id: process.ID(i + 1), gone: i >= processes})
			}
			e, _, _ := r.drawEdit(rand.New(rand.NewPCG(seed, 0)))
			replaced = replaced || slices.ContainsFunc(e.Add, v.Roles.Assists)
		}
		require.Equal(t, allowed, replaced, "%d processes", processes)
	}
}
