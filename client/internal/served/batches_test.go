package served_test

import (
	"bytes"
	"context"
	"io"
	"iter"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/tob"
)

// Batches have the same answers and deliveries as single calls, also with payloads beyond a buffer.
func TestBatchesOfAProcess(t *testing.T) {
	const messages = 3000
	url, stop := startProcess(t)
	defer stop()
	c, err := client.New(url)
	require.NoError(t, err)
	defer c.Close()
	name, err := c.NewClient(t.Context())
	require.NoError(t, err)
	s, err := c.Stream(t.Context(), name)
	require.NoError(t, err)
	defer s.Close()
	want := make([]client.Delivery, messages)
	for i := range want {
		size := i % 300
		if i%1000 == 500 {
			size = 100_000
		}
		payload := bytes.Repeat([]byte{byte(i)}, size)
		want[i].Broadcast = tob.Broadcast{Client: name, Sequence: uint64(i + 1), Payload: payload}
		require.NoError(t, s.Send(want[i].Sequence, payload))
	}
	require.NoError(t, s.CloseSend())
	var answers []client.Answer
	for err == nil {
		answers, err = s.ReceiveBatch(answers)
	}
	require.ErrorIs(t, err, io.EOF)
	require.Len(t, answers, messages)
	for i, a := range answers {
		require.Equal(t, want[i].Sequence, a.Sequence)
		require.Equal(t, tob.Delivered, a.Status)
		want[i].Position = a.Position
	}

	var kept []client.Delivery
	for d, err := range c.Deliveries(t.Context(), tob.Position{}, false) {
		require.NoError(t, err)
		kept = append(kept, d)
	}
	require.Equal(t, want, kept, "payloads may be kept")
	batches := 0
	for batch, err := range c.DeliveryBatches(t.Context(), tob.Position{}, false) {
		require.NoError(t, err)
		for _, d := range batch {
			clear(d.Payload[len(d.Payload):cap(d.Payload)]) // As an append may.
		}
		require.Equal(t, want[:len(batch)], batch)
		want, batches = want[len(batch):], batches+1
	}
	assert.Empty(t, want)
	assert.Less(t, batches, messages/2)
}

func TestABatchEndsBeforeAMistake(t *testing.T) {
	const good = "\x95\x01\x00\xa8p1.1.1.1\x01\xc4\x01a"
	for mistake, want := range map[string]string{
		"\x95\x01\x01\xa1c\x01\xc4\x01a": "expected a client", good[:5]: "unexpected EOF",
	} {
		var count int
		var last error
		c := answering(t, good+good+mistake)
		for batch, err := range c.DeliveryBatches(t.Context(), tob.Position{}, false) {
			count, last = count+len(batch), err
		}
		assert.Equal(t, 2, count)
		assert.ErrorContains(t, last, want)
	}
}

func TestAReaderThatIsBehindHeedsItsContext(t *testing.T) {
	url, stop := startProcess(t)
	defer stop()
	c, err := client.New(url)
	require.NoError(t, err)
	defer c.Close()
	for range 5 {
		_, err = c.Broadcast(t.Context(), []byte("a"))
		require.NoError(t, err)
	}
	g, err := client.NewGroup([]*client.Client{c}, nil)
	require.NoError(t, err)
	type reader func(context.Context, tob.Position, bool) iter.Seq2[client.Delivery, error]
	for _, read := range []reader{c.Deliveries, g.Deliveries} {
		for _, follow := range []bool{false, true} {
			ctx, cancel := context.WithCancel(t.Context())
			var came []error
			for _, err := range read(ctx, tob.Position{}, follow) {
				came = append(came, err)
				cancel()
			}
			cancel()
			require.Len(t, came, 2)
			require.ErrorIs(t, came[1], context.Canceled)
		}
	}
}
