//go:build hunt

package seasons_test

import (
	"fmt"
	"testing"

	"paxon/seasons/internal/seasontest"
)

// The package of each season runs the other layers of the suites on the same compositions.
func TestFamilyConformsInSearches(t *testing.T) { inFamily(t, seasontest.ConformsInSearches) }

func TestFamilyConformsInManyRuns(t *testing.T) {
	inFamily(t, seasontest.ConformsInManyRuns)
	seasontest.ConformsInManyRuns(t, "chain+fall", 3)
}

func inFamily(t *testing.T, conforms func(t *testing.T, name string, processes int)) {
	t.Helper()
	for processes, names := range map[int][]string{
		3: {
			"cheap+fall", "first-round+multi", "fall+first-round", "multi", "fall+thrifty", "told",
			"fall+spring+two-votes", "vertical", "mencius",
		},
		4: {
			"fast", "fast=uncoordinated+quorums=3:2:p1.p2", "fall+hash", "quorums=3:2", "quorums=grid2x2",
			"fall+quorums=3of2.1.1.1", "multi+quorums=n-1:2+two-votes", "vertical", "fall+spring+votes",
			"multi+quorums=3:2+votes",
		},
	} {
		for _, name := range names {
			t.Run(fmt.Sprintf("%s of %d", name, processes), func(t *testing.T) {
				t.Parallel()
				conforms(t, name, processes)
			})
		}
	}
}
