package backup

import "time"

// gap is more than a cluster counts between a backup and its end.
const gap = 1 << 40

// Floor returns a number above all that a cluster has given out, such as its versions and terms. Highest is
// the highest of them that the caller knows.
//
// The result is the present time in microseconds. No cluster counts that fast for long, so the result is also
// above the numbers of any cluster that has begun at an earlier Floor. It stays below 2^53 until the year
// 2255. If the clock is behind highest, then it or an earlier one is wrong, and the result is 2^40 higher.
func Floor(highest uint64) uint64 {
	now := uint64(max(time.Now().UnixMicro(), 0))
	if now <= highest {
		return highest + gap
	}
	return now
}
