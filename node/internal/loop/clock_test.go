package loop

import (
	"math"
	"math/rand/v2"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/process"
)

func postTo(in *Inbox) func(func()) { return func(call func()) { in.Post(call) } }

func TestTimersFireOnTheLoop(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		in := begun(always)
		start, fired := time.Now(), time.Duration(0)
		newClock(postTo(in)).After(time.Second, func() { fired = time.Since(start) })
		var m mail
		require.True(t, in.take(&m))
		require.Zero(t, fired, "it is the loop that calls it")
		m.calls[0]()
		require.Equal(t, time.Second, fired)
	})
}

func TestACancelledTimerNeverFires(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		in := begun(always)
		fail := func() { t.Error("it fires") }
		c := newClock(postTo(in))
		c.After(time.Second, fail)()
		late := c.After(time.Second, fail)
		var m mail
		require.True(t, in.take(&m))
		late() // It waits in the inbox already.
		for _, call := range m.calls {
			call()
		}
		require.Len(t, m.calls, 1)
	})
}

func TestAnInexactTimerJoinsATimerOfItsLength(t *testing.T) {
	const period = 80 * time.Millisecond
	for phase := time.Millisecond; phase < period; phase += 7 * time.Millisecond {
		synctest.Test(t, func(t *testing.T) {
			in := begun(always)
			s := NewMonotonic(postTo(in), nil)
			var beats, ticks []time.Time
			var beat, tick func()
			beat = func() { beats = append(beats, time.Now()); s.After(period, beat) }
			tick = func() { ticks = append(ticks, time.Now()); s.Beside(period, tick) }
			beat()
			s.After(phase, tick)
			for m := (mail{}); len(ticks) < 12 && in.take(&m); in.release() {
				for _, call := range m.calls {
					call()
				}
				m.calls = nil
			}
			for i, at := range ticks[1:] {
				require.InDelta(t, period, at.Sub(ticks[i]), float64(period/slack))
			}
			require.Subset(t, beats, ticks[slack+2:])
		})
	}
}

// Timers set and cancel others at random. Each fires exactly when it is due, or was cancelled.
func TestTimersShareOneAlarm(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		in, rng := begun(always), rand.New(rand.NewPCG(1, 1))
		c, pending, set := newClock(postTo(in)), map[int]func(){}, 0
		c.After(math.MaxInt64, func() { t.Error("the longest timer fires") })
		var add func()
		add = func() {
			set++
			number, d := set, time.Duration(rng.IntN(20))*time.Millisecond
			due := time.Now().Add(d)
			pending[number] = c.After(d, func() {
				require.Contains(t, pending, number)
				require.Equal(t, due, time.Now())
				delete(pending, number)
				if other := set - rng.IntN(20); pending[other] != nil {
					pending[other]()
					delete(pending, other)
				}
				for len(pending) < 10 && set < 2000 {
					add()
				}
			})
		}
		add()
		for m := (mail{}); len(pending) > 0 && in.take(&m); in.release() {
			for _, call := range m.calls {
				call()
			}
			m.calls = nil
		}
		require.Equal(t, 2000, set)
	})
}

// A suspension looks like a step ahead. Now must count it, or a leader would keep its lease.
func TestOnlyNowFollowsAStepOfTheWallClock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var steps time.Duration
		s := NewMonotonic(func(func()) {}, func() time.Duration { return steps })
		wrapped, ok := process.KeepTime(s.clock, s).(interface{ Steady() time.Duration })
		require.True(t, ok)
		for i, step := range []time.Duration{time.Hour, -2 * time.Hour, 0} {
			steps += step
			s.Now()
			require.NoError(t, wait.For(t.Context(), time.Second))
			passed := time.Duration(i+1) * time.Second
			require.Equal(t, time.Hour+passed, s.Now())
			require.Equal(t, passed, wrapped.Steady())
		}
	})
}
