package allocated

import "runtime"

// By returns how many bytes all goroutines allocate while do runs, garbage included. A test that calls it
// must not be parallel.
func By(do func()) int {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	do()
	runtime.ReadMemStats(&after)
	return int(after.TotalAlloc - before.TotalAlloc)
}
