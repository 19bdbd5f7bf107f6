//go:build hunt

package tables

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/bench/expected"
)

// The four regions stand for all three sets of places, which paxon bench --table regions --check compares.
func TestFourRegionsAreAsExpected(t *testing.T) {
	rows, all, err := simulateRegions(new(runner).surveys()[:1])
	require.NoError(t, err)
	require.Len(t, all, 9+4, "the models that have a variant, and the aims")
	should, err := expected.Read(expected.Paxon(), simulatedName(regionsTable))
	require.NoError(t, err)
	elsewhere := func(p expected.Point) bool { return !strings.HasPrefix(p.Line, "regions-4-") }
	same := expected.Compare(regionsTable, slices.DeleteFunc(should, elsewhere), Points(regionsTable, rows))
	for _, v := range append(all, same) {
		require.False(t, v.Failed(), "%+v", v)
	}
}
