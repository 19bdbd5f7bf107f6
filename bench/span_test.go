package bench

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

// bursty answers all messages once in each period, and the first of them a little before the others.
type bursty struct {
	fakeMember
	period  time.Duration
	waiting []*Message
}

func (b *bursty) Submit(messages []*Message) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.waiting = append(b.waiting, messages...)
}

func (b *bursty) serve(over <-chan struct{}) {
	const lead = 5 * time.Millisecond
	for {
		select {
		case <-over:
			return
		case <-time.After(b.period - lead):
		}
		b.mu.Lock()
		burst := b.waiting
		b.waiting = nil
		b.mu.Unlock()
		if len(burst) > 0 {
			Finish(burst[:1], nil)
			<-time.After(lead)
			Finish(burst[1:], nil)
		}
	}
}

// measureBursts takes a child through a measurement of a second, with a load for each period.
func measureBursts(t *testing.T, warmUp time.Duration, periods ...time.Duration) []loadResult {
	t.Helper()
	c := &child{ctx: t.Context()}
	over := make(chan struct{})
	var members sync.WaitGroup
	defer members.Wait()
	defer close(over)
	for _, period := range periods {
		b := &bursty{period: period}
		l := loneLoad(b, 1, Setting{Size: 16, Outstanding: 64})
		l.aligned = true
		c.members = append(c.members, &member{Member: b, load: l})
		c.loads.Go(func() error { return l.run(c.ctx) })
		members.Go(func() { b.serve(over) })
	}
	<-time.After(warmUp)
	_, err := c.count(true)
	require.NoError(t, err)
	_, err = c.begin(false, 0)
	require.NoError(t, err)
	<-time.After(time.Second)
	_, err = c.end()
	require.NoError(t, err)
	stopped, err := c.stop(false)
	require.NoError(t, err)
	return stopped.Loads
}

// TestAClosedLoopIsMeasuredInWholeBursts gets the same rate wherever between two bursts the warm-up ends: B2.
func TestAClosedLoopIsMeasuredInWholeBursts(t *testing.T) {
	const ms = time.Millisecond
	for _, period := range []time.Duration{170 * ms, 210 * ms, 1500 * ms} {
		for _, warmUp := range []time.Duration{0, 401 * ms, 450 * ms, 500 * ms, 555 * ms} {
			synctest.Test(t, func(t *testing.T) {
				r := measureBursts(t, warmUp, period)[0]
				rate := float64(r.Counted) / r.Elapsed.Seconds()
				require.InEpsilon(t, 64/period.Seconds(), rate, 1e-9, "warm-up %v", warmUp)
				require.GreaterOrEqual(t, r.Elapsed, time.Second)
			})
		}
	}
}

func TestEachLoadOfAProcessHasItsOwnBursts(t *testing.T) {
	periods := []time.Duration{170 * time.Millisecond, 290 * time.Millisecond}
	synctest.Test(t, func(t *testing.T) {
		for i, r := range measureBursts(t, 400*time.Millisecond, periods...) {
			require.InEpsilon(t, 64/periods[i].Seconds(), float64(r.Counted)/r.Elapsed.Seconds(), 1e-9)
		}
	})
}

func TestOnlyUndisturbedClosedLoopsAreAligned(t *testing.T) {
	aligned := func(s Setting, config Config) bool {
		c := &cluster{setting: s, run: &run{Config: config}}
		return c.aligned()
	}
	closed := Setting{Outstanding: 1}
	require.True(t, aligned(closed, Config{}))
	require.False(t, aligned(Setting{Rate: 1}, Config{}))
	require.False(t, aligned(Setting{Outstanding: 1, Fault: LostMajority}, Config{}))
	require.False(t, aligned(closed, Config{Kill: &Kill{}}))
	require.False(t, aligned(closed, Config{Lie: &Lie{}}))
}
