package gauge

import (
	"context"
	"os"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestRate goes on after a majority, and stops for an error.
func TestRate(t *testing.T) {
	l, err := NewLogs(t.TempDir(), 3)
	require.NoError(t, err)
	rate, err := l.Rate(t.Context(), 128, 64, 0)
	require.NoError(t, err)
	require.Positive(t, rate)
	decision, err := l.Decision(t.Context(), 128, 0)
	require.NoError(t, err)
	require.Positive(t, decision)

	require.NoError(t, l.Close())
	_, err = l.Rate(t.Context(), 128, 64, 0)
	require.ErrorIs(t, err, os.ErrClosed)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, err = l.Rate(ctx, 128, 1, 0)
	require.ErrorIs(t, err, context.Canceled)
}
