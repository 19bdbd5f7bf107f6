//go:build long

package client_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/internal/lookup/lookuptest"
	"paxon/node/nodetest"
	"paxon/tob"
)

func TestAGroupLeavesADeadNameAndDoesNotReturnToIt(t *testing.T) {
	t.Parallel()
	c := nodetest.New(t, nodetest.Config{Processes: 1})
	c.Broadcast(1, []byte("end"))
	dead, err := client.New(lookuptest.DeadURL)
	require.NoError(t, err)
	g, notes := groupOf(t, time.Minute, &front{Client: dead}, frontOf(t, c, 1))
	g.SetTimes(time.Hour, time.Minute)
	ctx, lookups := lookuptest.DeadNames(t)
	for range 2 {
		require.Equal(t, "end", texts(t, g.Deliveries(ctx, tob.Position{}, true), nil))
	}
	require.EqualValues(t, 1, lookups.Load())
	require.Len(t, notes, 1)
	note := <-notes
	require.ErrorContains(t, note, "another process has answered")
	require.True(t, client.Retryable(note))
}
