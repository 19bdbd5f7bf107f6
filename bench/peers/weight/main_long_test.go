//go:build long

package main

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestBothStoresAreMeasured(t *testing.T) {
	raft, paxon, err := measure(t.Context(), 300*time.Millisecond)
	require.NoError(t, err)
	for _, w := range []weight{raft, paxon} {
		require.Positive(t, w.disk)
		require.Positive(t, w.program)
		require.Positive(t, w.modules)
	}
	require.LessOrEqual(t, paxon.disk, int64(4<<20))
}
