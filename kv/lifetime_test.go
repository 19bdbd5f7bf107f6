package kv_test

import (
	"slices"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv"
)

// drawn stands for a random Mark.
const drawn = 0x9e3779b97f4a7c15

// latest is how long after its end a witness deletes an item.
const latest = 1500 * time.Millisecond

func teach(from, to *kv.Expiry) {
	for l := range from.Lifetimes() {
		to.Learn(l)
	}
}

// TestLearn shows KV6 for an item that arrives before its lifetime is told, after it, or never.
func TestLearn(t *testing.T) {
	for _, arrives := range []string{"before", "after", "never"} {
		synctest.Test(t, func(t *testing.T) {
			s := newShared()
			first, crash := run(t, s)
			item := s.set(t, "a", kv.Value{TTL: ttl, Mark: drawn})
			pass(6 * time.Second)
			second, crashAgain := run(t, s)
			if arrives == "before" {
				second.Remaining("a", item)
			}
			if teach(first, second); arrives == "after" {
				second.Remaining("a", item)
			}
			crash()
			assert.Equal(t, 4*time.Second, second.RemainingUnseen("a", item), arrives)
			pass(time.Second)
			third, _ := run(t, s)
			teach(second, third)
			crashAgain()
			pass(3 * time.Second)
			assert.True(t, s.exists(t, "a"), arrives)
			pass(latest)
			assert.False(t, s.exists(t, "a"), arrives)
			assert.Empty(t, slices.Collect(third.Lifetimes()), arrives)
		})
	}
}

// TestLearnShortensOnlyItsLifetime shows KV1 and KV3 for lifetimes that are told.
func TestLearnShortensOnlyItsLifetime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newShared()
		x, _ := run(t, s)
		s.set(t, "replaced", kv.Value{TTL: ttl, Mark: drawn})
		x.Changed("own", s.set(t, "own", kv.Value{TTL: ttl, Mark: drawn}))
		told := slices.Collect(x.Lifetimes())
		require.Len(t, told, 2)
		s.set(t, "replaced", kv.Value{TTL: ttl, Mark: drawn + 1})
		unseen, _ := run(t, s)
		for _, l := range told {
			l.Left = 0
			if x.Learn(l); l.Key == "replaced" {
				unseen.Learn(l)
			}
		}
		pass(ttl - 1)
		assert.True(t, s.exists(t, "replaced"))
		assert.True(t, s.exists(t, "own"))
	})
}

// TestContinuing shows KV7: a process that knows nothing of an item keeps its whole TTL in a change.
func TestContinuing(t *testing.T) {
	for _, sees := range []bool{true, false} {
		synctest.Test(t, func(t *testing.T) {
			s := newShared()
			x, _ := run(t, s)
			v := kv.Value{TTL: ttl, Mark: drawn}
			s.set(t, "a", v)
			pass(6 * time.Second)
			if !sees {
				s.sees = nil
			}
			v = kv.Value{}.Continuing(v, ttl)
			s.set(t, "a", v)
			item := s.set(t, "a", kv.Value{}.Continuing(v, ttl-1500*time.Microsecond))
			assert.Equal(t, 4*time.Second, x.RemainingUnseen("a", item))
			pass(4 * time.Second)
			assert.True(t, s.exists(t, "a"))
			pass(2 * latest)
			assert.False(t, s.exists(t, "a"))
		})
	}
}

// TestOtherLifetime has versions that share a Mark, and no lifetime. An earlier build retries a change with
// its Mark, and may then keep another TTL. A program may not draw its marks at all.
func TestOtherLifetime(t *testing.T) {
	for _, values := range [][2]kv.Value{
		{{TTL: ttl / 2, Mark: drawn}, {TTL: ttl, Mark: drawn}},
		{{TTL: ttl}, {TTL: ttl}},
		{{TTL: ttl, Mark: 1}, {TTL: ttl, Mark: 1}},
	} {
		synctest.Test(t, func(t *testing.T) {
			s := newShared()
			x, _ := run(t, s)
			s.set(t, "a", values[0])
			pass(time.Second)
			assert.Equal(t, ttl, x.Remaining("a", s.set(t, "a", values[1])))
		})
	}
}

// TestAnswerOvertaken shows KV1 where the next version is seen before the answer to the one that set the TTL.
func TestAnswerOvertaken(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newShared()
		x, _ := run(t, s)
		v := kv.Value{TTL: ttl, Mark: drawn}
		item := s.set(t, "a", v)
		s.set(t, "a", kv.Value{}.Continuing(v, ttl))
		pass(3 * time.Second)
		x.Changed("a", item)
		pass(ttl - 1)
		assert.True(t, s.exists(t, "a"))
		pass(1)
		assert.False(t, s.exists(t, "a"))
	})
}

// TestManyLifetimes changes keys while their lifetimes are told.
func TestManyLifetimes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newShared()
		x, _ := run(t, s)
		const n = 2500
		for i := range n {
			s.set(t, strconv.Itoa(i), kv.Value{TTL: kv.MaxTTL, Mark: drawn})
		}
		told := map[string]bool{}
		for l := range x.Lifetimes() {
			require.Greater(t, l.Left, kv.MaxTTL-time.Second)
			s.set(t, strconv.Itoa(len(told)), kv.Value{TTL: kv.MaxTTL, Mark: drawn + 1})
			told[l.Key] = true
		}
		assert.Len(t, told, n)
	})
}
