package queue

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv"
)

// TestAbandonedRequestsDoNotPileUp has a command in flight that never ends, as without a quorum.
func TestAbandonedRequestsDoNotPileUp(t *testing.T) {
	q := New(time.Second)
	add := func(ctx context.Context) []*Group {
		q.Add(&Request{Context: ctx, Steps: []kv.Step{{Keys: []string{"k"}}}, Done: make(chan struct{})})
		return q.Ready(time.Time{})
	}
	require.Len(t, add(t.Context()), 1)
	for range 10 {
		ctx, cancel := context.WithCancel(t.Context())
		assert.Empty(t, add(ctx))
		cancel()
	}
	assert.Len(t, q.waiting, 1)
}
