package redis

// matches is match with a bound. The patterns of a batch may take matchSteps, and stepsPerByte more for each
// byte that they are matched with.
func (c *client) matches(pattern, s string) (bool, error) {
	const matchSteps, stepsPerByte = 1 << 27, 64
	c.matched -= stepsPerByte * (len(s) + 1)
	is, left := match(pattern, s, matchSteps-c.matched)
	if c.matched = matchSteps - left; left < 0 {
		return false, errPattern
	}
	return is, nil
}

// match reports whether a pattern of Redis matches all of s. An asterisk matches any bytes, and ? one
// byte. [a-c], [abc] and [^abc] match one byte of a class. A backslash makes the next byte literal. The
// search takes at most len(pattern) * len(s) steps. It returns how many of the given steps are left, and
// gives up below 0.
func match(pattern, s string, steps int) (is bool, left int) {
	// After a mismatch only the last star is tried again: it can match more bytes in place of the earlier
	// ones.
	star, from := -1, 0 // The index after the last star, and where in s the rest of the pattern is tried.
	p, i := 0, 0
	for i < len(s) {
		if steps--; steps < 0 {
			return false, steps
		}
		if p < len(pattern) && pattern[p] == '*' {
			p++
			star, from = p, i
			continue
		}
		if p < len(pattern) {
			size, ok := matchOne(pattern[p:], s[i])
			if steps -= size; ok {
				p += size
				i++
				continue
			}
		}
		if star < 0 {
			return false, steps
		}
		from++
		p, i = star, from
	}
	for p < len(pattern) && pattern[p] == '*' {
		p, steps = p+1, steps-1
	}
	return p == len(pattern), steps
}

// matchOne matches c with the first element of the pattern, which is not a star. It returns the length of
// that element.
func matchOne(pattern string, c byte) (size int, ok bool) {
	switch pattern[0] {
	case '?':
		return 1, true
	case '[':
		return matchClass(pattern, c)
	case '\\':
		if len(pattern) > 1 {
			return 2, pattern[1] == c
		}
	}
	return 1, pattern[0] == c
}

// matchClass is matchOne for a class. A class without a closing bracket ends with the pattern.
func matchClass(pattern string, c byte) (size int, ok bool) {
	p := 1
	not := p < len(pattern) && pattern[p] == '^'
	if not {
		p++
	}
	found := false
	for ; p < len(pattern); p++ {
		switch {
		case pattern[p] == '\\' && p+1 < len(pattern):
			p++
			found = found || pattern[p] == c
		case pattern[p] == ']':
			return p + 1, found != not
		case p+2 < len(pattern) && pattern[p+1] == '-':
			low, high := min(pattern[p], pattern[p+2]), max(pattern[p], pattern[p+2])
			found = found || low <= c && c <= high
			p += 2
		default:
			found = found || pattern[p] == c
		}
	}
	return len(pattern), found != not
}
