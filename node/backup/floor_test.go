package backup_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node/backup"
)

func TestTheFloorIsTheTimeUnlessTheClockIsBehind(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		now := uint64(time.Now().UnixMicro())
		require.Equal(t, now, backup.Floor(0))
		require.Equal(t, now, backup.Floor(now-1))
		require.Equal(t, now+1<<40, backup.Floor(now))
	})
}

// A machine may have given out a billion numbers, which the backup's head does not show.
func TestAClockOf1970IsBehind(t *testing.T) {
	require.Equal(t, uint64(7+1<<40), backup.FloorAt(time.Unix(600, 0), 7))
}
