package redis

import (
	"math"
	"slices"
	"strings"
)

// readScores reads the scores of some members, NaN for one that there is not.
func (c *call) readScores(members [][]byte, then func([]float64) error) error {
	return c.read(func(cur current) error {
		s := openSortedSet(cur)
		if s.spread != 0 && c.steps != nil {
			return errSpread
		}
		scores := make([]float64, len(members))
		look := func(i int, in ...*hash) {
			scores[i] = math.NaN()
			for _, h := range in {
				if h.find(members[i]) >= 0 {
					if score, is := h.score(members[i]); is {
						scores[i] = score
					}
					return
				}
			}
		}
		if s.spread == 0 {
			for i := range members {
				look(i, s.members)
			}
			return then(scores)
		}
		if err := c.needsParts(s, len(members)); err != nil {
			return err
		}
		return c.now(len(members), func(one *call, i int) func() error {
			end := one.beginRead(partKey(s.spread, partOf(members[i])))
			return func() error {
				cur, err := end()
				look(i, openHash(cur.value.Data), s.members)
				return err
			}
		}, func() error { return then(scores) })
	})
}

// readMembers reads all members that fit, in no order. Those of a spread set are not read at one
// time: another client may see a change of one member, and this one a later change of another.
func (c *call) readMembers(fits func(scored) bool, then func([]scored) error) error {
	return c.read(func(cur current) error {
		s := openSortedSet(cur)
		if s.spread != 0 && c.steps != nil {
			return errSpread
		}
		var all []scored
		size, limit := 0, c.server.config.Limits.Answer
		add := func(h *hash, above map[string]bool) {
			for _, f := range h.fields {
				score, is := decodeScore(f.value)
				if is && fits(scored{f.name, score}) && !above[string(f.name)] {
					all = append(all, scored{f.name, score})
					size += len(f.name)
				}
			}
		}
		if s.spread == 0 {
			add(s.members, nil)
			return then(all)
		}
		above := map[string]bool{}
		for _, f := range s.members.fields {
			above[string(f.name)] = false
		}
		if err := c.needsParts(s, spread); err != nil {
			return err
		}
		inFlight := c.room.work
		return c.now(spread, func(one *call, i int) func() error {
			end := one.beginRead(partKey(s.spread, i))
			return func() error {
				cur, err := end()
				if err != nil {
					return err
				}
				part, before := openHash(cur.value.Data), len(all)
				for _, f := range part.fields {
					if _, both := above[string(f.name)]; both {
						above[string(f.name)] = true
					}
				}
				if add(part, nil); size > limit {
					return errAnswer(limit)
				}
				if len(all) > before { // A member keeps the memory of its part.
					inFlight += len(cur.value.Data)
				}
				return c.needs(inFlight + perField*len(all))
			}
		}, func() error {
			add(s.members, above)
			return then(all)
		})
	})
}

func anyMember(scored) bool { return true }

func (c *call) zscore() error {
	return c.readScores(c.args[1:], func(scores []float64) error {
		return c.scoreOrNull(scores[0], !math.IsNaN(scores[0]))
	})
}

func (c *call) zmscore() error {
	return c.readScores(c.args[1:], func(scores []float64) error {
		c.array(len(scores))
		for _, score := range scores {
			_ = c.scoreOrNull(score, !math.IsNaN(score))
		}
		return nil
	})
}

func (c *call) zcard() error {
	return c.readMembers(anyMember, func(all []scored) error { return c.integer(int64(len(all))) })
}

func (c *call) zcount() error {
	within, err := parseBounds(c.args[1], c.args[2])
	if err != nil {
		return err
	}
	return c.readMembers(within, func(all []scored) error { return c.integer(int64(len(all))) })
}

func (c *call) zscan() error {
	if _, ok := parseCursor(c.args[1]); !ok {
		return errCursor
	}
	return c.readMembers(anyMember, func(all []scored) error {
		var pairs [][]byte
		for _, m := range sorted(all) {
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
		switch option := strings.ToUpper(string(args[0])); {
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
	return c.readMembers(anyMember, func(all []scored) error {
		return c.members(byIndex(r.order(all), first, last), r.scores)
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
	return c.readMembers(within, func(all []scored) error {
		all = r.order(all)
		if r.offset < 0 || r.offset >= int64(len(all)) {
			return c.members(nil, r.scores)
		}
		all = all[r.offset:]
		if r.count >= 0 {
			all = all[:min(r.count, int64(len(all)))]
		}
		return c.members(all, r.scores)
	})
}

// order sorts members, from the highest on if the command is about that.
func (r ranged) order(all []scored) []scored {
	all = sorted(all)
	if r.down {
		slices.Reverse(all)
	}
	return all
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
