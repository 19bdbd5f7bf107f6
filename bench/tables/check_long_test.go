//go:build long

package tables

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/bench/expected"
)

// If this fails after an intended change of an algorithm, write the expected values anew: see package
// expected.
func TestSimulatedTablesAreAsExpected(t *testing.T) {
	for _, table := range []string{"wan", "isolation"} {
		all, err := Check(table, expected.Paxon())
		require.NoError(t, err)
		require.GreaterOrEqual(t, len(all), 5)
		for _, v := range all {
			require.True(t, v.OK, "%+v", v)
		}
	}
	_, err := Check("kv", expected.Paxon())
	require.EqualError(t, err, `table "kv": expected one of wan, isolation, regions, which are simulated`)
}
