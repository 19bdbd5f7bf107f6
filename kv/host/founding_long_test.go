//go:build long

package host_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/ports"
	"paxon/process"
)

func TestAWaitingFounderRefusesAWrite(t *testing.T) {
	addresses, err := ports.Free(2)
	require.NoError(t, err)
	peers := map[process.ID]string{1: addresses[0], 2: addresses[1]}
	first := open(t, 1, false, peers)
	require.NoError(t, first.Do("PING").Err())
	err = first.Do("SET", "k", "refused").Err()
	require.ErrorContains(t, err, "ERR not carried out")
	require.ErrorContains(t, err, "it is not connected to p2")

	open(t, 2, false, peers)
	require.Eventually(t, func() bool {
		return first.Do("EXISTS", "k").Val() == int64(0)
	}, time.Minute, time.Millisecond)
}
