package tob

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// Each case gives the bytes that the follower could deliver between two heartbeats, while the leader works
// and while it rests. They are in hundredths of what the leader decides without rests.
func TestTheLeaderRestsOnlyWhileThatHelps(t *testing.T) {
	const update, hundredth, beats = 1 << 20, 2 << 10, 20_000
	for name, c := range map[string]struct {
		working, resting int64
		kept             float64 // The share of their rate without rests that the clients keep.
	}{
		"an equal share of the link": {100, 200, 0.70},
		"a tenth of the link":        {11, 111, 0.39},
		"nothing of the link":        {0, 100, 0.36},
		"an equal disk":              {100, 100, 0.53},
		"a thin line":                {25, 25, 1},
		"a line of half the speed":   {50, 50, 0.98},
		"a hung disk":                {0, 0, 1},
		"room to catch up":           {300, 300, 1},
	} {
		back := newComeback(update)
		back.moves, back.lag, back.firstLag = true, 1<<40, 1<<40
		var all int64
		for range beats {
			rests := int64(back.rests(update))
			decided := 100 * hundredth * workParts / (workParts + rests)
			delivered := hundredth * (c.working*workParts + c.resting*rests) / (workParts + rests)
			back.count(delivered, decided, update, rests > 0)
			all += decided
		}
		assert.InDelta(t, c.kept, float64(all)/(100*hundredth*beats), 0.02, name)
	}
}

// A distant follower delivers all that is decided, and its heartbeats never show that it has caught up.
func TestTheRestsForOneComebackEnd(t *testing.T) {
	const update = 1 << 20
	back := comeback{moves: true, speed: lumpBytes, need: lumpBytes, firstLag: update}
	for range 4 {
		assert.Positive(t, back.rests(update))
		back.count(update, update, update, true)
	}
	assert.Zero(t, back.rests(update))
}
