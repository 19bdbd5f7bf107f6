package tables

import (
	"slices"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

// simulatedLatencies runs the simulation once for all tests, which must not change its rows.
var simulatedLatencies = sync.OnceValues(simulateLatencies)

func TestClaimsFailForOtherRows(t *testing.T) {
	simulated, err := simulatedLatencies()
	require.NoError(t, err)
	rows := slices.Clone(simulated)
	for i := range rows {
		if rows[i].Name == "CASPaxos" {
			rows[i].Cells = slices.Clone(rows[i].Cells)
			rows[i].Cells[0] = one(60)
		}
	}
	failed := 0
	for _, v := range claimsOfLatencies(rows) {
		if v.Failed() {
			failed++
		}
	}
	require.Equal(t, 2, failed, "the estimate and the measurement of the paper")
}
