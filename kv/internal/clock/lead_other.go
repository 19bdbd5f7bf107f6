//go:build !linux

package clock

import "time"

func lead(time.Time) time.Duration { return 0 }
