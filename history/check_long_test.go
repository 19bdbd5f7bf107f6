//go:build long

package history

import (
	"math/rand/v2"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestMemoryIsLinear(t *testing.T) {
	allocated := func(messages int) uint64 {
		history := busy(rand.New(rand.NewPCG(1, 0)), messages)
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		r, err := Check(history, 0)
		runtime.ReadMemStats(&after)
		require.NoError(t, err)
		require.Equal(t, OK, r.Verdict, r.Reason)
		return after.TotalAlloc - before.TotalAlloc
	}
	require.Less(t, allocated(12_000), 6*allocated(3000), "four times the messages")
}

// TestExcerpt wants a stale read in the middle of a long history named and drawn.
func TestExcerpt(t *testing.T) {
	history := busy(rand.New(rand.NewPCG(1, 0)), 8000)
	history = append(history, saw(3, 100, 101, "m0", "m1"), saw(3, 9000, 9001, "m0"))
	const culprit = "p3 (start 1): read from 1/0"
	r, err := Check(history, 0)
	require.NoError(t, err)
	require.Equal(t, Violation, r.Verdict)
	require.Contains(t, r.Reason, "then not "+culprit)

	var picture strings.Builder
	require.NoError(t, Draw(&picture, history, 0))
	require.Equal(t, 1, strings.Count(picture.String(), culprit))
	require.Equal(t, 1, strings.Count(picture.String(), "steps 10241 to 16384 of"), r.Reason)
}
