//go:build long

package journals

import (
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/history"
)

func TestMemoryIsLinear(t *testing.T) {
	allocated := func(reads int64) uint64 {
		var h History
		for now := range reads {
			o := Operation{
				Kind: Read, Call: now, Return: now + 3,
				Outcome: Done,
			}
			h.Operations = append(h.Operations, o)
		}
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		r := Check(h, 0)
		runtime.ReadMemStats(&after)
		require.Equal(t, history.OK, r.Verdict, r.Reason)
		return after.TotalAlloc - before.TotalAlloc
	}
	require.Less(t, allocated(40_000), 6*allocated(10_000), "four times the reads")
}
