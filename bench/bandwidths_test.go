package bench

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/bench/internal/gauge"
)

func TestBandwidths(t *testing.T) {
	dir := t.TempDir()
	p, err := NewBandwidthProber(dir, 2)
	require.NoError(t, err)
	require.Equal(t, bandwidthTime, p.each)
	p.each = time.Millisecond
	require.NoError(t, p.Measure(t.Context()))
	b := p.Bandwidths()
	require.Equal(t, 2, b.Logs)
	for _, s := range []Spread{b.ForcedOne, b.ForcedEach, b.Loopback, b.Copy, b.CRC32C, b.XXH3} {
		require.Positive(t, s.Median)
		require.Equal(t, s.Min, s.Max)
	}
	next := int64(gauge.LogBytes - ForcedBlock)
	for range 2 {
		require.NoError(t, p.logs[0].Force(p.block, &next))
	}
	require.EqualValues(t, ForcedBlock, next, "it goes round")
	info, err := os.Stat(filepath.Join(dir, "limits-log1"))
	require.NoError(t, err)
	require.EqualValues(t, gauge.LogBytes, info.Size(), "the file must not grow")

	ctx, cancel := context.WithCancelCause(t.Context())
	cancel(os.ErrProcessDone)
	require.ErrorIs(t, p.Measure(ctx), os.ErrProcessDone)
	require.NoError(t, p.Close())
	require.Error(t, p.Measure(t.Context()), "a file that is closed")
	_, err = NewBandwidthProber(filepath.Join(dir, "missing"), 1)
	require.ErrorIs(t, err, os.ErrNotExist)
}

func TestNoBandwidthIsMeasuredForLongerThanARepetition(t *testing.T) {
	for repetition, want := range map[time.Duration]time.Duration{1: 1, time.Hour: bandwidthTime} {
		p, err := newProbes("", repetition).newBandwidthProber(t.TempDir(), 1)
		require.NoError(t, err)
		require.Equal(t, want, p.each)
		require.NoError(t, p.Close())
	}
}
