package backup

import "time"

// FloorAt is Floor by a given clock.
func FloorAt(now time.Time, highest uint64) uint64 { return floorAt(now, highest) }
