package ports_test

import (
	"net"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/ports"
)

func TestFree(t *testing.T) {
	found, err := ports.Free(5)
	require.NoError(t, err)
	seen := map[string]bool{}
	for _, address := range found {
		l, err := net.Listen("tcp", address)
		require.NoError(t, err)
		t.Cleanup(func() { l.Close() })
		seen[address] = true
	}
	require.Len(t, seen, 5, "they differ")
	_, err = ports.Free(100_000)
	require.ErrorContains(t, err, "expected 100000")
}

// Without claims, two of 60 random blocks would be the same in nine runs of ten.
func TestUnusedPortsAreNotHandedOutAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		defer func() { <-time.After(time.Hour) }() // The claims end, or 13 runs would use up all blocks.
		seen := map[string]bool{}
		for range 60 {
			addresses, err := ports.Free(10)
			require.NoError(t, err)
			for _, a := range addresses {
				require.False(t, seen[a], a)
				seen[a] = true
			}
		}
	})
}
