package tables

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestClaimsFailForOtherRows(t *testing.T) {
	rows, err := SimulateLatencies()
	require.NoError(t, err)
	for i := range rows {
		if rows[i].Name == "CASPaxos" {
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
