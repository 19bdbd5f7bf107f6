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
		ask := func(ctx context.Context, i int) error { return wait.For(ctx, lookups[i]) }
		errs := lookup.Among(t.Context(), len(lookups), 2*time.Second, ask)
		require.Equal(t, []error{lookup.ErrSlow, nil, nil}, errs)
		require.Equal(t, 7*time.Second, time.Since(begun), "virtual time")
	})
}
