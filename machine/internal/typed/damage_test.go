package typed_test

import (
	"encoding/binary"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine/internal/typed"
)

// Each of these lengths would be credible alone.
func TestNestedLengthsTakeNoMoreMemoryThanOne(t *testing.T) {
	type tree []tree
	image := written(t, typed.OfStruct(&in[tree]{make(tree, 3000)}))
	const end = 4 // The empty chunk.
	lengths := image[len(image)-end-3000 : len(image)-end][:0]
	for range 1000 {
		lengths = binary.AppendUvarint(lengths, 2*40_000+2)
	}
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	require.ErrorContains(t, restore(&in[tree]{}, image), "is damaged")
	runtime.ReadMemStats(&after)
	require.Less(t, after.TotalAlloc-before.TotalAlloc, uint64(10<<20))
}
