//go:build hunt

package store

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheStoreIsAMapWithFurtherSeeds(t *testing.T) {
	for seed := uint64(2); seed <= 20; seed++ {
		require.NoError(t, compareWithMap(t, seed, 8, unplanted))
	}
}
