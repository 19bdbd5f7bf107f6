package summer

import "paxon/process"

// WatchSparingly is the Watch of real processes.
func WatchSparingly(r *Registers, clock process.Clock) { watch(r, clock, true) }
