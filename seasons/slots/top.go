package slots

// Top is a bound of the keys that a process has written. It rises in steps that double, up to 256 keys. So
// few writes must raise it, and a new leader reads few keys in vain.
type Top struct {
	// Key is the bound. It is 0 before the first write.
	Key uint64

	ahead uint64 // How far the next step goes beyond its key.
}

const mostAhead = 255

// Cover raises the bound to at least a key, and reports whether that was necessary.
func (t *Top) Cover(key uint64) (raised bool) {
	if key <= t.Key {
		return false
	}
	t.Key, t.ahead = key+t.ahead, min(2*t.ahead+1, mostAhead)
	return true
}
