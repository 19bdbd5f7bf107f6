package clock

import (
	"time"

	"golang.org/x/sys/unix"
)

// origin is any reading of the monotonic clock. Go shows such readings only as differences.
var origin = time.Now() //nolint:gochecknoglobals // It never changes.

func lead(now time.Time) time.Duration {
	var raw unix.Timespec
	_ = unix.ClockGettime(unix.CLOCK_MONOTONIC_RAW, &raw) // Each kernel that Go supports has this clock.
	return now.Sub(origin) - time.Duration(raw.Nano())
}
