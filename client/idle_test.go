package client_test

import (
	"context"
	"runtime"
	"testing"
	"time"
	"weak"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/tob"
)

func TestAReaderThatWaitsHoldsNoPayload(t *testing.T) {
	type reader func(ctx context.Context, c *client.Client, see func(client.Delivery))
	for name, read := range map[string]reader{
		"Deliveries": func(ctx context.Context, c *client.Client, see func(client.Delivery)) {
			for d, err := range c.Deliveries(ctx, tob.Position{}, true) {
				if err == nil {
					see(d)
				}
			}
		},
		"DeliveryBatches": func(ctx context.Context, c *client.Client, see func(client.Delivery)) {
			for batch, err := range c.DeliveryBatches(ctx, tob.Position{}, true) {
				if err == nil {
					see(batch[0])
				}
			}
		},
		"Quorum": func(ctx context.Context, c *client.Client, see func(client.Delivery)) {
			q, _ := client.NewQuorum([]*client.Client{c}, 0, nil)
			for d, err := range q.Deliveries(ctx, tob.Position{}, true) {
				if err == nil {
					see(d)
				}
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			_, _, clients := start(t)
			_, err := clients[0].Broadcast(t.Context(), make([]byte, 1<<10))
			require.NoError(t, err)
			seen := make(chan weak.Pointer[byte])
			go read(t.Context(), clients[0], func(d client.Delivery) { seen <- weak.Make(&d.Payload[0]) })
			payload := <-seen
			require.Eventually(t, func() bool {
				runtime.GC()
				return payload.Value() == nil
			}, 10*time.Second, 10*time.Millisecond, "the reader holds the payload")
		})
	}
}

// A program may resume at the last delivery, once the loop has ended.
func TestTheLastBatchOutlastsItsLoop(t *testing.T) {
	_, _, clients := start(t)
	at, err := clients[0].Broadcast(t.Context(), []byte("last"))
	require.NoError(t, err)
	var last []client.Delivery
	for batch, err := range clients[0].DeliveryBatches(t.Context(), at, false) {
		require.NoError(t, err)
		last = batch
	}
	require.Len(t, last, 1)
	require.Equal(t, at, last[0].Position)
}
