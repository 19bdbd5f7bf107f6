package lag

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/register"
)

// The functions give nextBatch of the leader and of a follower at each heartbeat.
func TestOnlyALagInInstancesAndInTimeGrows(t *testing.T) {
	steady := func(beat int) int { return 1000 + 10*beat }
	quicker := func(beat int) int { return steady(beat) + 90*max(0, beat-50) }
	for name, c := range map[string]struct {
		leader, follower func(beat int) int
		grows            bool
	}{
		"abreast":                      {steady, func(b int) int { return steady(b - 1) }, false},
		"a steady lag":                 {steady, func(b int) int { return steady(b - 10) }, false},
		"the same, as batches shrink":  {quicker, func(b int) int { return quicker(b - 10) }, false},
		"long UPDATEs that gain":       {steady, func(b int) int { return 600 + b/30*330 }, false},
		"no delivery":                  {steady, func(int) int { return 1000 }, false},
		"nine tenths of the rate":      {steady, func(b int) int { return 1000 + 9*b }, true},
		"long UPDATEs that lose":       {steady, func(b int) int { return 600 + b/30*150 }, true},
		"a catch-up that gains, first": {steady, func(b int) int { return 5*b + 15*min(b, 60) }, true},
	} {
		var g trend
		grown := false
		for beat := range 160 {
			g.follow(register.Instance(c.follower(beat)), register.Instance(c.leader(beat)), 2)
			grown = grown || g.grows
		}
		assert.Equal(t, c.grows, grown, name)
	}
}

// The follower delivers half of the instances, so its lag soon exceeds the heartbeats that are counted.
func TestALagBeyondTheCountStillGrows(t *testing.T) {
	var g trend
	lastGrowth := 0
	for beat := range 16 * mostBeats {
		g.follow(register.Instance(1000+10*beat), register.Instance(1000+20*beat), 2)
		if g.grows {
			lastGrowth = beat
		}
	}
	assert.Greater(t, lastGrowth, 8*mostBeats)
}
