package tob

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// Each case gives the bytes between two heartbeats, in hundredths of what the leader decides without rests.
func TestTheLeaderRestsOnlyWhileThatHelps(t *testing.T) {
	const update, hundredth, beats, decidedWithRests = 1 << 20, 2 << 10, 10_000, 60
	for name, c := range map[string]struct {
		delivered, withRests int64
		share                float64 // Of the heartbeats with rests.
	}{
		"an equal share of the link": {100, 140, 1},
		"a smaller share, by TCP":    {45, 85, 1},
		"an equal disk":              {100, 100, 1},
		"a thin line":                {25, 25, 0},
		"a line of half the speed":   {50, 50, 0.05},
		"a hung disk":                {0, 0, 0},
		"room to catch up":           {300, 300, 0},
	} {
		back, rests := comeback{need: -update, greatestLag: 1 << 40}, 0
		for range beats {
			if back.helped() {
				rests++
				back.count(c.withRests*hundredth, decidedWithRests*hundredth, update, true)
			} else {
				back.count(c.delivered*hundredth, 100*hundredth, update, false)
			}
		}
		assert.InDelta(t, c.share, float64(rests)/beats, 0.02, name)
	}
}

// A distant follower delivers all that is decided, and its heartbeats never show that it has caught up.
func TestTheRestsForOneComebackEnd(t *testing.T) {
	const update = 1 << 20
	back := comeback{speed: lumpBytes, need: lumpBytes, greatestLag: update}
	for range 4 {
		assert.True(t, back.helped())
		back.count(update, update, update, true)
	}
	assert.False(t, back.helped())
}
