package claims

// Remembered is how many clients have a digest.
func (cs *Claims) Remembered() int { return len(cs.last) }
