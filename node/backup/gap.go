package backup

const (
	// Gap is how far the counters of a backup are above those of its cluster.
	Gap = 1 << 40
	// exact is the first number above which JavaScript and Lua cannot count.
	exact = 1 << 53
)

// Raise returns a counter as a backup stores it, such as the number of a term. The cluster counts on after
// the backup, and its clients keep those numbers. So a restored cluster must continue far above them.
//
// The writer of a backup raises, and a restore only copies. So founders agree, whichever build restores each.
// A counter stays as it is if it would come within a Gap of 2^53, which takes 8,190 restores in a row.
func Raise(counter uint64) uint64 {
	if counter >= exact-2*Gap {
		return counter
	}
	return counter + Gap
}
