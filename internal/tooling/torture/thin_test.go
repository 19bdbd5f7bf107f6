package torture

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/seasons"
	"paxon/seasons/catalog"
)

func TestHaulJudgesAnswersAndBytes(t *testing.T) {
	n, address, _ := linked(t)
	c := dial(t, address)
	r := newRound(Config{Network: n})
	r.long = 1 << 20
	haul := func(copies int, err error) error {
		return r.haul(t.Context(), func(size int) error {
			const piece = 32 << 10
			for range copies * size / piece {
				say(t, c, strings.Repeat(".", piece))
			}
			return err
		}, func(context.Context) error { return nil })
	}
	require.NoError(t, haul(3, nil))
	require.ErrorContains(t, haul(4, nil), "TT10 Frugal")
	require.ErrorContains(t, haul(1, errNobody), "TT9 Moves")
	require.NoError(t, haul(3, nil), "earlier bytes do not count")

	r.Variant.Relaxes = []seasons.Relaxation{seasons.AnyCopies}
	require.NoError(t, haul(5, nil), "the variant promises no bound")
	require.ErrorContains(t, haul(1, errNobody), "TT9 Moves")
}

// The uplink needs 32 s to send these retries to four followers once.
func TestUnansweredCallsOnThinLinksExtendTheTimeToSettle(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := NewProxies()
		defer n.Close()
		r := newRound(Config{Network: n, Processes: 5, Settle: 30 * time.Second})
		retry := func() time.Duration {
			for range 20 {
				r.abandon(newValue(1, 4, 1e6))
			}
			return r.settleTime() - r.Settle
		}
		require.Zero(t, retry(), "links without a limit")
		n.Limit(20e6)
		require.Equal(t, 3*32*time.Second, retry())
		wait(t.Context(), time.Hour)
		require.Equal(t, 3*32*time.Second, retry(), "earlier calls have drained")
		require.Equal(t, 4*r.Settle, retry(), "the bound")
		r.long = r.longBytes()
		require.NoError(t, r.haul(t.Context(), func(int) error {
			require.Equal(t, r.Settle, r.settleTime(), "TT9 gets no more time")
			return nil
		}, func(context.Context) error { return nil }))
	})
}

// The manual asks for a time-out well above the time that the longest message takes to reach all.
func TestALongMessageReachesAllWithinAByzantineTimeOut(t *testing.T) {
	v, err := catalog.ByName("byzantine")
	require.NoError(t, err)
	n := &Proxies{}
	n.Limit(100e6)
	r := newRound(Config{Variant: v, Network: n, Processes: 4})
	seconds := float64(r.longBytes()*(r.Processes-1)) / n.rate.Bytes()
	require.Positive(t, seconds)
	require.Less(t, seconds, seasons.DefaultOptions().Omega.Timeout.Seconds()/2)
}
