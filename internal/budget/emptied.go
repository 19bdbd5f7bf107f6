package budget

// keptElements is the capacity up to which a slice is used again.
const keptElements = 1 << 14

// Emptied returns s without elements, to be used again, and lets the collector have what they point to. A
// slice that a burst has made large is not kept.
func Emptied[T any](s []T) []T {
	if cap(s) > keptElements {
		return nil
	}
	clear(s)
	return s[:0]
}
