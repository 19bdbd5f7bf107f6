package lookup_test

import (
	"context"
	"errors"
	"net"
	"net/http/httptrace"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/lookup"
	"paxon/internal/wait"
)

// resolve takes a time for a lookup, and reports it as package net does.
func resolve(ctx context.Context, d time.Duration) error {
	trace := httptrace.ContextClientTrace(ctx)
	trace.DNSStart(httptrace.DNSStartInfo{Host: "p1.test"})
	defer trace.DNSDone(httptrace.DNSDoneInfo{})
	return wait.For(ctx, d)
}

func TestOnlyTheTimeOutsideLookupsCounts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		end := time.Now().Add(25 * time.Second)
		outer, stop := lookup.WithTimeout(t.Context(), 6*time.Second)
		defer stop()
		ctx, cancel := lookup.WithTimeout(outer, 5*time.Second)
		defer cancel()
		derived, release := context.WithCancel(ctx)
		defer release()
		require.NoError(t, wait.For(ctx, time.Second))
		go func() { _ = resolve(ctx, 10*time.Second) }() // It overlaps the next one.
		require.NoError(t, resolve(ctx, 20*time.Second))
		deadline, _ := derived.Deadline()
		require.WithinDuration(t, end, deadline, 0)

		<-derived.Done()
		require.WithinDuration(t, end, time.Now(), 0)
		require.Equal(t, context.DeadlineExceeded, derived.Err())
		require.Equal(t, context.DeadlineExceeded, context.Cause(ctx))
		require.NoError(t, outer.Err())
	})
}

func TestTheParentEndsALookup(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		signal := errors.New("terminated")
		parent, end := context.WithCancelCause(t.Context())
		ctx, cancel := lookup.WithTimeout(parent, time.Second)
		defer cancel()
		time.AfterFunc(time.Minute, func() { end(signal) })
		require.ErrorIs(t, resolve(ctx, time.Hour), signal)
		require.Equal(t, context.Canceled, ctx.Err())
	})
}

func TestALookupKeepsAStoppedTimerStopped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fired := make(chan time.Time, 1)
		ctx, timer := lookup.AfterFunc(t.Context(), time.Second, func() { fired <- time.Now() })
		timer.Stop()
		require.NoError(t, resolve(ctx, time.Minute))
		require.NoError(t, wait.For(ctx, time.Minute))
		require.Empty(t, fired)

		due := time.Now().Add(time.Minute + time.Second)
		timer.Reset(time.Second)
		require.NoError(t, resolve(ctx, time.Minute))
		require.WithinDuration(t, due, <-fired, 0)
	})
}

func TestPackageNetReportsItsLookups(t *testing.T) {
	ctx, cancel := lookup.WithTimeout(t.Context(), time.Hour)
	defer cancel()
	pending := make(chan string, 1)
	refuse := func(context.Context, string, string) (net.Conn, error) {
		select {
		case pending <- lookup.Pending(ctx):
		default:
		}
		return nil, errors.ErrUnsupported
	}
	dialer := net.Dialer{Resolver: &net.Resolver{PreferGo: true, Dial: refuse}}
	_, err := dialer.DialContext(ctx, "tcp", "p1.test:1")
	require.True(t, lookup.Failed(err))
	require.Len(t, pending, 1)
	require.Equal(t, "p1.test", <-pending)
	require.Empty(t, lookup.Pending(ctx))
}
