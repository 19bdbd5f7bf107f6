package redis

import (
	"math"
	"slices"
)

// readScores reads the scores of some members, NaN for one that there is not.
func (c *call) readScores(members [][]byte, then func([]float64) error) error {
	return c.readCollection(func(s collection) error {
		if err := c.needsSearches(s.fields, members); err != nil {
			return err
		}
		scores := make([]float64, len(members))
		var parts []string
		for i, member := range members {
			scores[i] = scoreOf(s.find(member))
			if s.spread != 0 {
				parts = append(parts, s.partOf(member))
			}
		}
		if s.spread == 0 {
			return then(scores)
		}
		err := c.readParts(s, parts, func(i int, part fields) error {
			if f := part.find(members[i]); f.exists {
				scores[i] = scoreOf(f)
			}
			return nil
		})
		if err != nil {
			return err
		}
		return then(scores)
	})
}

// scoreOf returns the score in a field, or NaN if it has none.
func scoreOf(f field) float64 {
	if score, is := decodeScore(f.value); is {
		return score
	}
	return math.NaN()
}

// readParts reads some parts of a spread set, and calls see with the members of each.
func (c *call) readParts(s collection, keys []string, see func(i int, part fields) error) error {
	if err := c.needsParts(s, len(keys)); err != nil {
		return err
	}
	return c.beginReads(keys, func(i int, cur current) error {
		return see(i, openFields(cur.value.Data, nil))
	})()
}

// readMembers adds all members of the sorted set at the call's key to a selection.
func (c *call) readMembers(into *selection, then func() error) error {
	return c.readCollection(func(s collection) error {
		if s.spread != 0 {
			return c.selectSpread(s, into, then)
		}
		held := 2 * into.most
		if held > len(s.data)/perField { // Counting the members is worth its time.
			held = min(held, s.len())
		}
		if err := c.needsBeside(s.data, perField*held); err != nil {
			return err
		}
		for name, value := range s.all {
			if score, is := decodeScore(value); is {
				into.add(scored{name, score})
			}
		}
		return then()
	})
}

// selectSpread is readMembers for a spread set. Its members are not read at one time: another client may
// see a change of one member, and this one a later change of another.
func (c *call) selectSpread(s collection, into *selection, then func() error) error {
	if err := c.needsBeside(s.data, perField*s.len()); err != nil {
		return err
	}
	below := map[string][]byte{} // The members of the first register that no part has.
	for name, value := range s.all {
		below[string(name)] = value
	}
	size, limit := 0, c.server.config.Limits.Answer
	add := func(name, value []byte) {
		if score, is := decodeScore(value); is && into.add(scored{name, score}) {
			size += len(name)
		}
	}
	err := c.readParts(s, partKeys(s.spread), func(_ int, part fields) error {
		before, members := size, len(into.kept)
		for name, value := range part.all {
			delete(below, string(name))
			add(name, value)
		}
		if size > limit {
			return errAnswer(limit)
		}
		more := perField * (len(into.kept) - members)
		if size > before { // A member keeps the memory of its part.
			more += len(part.data)
		}
		return c.needs(c.room.work + more)
	})
	if err != nil {
		return err
	}
	for name, value := range below {
		add([]byte(name), value)
	}
	return then()
}

func (c *call) zscore() error {
	return c.readScores(c.args[1:], func(scores []float64) error { return c.double(scores[0]) })
}

func (c *call) zmscore() error {
	return c.readScores(c.args[1:], func(scores []float64) error {
		return arrayOf(c.client, scores, c.double)
	})
}

func (c *call) zcount() error {
	within, err := parseBounds(c.args[1], c.args[2])
	if err != nil {
		return err
	}
	fitting := &selection{fits: within}
	return c.readMembers(fitting, func() error { return c.integer(int64(fitting.count)) })
}

func (c *call) zscan() error {
	if _, ok := parseCursor(c.args[1]); !ok {
		return errCursor
	}
	all := &selection{most: allMembers}
	return c.readMembers(all, func() error {
		var pairs [][]byte
		for _, m := range all.first() {
			pairs = append(pairs, m.member, appendDouble(nil, m.score))
		}
		return c.scanned(pairs)
	})
}

// ranged says which members a command wants.
type ranged struct {
	byScore, byName, down, scores bool
	offset, count                 int64 // Count is negative for all.
}

func (c *call) zrange() error           { return c.zrangeOf(ranged{}, true) }
func (c *call) zrevRange() error        { return c.zrangeOf(ranged{down: true}, false) }
func (c *call) zrangeByScore() error    { return c.zrangeOf(ranged{byScore: true}, false) }
func (c *call) zrevRangeByScore() error { return c.zrangeOf(ranged{byScore: true, down: true}, false) }

// zrangeOf reads the options that follow the bounds. All that there are go with ZRANGE, and the others
// have some of them in their names.
func (c *call) zrangeOf(r ranged, all bool) error {
	r.count = -1
	for args := c.args[3:]; len(args) > 0; args = args[1:] {
		switch option := upper(args[0]); {
		case option == "WITHSCORES":
			r.scores = true
		case option == "LIMIT" && len(args) > 2:
			var ok1, ok2 bool
			r.offset, ok1 = parseInt(args[1])
			r.count, ok2 = parseInt(args[2])
			if !ok1 || !ok2 {
				return errInteger
			}
			args = args[2:]
		case option == "REV" && all && !r.down:
			r.down = true
		case option == "BYSCORE" && all && !r.byScore && !r.byName:
			r.byScore = true
		case option == "BYLEX" && all && !r.byScore && !r.byName:
			r.byName = true
		default:
			return errSyntax
		}
	}
	switch {
	case r.byName && r.scores:
		return errLexScores
	case r.byName:
		return c.rangeWithin(r, parseNameBounds)
	case r.byScore:
		return c.rangeWithin(r, parseBounds)
	case r.count != -1: // Redis takes this count for no LIMIT, and ignores the offset.
		return errLimit
	}
	first, ok1 := parseInt(c.args[1])
	last, ok2 := parseInt(c.args[2])
	if !ok1 || !ok2 {
		return errInteger
	}
	return c.rangeByIndex(r, first, last)
}

// rangeByIndex answers the members between two indexes. If both count from the same end of the set, it
// selects only the members at that end.
func (c *call) rangeByIndex(r ranged, first, last int64) error {
	wanted := &selection{most: allMembers, down: r.down}
	fromEnd := first < 0 && last < 0
	switch {
	case fromEnd:
		wanted.most = mostOf(-(first + 1), 1)
		wanted.down = !r.down
	case first >= 0 && last >= 0:
		wanted.most = mostOf(last, 1)
	}
	return c.readMembers(wanted, func() error {
		all := wanted.first()
		if fromEnd {
			slices.Reverse(all)
		}
		return c.members(byIndex(all, first, last), r.scores)
	})
}

// rangeWithin answers the members between two bounds.
func (c *call) rangeWithin(r ranged, parse func(least, most []byte) (func(scored) bool, error)) error {
	least, most := c.args[1], c.args[2]
	if r.down {
		least, most = most, least
	}
	within, err := parse(least, most)
	if err != nil {
		return err
	}
	wanted := &selection{fits: within, most: allMembers, down: r.down}
	switch {
	case r.offset < 0:
		wanted.most = 0
	case r.count >= 0:
		wanted.most = mostOf(r.offset, r.count)
	}
	return c.readMembers(wanted, func() error {
		return c.members(byIndex(wanted.first(), max(r.offset, 0), -1), r.scores)
	})
}

// members answers members with or without their scores. In RESP3 each with a score is a pair.
func (c *client) members(all []scored, scores bool) error {
	n := len(all)
	if scores && !c.resp3 {
		n *= 2
	}
	c.array(n)
	for _, m := range all {
		if scores && c.resp3 {
			c.array(2)
		}
		_ = c.bulk(m.member)
		if scores {
			_ = c.double(m.score)
		}
	}
	return nil
}
