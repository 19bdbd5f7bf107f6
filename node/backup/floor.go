package backup

import "time"

// gap is more than a cluster counts between a backup and its end.
const gap = 1 << 40

// Floor returns a number above all that a cluster has given out, such as its versions and terms. Highest is
// the highest of them that the caller knows.
//
// The result is the present time in microseconds. No cluster counts that fast for long, so the result is also
// above the numbers of any cluster that has begun at an earlier Floor. It stays below 2^53 until the year
// 2255. If the clock is behind, the result is 2^40 above highest.
func Floor(highest uint64) uint64 { return floorAt(time.Now(), highest) }

func floorAt(now time.Time, highest uint64) uint64 {
	if isBehind(now, highest) {
		return highest + gap
	}
	return uint64(now.UnixMicro())
}

// ClockIsBehind reports whether this clock or an earlier one must be wrong, because the time is not above
// highest. A clock that has begun at 1970 is behind too: a machine may have counted further by itself.
func ClockIsBehind(highest uint64) bool { return isBehind(time.Now(), highest) }

func isBehind(now time.Time, highest uint64) bool {
	return uint64(max(now.UnixMicro(), 0)) <= max(highest, gap)
}
