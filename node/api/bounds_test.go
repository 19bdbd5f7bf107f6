package api

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/vmihailenco/msgpack/v5"

	"paxon/client"
	"paxon/internal/budget"
	"paxon/internal/envelope"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// Narrow and wide buffers give the bytes of whole messages, in each form of frame, from memory and from disk.
func TestDeliveriesInPiecesAreThoseOfACursor(t *testing.T) {
	for variant, processes := range map[string]int{"paxos": 1, "byzantine": 4} {
		c := nodetest.New(t, nodetest.Config{
			Processes: processes, Variant: variant,
			Configure: func(_ process.ID, c *node.Config) { c.Storage.TailBytes = 100 << 10 },
		})
		n, random := c.Node(1), rand.NewChaCha8([32]byte{})
		var payloads [][]byte
		sizes := []int{0, 1, 2, 3, 255, 256, narrowBytes - 9, 17, 5 * wideBytes}
		for _, size := range slices.Repeat(sizes, 3) {
			payloads = append(payloads, make([]byte, size))
			_, _ = random.Read(payloads[len(payloads)-1])
			c.Broadcast(1, payloads[len(payloads)-1])
		}
		_, err := n.SubmitAll(t.Context(), payloads, func(int, int, tob.Outcome) {})
		require.NoError(t, err)
		last := c.Broadcast(1, nil)
		var all []node.Delivery
		for d, err := range n.Deliveries(t.Context(), tob.Position{}) {
			require.NoError(t, err)
			if all = append(all, d); d.Position == last {
				break
			}
		}
		for _, room := range []int{0, readerBytes} {
			h := newAPI(n)
			h.readers = budget.New(room)
			for _, skipped := range []int{0, len(payloads) + 10, len(all) - 1} {
				requireDeliveries(t, h, all[skipped:])
			}
			require.Equal(t, room, h.readers.Free())
		}
	}
}

func requireDeliveries(t *testing.T, h *handler, all []node.Delivery) {
	t.Helper()
	var lines, arrays []byte
	for _, d := range all {
		name := d.Client.String()
		lines = envelope.AppendLine(lines, d.Position, name, d.Sequence, d.Payload)
		arrays = envelope.AppendDelivery(arrays, d.Position, name, d.Sequence, len(d.Payload))
		arrays = append(arrays, d.Payload...)
	}
	for kind, want := range map[string][]byte{"text/plain": lines, msgpackType: arrays} {
		target := "/v1/deliveries?follow=false&from=" + all[0].Position.String()
		r := httptest.NewRequest(http.MethodGet, target, nil)
		r.Header.Set("Accept", kind)
		w := httptest.NewRecorder()
		h.ServeHTTP(w, r)
		require.True(t, bytes.Equal(want, w.Body.Bytes()), "%s from %v", kind, all[0].Position)
	}
}

// stall sends a request, and reads nothing.
func (p *pipes) stall(request string) net.Conn {
	near, far := net.Pipe()
	p.dialed <- far
	p.senders.Go(func() { _, _ = io.WriteString(near, request) })
	synctest.Wait()
	return near
}

func get(path string) string { return "GET " + path + " HTTP/1.1\r\nHost: p\r\n\r\n" }

func TestAStalledReaderHoldsUpNoOther(t *testing.T) {
	withPipes(t, func(t *testing.T, p *pipes) {
		t.Helper()
		p.handler.readers = budget.New(5 * wideBytes)
		require.Contains(t, <-p.send(0, broadcastHead(longPayload)+xs(longPayload)).answer, "instance")
		idle := bufio.NewReader(p.stall(get("/v1/deliveries?from=2/0")))
		followed, err := http.ReadResponse(idle, nil)
		require.NoError(t, err)
		for range 9 {
			p.stall(get("/v1/deliveries"))
			p.stall(get("/metrics"))
			p.stall(get("/v1/backup?timeout=1s"))
		}
		p.stall(p.streamHead(99) + message(t, 2, ""))
		require.Zero(t, p.handler.readers.Free())
		var d delivery
		require.NoError(t, json.Unmarshal([]byte(<-p.send(0, get("/v1/deliveries?follow=false")).answer), &d))
		require.Len(t, d.Payload, longPayload)
		require.Contains(t, <-p.send(0, get("/metrics")).answer, "paxon_api_requests_total")
		require.Contains(t, <-p.send(0, get("/v1/backup?timeout=1s")).answer, `"status":"busy"`)
		require.Greater(t, len(<-p.send(0, get("/v1/backup")).answer), longPayload)
		require.Contains(t, <-p.send(0, broadcastHead(2)+"hi").answer, "instance")
		require.NoError(t, json.NewDecoder(followed.Body).Decode(&d))
		require.Equal(t, "hi", string(d.Payload))
	})
}

func TestALongMessageOvertakesManyStalledOnes(t *testing.T) {
	withPipes(t, func(t *testing.T, p *pipes) {
		t.Helper()
		for range 30 {
			p.send(0, p.longHead()+xs(longPayload-1))
		}
		for range 3 {
			assert.Contains(t, <-p.send(0, broadcastHead(longPayload)+xs(longPayload)).answer, "instance")
		}
	})
}

// Stalled payloads come before and behind a long message. A stream that has brought a message overtakes them.
func TestNoSenderWaitsLongAmongStalledOnes(t *testing.T) {
	withPipes(t, func(t *testing.T, p *pipes) {
		t.Helper()
		stall := func(senders int) {
			for range senders {
				p.send(0, p.longHead()+xs(longPayload-1))
			}
		}
		stall(2)
		// These holders are closed at whole seconds. No wait may end then, or it could still get their room.
		<-time.After(300 * time.Millisecond) // By the clock of the bubble.
		stall(38)
		first, second := message(t, 1, ""), message(t, 2, xs(longPayload))
		unknown := p.send(0, p.streamHead(len(second))+second)
		proven := p.send(0, p.streamHead(len(first+second))+first+second)
		stall(40)
		require.Equal(t, 2, strings.Count(<-proven.answer, "delivered"))
		require.Contains(t, <-unknown.answer, "busy: too many messages wait")
	})
}

// replies decodes all answers of a stream.
func replies(t *testing.T, body string) (all []reply) {
	t.Helper()
	for in := strings.NewReader(body); in.Len() > 0; {
		var a reply
		require.NoError(t, msgpack.NewDecoder(in).Decode(&a), body)
		all = append(all, a)
	}
	return all
}

func TestAStreamWithAGapEndsWithTheReason(t *testing.T) {
	withPipes(t, func(t *testing.T, p *pipes) {
		t.Helper()
		for _, gap := range []string{"", message(t, 2, xs(longPayload+1))} {
			for _, unsent := range []int{0, 1} { // The body ends, or its sender stays.
				body := message(t, 1, "a") + gap + message(t, 3, "c") + message(t, 4, xs(longPayload))
				all := replies(t, <-p.send(0, p.streamHead(len(body)+unsent)+body).answer)
				require.Len(t, all, 2+min(len(gap), 1))
				require.Zero(t, all[len(all)-1].Sequence)
				require.Contains(t, all[len(all)-1].Status, "timeout: message 3 waits for an earlier one")
				s, err := p.handler.node.Status(t.Context())
				require.NoError(t, err)
				require.Zero(t, s.Pending)
				require.Equal(t, streamBytes, p.handler.streams.Free())
			}
		}
	})
}

func TestTheClientKnowsTheEndsOfAStream(t *testing.T) {
	for _, end := range []error{errGap(3), errStalled} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			_, _ = io.Copy(io.Discard, r.Body)
			(&stream{gap: end}).writeEnd(w, func() error { return nil })
		}))
		t.Cleanup(server.Close)
		c, err := client.New(server.URL)
		require.NoError(t, err)
		t.Cleanup(c.Close)
		s, err := c.Stream(t.Context(), tob.Client{Process: 1})
		require.NoError(t, err)
		t.Cleanup(s.Close)
		require.NoError(t, s.CloseSend())
		_, err = s.Receive()
		require.ErrorContains(t, err, end.Error())
		require.True(t, client.Retryable(err))
		require.True(t, client.MayBeDelivered(err))
	}
}

// Long messages that wait behind a gap hold no budget, and wait as long as their requests say.
func TestRequestsOutOfOrderAreDelivered(t *testing.T) {
	withPipes(t, func(t *testing.T, p *pipes) {
		t.Helper()
		name := newClient(t, p.handler.node)
		var all []sender
		for sequence := 6; sequence > 0; sequence-- {
			size := sequence % 2 * longPayload
			all = append(all, p.send(0, fmt.Sprintf("POST /v1/broadcast?timeout=10m HTTP/1.1\r\nHost: p\r\n"+
				"%s: %s\r\n%s: %d\r\nContent-Length: %d\r\n\r\n%s",
				clientHeader, name, sequenceHeader, sequence, size, xs(size))))
			require.Equal(t, 2*longPayload, p.free())
			<-time.After(7 * time.Second) // By the clock of the bubble.
		}
		for _, s := range all {
			require.Contains(t, <-s.answer, "instance")
		}
	})
}

// Messages that come one by one have answers that do not merge.
func TestUnreadAnswersTakeRoomOrStopTheStream(t *testing.T) {
	withPipes(t, func(t *testing.T, p *pipes) {
		t.Helper()
		const count = 3 * freeAnswers
		for room, fits := range map[int]bool{0: false, streamBytes: true} {
			p.handler.streams = budget.New(room)
			conn, sent := p.stall(p.streamHead(1<<20)), 0
			for ; sent < count; sent++ {
				require.NoError(t, conn.SetWriteDeadline(time.Now().Add(time.Second)))
				if _, err := io.WriteString(conn, message(t, uint64(sent+1), "")); err != nil {
					break
				}
				<-time.After(50 * time.Millisecond) // By the clock of the bubble.
			}
			require.Equal(t, fits, sent == count, sent)
			response, err := http.ReadResponse(bufio.NewReader(conn), nil)
			require.NoError(t, err)
			for d, i := msgpack.NewDecoder(response.Body), 1; i <= sent; i++ {
				var a reply
				require.NoError(t, d.Decode(&a))
				require.EqualValues(t, i, a.Sequence)
			}
			require.NoError(t, conn.Close())
			synctest.Wait()
			require.Equal(t, room, p.handler.streams.Free())
		}
	})
}

func TestAServerOfTheProgramHasALimitOfRequests(t *testing.T) {
	withPipes(t, func(t *testing.T, p *pipes) {
		t.Helper()
		p.handler.most = 2
		p.stall(get("/v1/deliveries"))
		require.Contains(t, <-p.send(0, broadcastHead(0)).answer, "instance")
		p.stall(get("/v1/deliveries"))
		require.Contains(t, <-p.send(0, broadcastHead(0)).answer, "too many connections")
		require.Contains(t, <-p.send(0, get("/v1/status")).answer, "nextBatch")
		long := "GET /v1/status HTTP/1.1\r\nHost: p\r\n" + strings.Repeat("A: b\r\n", headerFields+1) + "\r\n"
		require.Contains(t, <-p.send(0, long).answer, "a header of 129 fields")
		require.Contains(t, <-p.send(0, strings.Replace(long, "A: b\r\n", "", 1)).answer, "nextBatch")
	})
}

func TestAPIConnectionsIsTheLimit(t *testing.T) {
	n := nodetest.New(t, nodetest.Config{
		Processes: 1, Configure: func(_ process.ID, c *node.Config) { c.APIConnections = 8 },
	}).Node(1)
	l, err := Listen("127.0.0.1:0")
	require.NoError(t, err)
	s := Serve(n, l)
	defer func() { require.NoError(t, s.Close(t.Context())) }()
	response, err := http.Get("http://" + s.Addr().String() + "/metrics")
	require.NoError(t, err)
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	require.Regexp(t, `\npaxon_api_connections_limit\S* 6\n`, string(text))
}
