package backup_test

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/backup"
)

func TestRaisedCountersStayExactInAFloat(t *testing.T) {
	counter, restores := uint64(7), 0
	for ; backup.Raise(counter) != counter; restores++ {
		counter = backup.Raise(counter)
	}
	require.Equal(t, 8190, restores)
	require.Less(t, counter+backup.Gap, uint64(1<<53))
	require.Equal(t, uint64(math.MaxUint64), backup.Raise(math.MaxUint64))
}
