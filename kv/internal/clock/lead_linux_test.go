package clock

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

func TestNowReadsTheRawClock(t *testing.T) {
	var before, after unix.Timespec
	require.NoError(t, unix.ClockGettime(unix.CLOCK_MONOTONIC_RAW, &before))
	now := Now()
	require.NoError(t, unix.ClockGettime(unix.CLOCK_MONOTONIC_RAW, &after))
	raw := now.Time.Sub(origin) - now.Lead
	require.LessOrEqual(t, time.Duration(before.Nano()), raw)
	require.LessOrEqual(t, raw, time.Duration(after.Nano()))
}
