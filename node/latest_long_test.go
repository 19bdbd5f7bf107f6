//go:build long

package node_test

import (
	"slices"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"paxon/node/nodetest"
	"paxon/seasons/catalog"
)

func TestAwaitLatestOfEveryVariant(t *testing.T) {
	for _, e := range slices.Concat(catalog.Variants(), catalog.Family()) {
		if e.Memory || e.Rows { // Package nodetest has no shared memory.
			continue
		}
		t.Run(e.Name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := nodetest.New(t, nodetest.Config{Variant: e.Name, Processes: e.Usual(3)})
				learners := e.Roles.LearnersOf(c.Processes())
				used := requireLatest(t, c, learners[len(learners)-1])
				if e.Surveyable() && e.Liars == nil {
					require.Zero(t, used)
				}
			})
		})
	}
}
