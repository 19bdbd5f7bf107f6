package redis

import (
	"bytes"
	"cmp"
	"math"
	"slices"
)

// scored is a member of a sorted set with its score.
type scored struct {
	member []byte
	score  float64
}

// selection is the first members of a sorted set that fit a command. It takes the members in any order, and
// holds at most twice as many as it wants.
type selection struct {
	fits func(scored) bool // Nil means that all do.
	most int               // How many it wants.
	down bool              // The highest member is the first.

	count int // Of all that fit.
	kept  []scored
	last  *scored // If not nil, the wanted number of members is known up to this one.
}

// allMembers is a selection.most without a limit.
const allMembers = math.MaxInt32 / 2

// mostOf returns the selection.most that reaches so many members beyond an offset. Neither is negative.
func mostOf(offset, count int64) int {
	return int(min(min(offset, allMembers)+min(count, allMembers), allMembers))
}

// add takes a member, and reports whether it holds that member now.
func (s *selection) add(m scored) bool {
	if s.fits != nil && !s.fits(m) {
		return false
	}
	s.count++
	if s.most == 0 || s.last != nil && s.compare(m, *s.last) > 0 {
		return false
	}
	s.kept = append(s.kept, m)
	if len(s.kept) == 2*s.most {
		s.last = new(s.first()[s.most-1])
		slices.Reverse(s.kept) // If each member beats the last, as times do, the next sort finds one run.
	}
	return true
}

// first returns the wanted members in their order, and drops the others.
func (s *selection) first() []scored {
	slices.SortFunc(s.kept, s.compare)
	s.kept = s.kept[:min(s.most, len(s.kept))]
	return s.kept
}

// compare has the order of Redis, which is by score and then by name, or the reverse.
func (s *selection) compare(a, b scored) int {
	if s.down {
		a, b = b, a
	}
	if a.score != b.score {
		return cmp.Compare(a.score, b.score)
	}
	return bytes.Compare(a.member, b.member)
}
