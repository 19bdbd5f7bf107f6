package register

// Bounded is a message of a season's own part that belongs to an instance or a round. A search loses it if
// either is beyond the search's bounds. Without that, a part that tries again for ever has endless states.
type Bounded interface {
	// Bound returns the instance, and the number of the round. Each is 0 if the message has none.
	Bound() (l Instance, round uint64)
}
