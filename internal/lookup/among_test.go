package lookup_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/lookup"
	"paxon/internal/wait"
)

func TestASlowNameIsAwaitedOnlyUntilAnotherProcessHasAnswered(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		lookups := []time.Duration{20 * time.Second, 5 * time.Second, 6 * time.Second}
		begun := time.Now()
		ask := func(ctx context.Context, i int) error {
			return wait.For(ctx, lookups[i])
		}
		errs := lookup.Among(t.Context(), len(lookups), 2*time.Second, ask)
		require.Equal(t, []error{lookup.ErrGivenUp, nil, nil}, errs)
		require.Equal(t, 7*time.Second, time.Since(begun), "virtual time")
	})
}

// The silent process connects a little after the answer of the other one, so its own limit ends later.
func TestASilentProcessIsNotTakenForASlowName(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const limit = 2 * time.Second
		ask := func(ctx context.Context, i int) error {
			if i == 0 {
				return nil
			}
			require.NoError(t, wait.For(ctx, time.Millisecond))
			require.NoError(t, lookup.Connected(ctx))
			ctx, cancel := lookup.WithTimeout(ctx, limit)
			defer cancel()
			<-ctx.Done()
			return ctx.Err()
		}
		require.Equal(t, []error{nil, context.DeadlineExceeded}, lookup.Among(t.Context(), 2, limit, ask))
	})
}
