//go:build long

package bench

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// TestLie runs real processes with keys. The loads end only when all is delivered, so under another leader.
func TestLie(t *testing.T) {
	c := lyingConfig()
	c.Dir, c.Duration, c.Suspicion = t.TempDir(), time.Second, 2*time.Second
	ctx, cancel := context.WithTimeout(t.Context(), 4*guard)
	defer cancel()
	r, err := Measure(ctx, c, "")
	require.NoError(t, err)
	require.True(t, r.LeaderChanged)
	require.Positive(t, r.Delivered)
}
