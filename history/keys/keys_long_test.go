//go:build long

package keys_test

import (
	"math"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/history/keys"
)

func TestLongHistoryMeetsTheLimit(t *testing.T) {
	reads := history(slices.Repeat([]keys.Operation{{Kind: keys.Read, Answered: true}}, 100_001)...)
	_, decided := keys.Check(reads, math.MaxInt)
	require.False(t, decided)

	reads[10].Exists = true
	reason, decided := keys.Check(reads, math.MaxInt)
	require.True(t, decided)
	require.Contains(t, reason, "10 of 100001 operations")
}
