package kv_test

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/sirupsen/logrus"
	"github.com/stretchr/testify/require"

	"paxon/kv"
)

// All processes share one wall clock, as in a store of one process or on one machine. It is ahead at their
// start, and is then corrected.
func TestKV1AClockThatStepsBackEndsNoNewKey(t *testing.T) {
	for _, ttl := range []time.Duration{time.Minute, 2 * time.Hour} {
		synctest.Test(t, func(t *testing.T) {
			pass(time.Until(time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)))
			var ahead atomic.Int64
			ahead.Store(int64(time.Hour))
			s := newShared()
			setter, _ := run(t, s)
			witness, _ := run(t, s)
			for _, x := range []*kv.Expiry{setter, witness} {
				x.UseClocks(func() kv.Clocks {
					now := time.Now().Add(time.Duration(ahead.Load()))
					return kv.Clocks{Count: 2, Earliest: now, Latest: now}
				})
				x.Mark()
			}
			pass(time.Minute)
			ahead.Store(0)
			pass(2 * time.Second)

			item := s.set(t, "lock", kv.Value{TTL: ttl, Mark: setter.Mark()})
			setter.Changed("lock", item)
			require.Equal(t, ttl, setter.Remaining("lock", item))
			require.Equal(t, ttl, witness.Remaining("lock", item))
			pass(ttl - time.Millisecond)
			require.True(t, s.exists(t, "lock"))
			pass(time.Millisecond)
			require.False(t, s.exists(t, "lock"))
		})
	}
}

// The first process of a rolling upgrade knows no other clock, and all its Marks are random.
func TestAReadOfAValueWithoutADateComparesNoClocks(t *testing.T) {
	s, compared := newShared(), 0
	x := kv.NewExpiry(s, time.Second, logrus.New())
	x.UseClocks(func() kv.Clocks {
		compared++
		return kv.Clocks{}
	})
	item := s.set(t, "lock", kv.Value{TTL: time.Hour, Mark: 0x9e3779b97f4a7c15})
	require.Positive(t, x.Remaining("lock", item))
	require.False(t, x.Overdue(item))
	require.Zero(t, compared)
}
