package torture

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestHaulJudgesAnswersAndBytes(t *testing.T) {
	n := NewProxies()
	defer n.Close()
	n.Limit(1e9)
	r := newRound(Config{Network: n})
	r.long = longBytes(n)
	haul := func(copies int, err error) error {
		return r.haul(t.Context(), func(size int) error {
			n.link(1, 2).carried.Add(int64(copies * size))
			return err
		}, func(context.Context) error { return nil })
	}
	require.NoError(t, haul(3, nil))
	require.ErrorContains(t, haul(4, nil), "TT10 Frugal")
	require.ErrorContains(t, haul(1, errNobody), "TT9 Moves")
	require.NoError(t, haul(3, nil), "earlier bytes do not count")
}

// The uplink needs 32 s to send these retries to four followers once.
func TestUnansweredCallsOnThinLinksExtendTheTimeToSettle(t *testing.T) {
	n := NewProxies()
	defer n.Close()
	r := newRound(Config{Network: n, Processes: 5, Settle: 30 * time.Second})
	for range 20 {
		r.abandon(newValue(1, 4, 1e6))
	}
	require.Equal(t, r.Settle, r.settleTime(), "links without a limit")
	n.Limit(20e6)
	r.long = longBytes(n)
	var limits []time.Duration
	require.NoError(t, r.haul(t.Context(), func(int) error { return nil }, func(context.Context) error {
		limits = append(limits, r.settleTime())
		return nil
	}))
	require.Equal(t, []time.Duration{r.Settle + 3*32*time.Second, r.Settle}, limits, "TT9 gets no more time")
}
