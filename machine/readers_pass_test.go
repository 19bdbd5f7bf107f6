package machine

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/readers"
)

// readsOf returns how many reads a pass admits from a time on, if one comes after each work.
func readsOf(p *pass, now time.Time, work time.Duration, busy bool) (reads int) {
	for ; ; reads++ {
		now = now.Add(work)
		if holds, spent := p.use(now, func() bool { return busy }); spent || !holds {
			return reads
		}
	}
}

// A reader that computes between its reads must block soon, however few reads that takes.
func TestAPassEndsByTime(t *testing.T) {
	for _, c := range []struct {
		work time.Duration
		busy bool
		want int
	}{
		{100 * time.Nanosecond, true, passReads},
		{100 * time.Microsecond, true, 10},
		{6 * time.Millisecond, true, 0},
		{6 * time.Millisecond, false, 166}, // An idle processor serves the links.
		{20 * time.Millisecond, true, 49},  // A rare reader never waits. The lease ends at its 50th read.
	} {
		now, first := time.Now(), &pass{looked: new(atomic.Int64)}
		first.looked.Store(now.UnixNano())
		require.Equal(t, c.want, readsOf(first.successor(1, now, time.Second), now, c.work, c.busy), "%+v", c)
	}
	now := time.Now()
	holds, _ := (&pass{began: now, until: now}).use(now, nil)
	require.False(t, holds, "the lease has ended")
}

// On one processor, a quick reader and its rounds would otherwise leave no moment for the network.
func TestAPassIsSpentAfterItsLastRead(t *testing.T) {
	now := time.Now()
	p := (&pass{looked: new(atomic.Int64)}).successor(1, now, time.Second)
	require.Equal(t, passReads, readsOf(p, now, 0, false))
	_, spent := p.use(now, nil)
	require.True(t, spent)
}

func TestTheTimeOfACrowdBeginsWithItsFirstRead(t *testing.T) {
	now, p := time.Now(), &pass{looked: new(atomic.Int64)}
	p.looked.Store(now.UnixNano())
	p.used.Store(readers.Few + 1)
	p = p.successor(1, now, time.Second).successor(2, now, time.Second) // The first one has no reads.
	late := now.Add(2 * passTime)
	require.Equal(t, 11, readsOf(p, late, 100*time.Microsecond, true))
	require.Zero(t, readsOf(p.successor(3, now, time.Second), late, 100*time.Microsecond, true), "12 are few")
}

func TestAReaderOfASpentPassHeedsItsContext(t *testing.T) {
	p, network := &pass{}, make(chan struct{})
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	require.False(t, p.yield(ctx, func() { cancel(); <-network }))
	close(network)
	require.True(t, p.yield(t.Context(), nil), "the readers share one poll")
}
