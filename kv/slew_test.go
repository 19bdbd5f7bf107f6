package kv

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/sirupsen/logrus"
	"github.com/stretchr/testify/require"

	"paxon/kv/internal/clock"
)

// lock is an engine with one item, which only notes its deletion.
type lock struct {
	Engine
	deleted atomic.Bool
}

func (*lock) Watch(func(string, Item)) {}

func (l *lock) Begin(context.Context, string, func(Item) (Item, any)) func() (Item, any, error) {
	l.deleted.Store(true)
	return func() (Item, any, error) { return Item{Version: 2}, nil, nil }
}

// A lock of 33 s ends when the slower clock has counted 33 s. The monotonic clock is that of the test.
func TestALifetimeWaitsForBothClocks(t *testing.T) {
	for gain, end := range map[int]time.Duration{1: 36 * time.Second, -1: 33 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			engine, began := &lock{}, time.Now()
			x := NewExpiry(engine, time.Second, logrus.New())
			x.now = func() clock.Moment {
				return clock.Moment{Time: time.Now(), Lead: time.Duration(gain) * time.Since(began) / 12}
			}
			go x.Run(t.Context())
			item := Item{Exists: true, Version: 1, Value: Value{TTL: 33 * time.Second}.Encode()}
			x.Changed("k", item)

			<-time.After(end - 12*time.Millisecond)
			require.False(t, engine.deleted.Load())
			require.False(t, x.Due("k"))
			require.False(t, x.Expired("k", item))
			require.GreaterOrEqual(t, x.Remaining("k", item), 11*time.Millisecond)
			require.GreaterOrEqual(t, slices.Collect(x.Lifetimes())[0].Left, 11*time.Millisecond)
			<-time.After(13 * time.Millisecond)
			require.True(t, engine.deleted.Load())
		})
	}
}
