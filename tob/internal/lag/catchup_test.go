package lag

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

const beat = 100 * time.Millisecond

// Each case gives the bytes that the follower could deliver between two heartbeats, while the leader works
// and while it rests. They are in hundredths of what the leader decides without rests.
func TestTheLeaderRestsOnlyWhileThatHelps(t *testing.T) {
	const update, hundredth, beats = 1 << 20, 2 << 10, 20_000
	for name, c := range map[string]struct {
		working, resting int64
		alone            int64   // What the leader decides while the follower is away.
		kept             float64 // The share of their rate without rests that the clients keep.
	}{
		"an equal share of the link": {100, 200, 200, 0.70},
		"a tenth of the link":        {11, 111, 111, 0.39},
		"nothing of the link":        {0, 100, 100, 0.36},
		"an equal disk":              {100, 100, 100, 0.53},
		"a thin line":                {25, 25, 0, 1},
		"a line of half the speed":   {50, 50, 0, 0.98},
		"a hung disk":                {0, 0, 100, 1},
		"a third of the link":        {54, 54, 154, 0.99},
		"room to catch up":           {300, 300, 100, 1},
	} {
		back := newCatchUp(update, 0)
		back.state, back.lag, back.firstLag = moving, 1<<40, 1<<40
		back.missed, back.away = 50*c.alone*hundredth, 50*beat
		var all int64
		for range beats {
			rests := int64(max(back.rest(), noRests))
			decided := 100 * hundredth * workParts / (workParts + rests)
			delivered := hundredth * (c.working*workParts + c.resting*rests) / (workParts + rests)
			back.count(delivered, decided, beat, rests > 0)
			all += decided
		}
		assert.InDelta(t, c.kept, float64(all)/(100*hundredth*beats), 0.02, name)
	}
}

// A distant follower delivers all that is decided, and its heartbeats never show that it has caught up.
func TestTheRestsForOneCatchUpEnd(t *testing.T) {
	const update = 1 << 20
	back := catchUp{state: moving, update: update, speed: mostAtOnce, need: mostAtOnce, firstLag: update}
	for range 4 {
		assert.Greater(t, back.rest(), noRests)
		back.count(update, update, beat, true)
	}
	assert.Equal(t, Unhelped, back.rest())
}

func TestARestartGivesNoNewTry(t *testing.T) {
	const update = 1 << 20
	for name, c := range map[string]struct {
		back  catchUp
		speed int64
	}{
		"it has gained":      {catchUp{speed: mostAtOnce}, 3 * update},
		"its try has begun":  {catchUp{speed: update}, update},
		"its try has failed": {catchUp{speed: -1}, -1},
		"it is overdue":      {catchUp{speed: mostAtOnce, firstLag: 1, throttled: 4}, -shortestWait},
	} {
		c.back.state, c.back.update = moving, update
		for range 5 {
			c.back.restart(0)
		}
		assert.Equal(t, c.speed, c.back.speed, name)
	}
}

// An operator who repairs a thin line restarts the process, too.
func TestARestartAfterASteadyRunBeginsANewCatchUp(t *testing.T) {
	for run, goesOn := range map[time.Duration]bool{7 * time.Second: true, steadyRun: false} {
		back := catchUp{state: moving, speed: -longestWait, started: time.Hour, heard: time.Hour + run}
		back.restart(back.heard + time.Second)
		assert.Equal(t, goesOn, back.state == returned, run)
	}
}
