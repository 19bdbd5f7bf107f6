package api

import (
	"bufio"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/vmihailenco/msgpack/v5"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

const longPayload = 256 << 10

// pipes is a server whose connections are in memory, so that their deadlines go by the clock of synctest. Its
// budget has room for two long payloads.
type pipes struct {
	t       *testing.T
	handler *handler
	dialed  chan net.Conn
	senders sync.WaitGroup
}

func withPipes(t *testing.T, test func(*testing.T, *pipes)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		n := nodetest.New(t, nodetest.Config{
			Processes: 1, Variant: "paxos",
			Configure: func(_ process.ID, c *node.Config) { c.Options.Limits.Payload = longPayload },
		}).Node(1)
		p := &pipes{t: t, handler: newAPI(n), dialed: make(chan net.Conn)}
		p.handler.bodies = newBudget(2 * longPayload)
		server := &http.Server{Handler: p.handler}
		go func() { _ = server.Serve(p) }()
		t.Cleanup(func() {
			assert.NoError(t, server.Close())
			p.senders.Wait()
			<-time.After(time.Second) // Go 1.27 lingers on a connection with an unread body.
			synctest.Wait()
			assert.Equal(t, 2*longPayload, p.free(), "all room is returned")
		})
		test(t, p)
	})
}

func (p *pipes) Addr() net.Addr { return &net.UnixAddr{} }

func (p *pipes) Close() error {
	close(p.dialed)
	return nil
}

func (p *pipes) Accept() (net.Conn, error) {
	if conn, open := <-p.dialed; open {
		return conn, nil
	}
	return nil, net.ErrClosed
}

func (p *pipes) free() int {
	return p.handler.bodies.Free()
}

// sender is one request.
type sender struct {
	sent   chan struct{} // Closed when the server has read all parts.
	answer chan string   // The body of the answer, or its error.
}

// send sends the parts of a request, with a pause between them.
func (p *pipes) send(pause time.Duration, parts ...string) sender {
	near, far := net.Pipe()
	p.dialed <- far
	s := sender{make(chan struct{}), make(chan string, 1)}
	p.senders.Go(func() {
		for i, part := range parts {
			if i > 0 {
				<-time.After(pause) // By the clock of the bubble.
			}
			if _, err := io.WriteString(near, part); err != nil {
				return
			}
		}
		close(s.sent)
	})
	p.senders.Go(func() {
		defer near.Close()
		var body []byte
		response, err := http.ReadResponse(bufio.NewReader(near), nil)
		if err == nil {
			body, err = io.ReadAll(response.Body)
		}
		if err != nil {
			body = []byte(err.Error())
		}
		s.answer <- string(body)
	})
	synctest.Wait()
	return s
}

func (s sender) isSent() bool {
	select {
	case <-s.sent:
		return true
	default:
		return false
	}
}

const chunkedHead = "POST /v1/broadcast HTTP/1.1\r\nHost: p\r\nTransfer-Encoding: chunked\r\n\r\n"

func chunk(size int) string { return fmt.Sprintf("%x\r\n%s\r\n", size, xs(size)) }

func xs(n int) string { return strings.Repeat("x", n) }

func broadcastHead(size int) string {
	return fmt.Sprintf("POST /v1/broadcast HTTP/1.1\r\nHost: p\r\nContent-Length: %d\r\n\r\n", size)
}

// streamHead begins a stream whose body has so many bytes.
func (p *pipes) streamHead(size int) string {
	client, err := p.handler.node.NewClient(p.t.Context())
	require.NoError(p.t, err)
	return fmt.Sprintf("POST /v1/stream HTTP/1.1\r\nHost: p\r\nContent-Type: %s\r\n%s: %v\r\n"+
		promise+"Content-Length: %d\r\n\r\n", msgpackType, clientHeader, client, size)
}

// longHead begins a stream of one message, up to its long payload.
func (p *pipes) longHead() string {
	head := string(binary.BigEndian.AppendUint32([]byte("\x92\x01\xc6"), longPayload))
	return p.streamHead(len(head)+longPayload) + head
}

func TestStreamsShareTheBudget(t *testing.T) {
	withPipes(t, func(t *testing.T, p *pipes) {
		t.Helper()
		var all []sender
		for i := range 4 {
			all = append(all, p.send(0, p.longHead()+xs(longPayload-1)))
			assert.Equal(t, i < 2, all[i].isSent(), "only two payloads have room")
		}
		assert.Contains(t, <-p.send(0, broadcastHead(2)+"hi").answer, "instance", "a short message goes on")
		hasty := strings.Replace(broadcastHead(longPayload), "broadcast", "broadcast?timeout=1s", 1)
		assert.Contains(t, <-p.send(0, hasty+xs(longPayload)).answer, "busy")
		for _, s := range all[:2] {
			var last reply
			require.NoError(t, msgpack.Unmarshal([]byte(<-s.answer), &last))
			assert.Regexp(t, "^busy: .* while others wait", last.Status)
		}
		<-time.After(time.Minute) // By the clock of the bubble.
		for _, s := range all[2:] {
			assert.True(t, s.isSent(), "the wait for room does not count")
			assert.Empty(t, s.answer, "no other payload lacks the room")
		}
	})
}

func TestAStreamMayPauseBetweenLongMessages(t *testing.T) {
	withPipes(t, func(t *testing.T, p *pipes) {
		t.Helper()
		first, second := message(t, 1, xs(longPayload)), message(t, 2, xs(longPayload))
		s := p.send(time.Minute, p.streamHead(2*len(first))+first, second)
		assert.Equal(t, 2, strings.Count(<-s.answer, "delivered"))
	})
}

func TestAStalledSignatureLosesItsRoom(t *testing.T) {
	withPipes(t, func(t *testing.T, p *pipes) {
		t.Helper()
		signed := "\x93" + message(t, 1, xs(longPayload))[1:]
		stalled := p.send(0, p.streamHead(len(signed)+66)+signed)
		p.send(0, p.streamHead(len(signed)+66)+signed)
		assert.Contains(t, <-p.send(0, broadcastHead(longPayload)+xs(longPayload)).answer, "instance")
		assert.Contains(t, <-stalled.answer, "while others wait")
	})
}

func TestAChunkedBodyTakesWhatHasArrived(t *testing.T) {
	withPipes(t, func(t *testing.T, p *pipes) {
		t.Helper()
		var slow []sender
		for range 8 {
			slow = append(slow, p.send(0, chunkedHead+chunk(2)), p.send(0, chunkedHead+chunk(5000)),
				p.send(0, broadcastHead(longPayload)+"hi"))
		}
		assert.Contains(t, <-p.send(0, broadcastHead(longPayload)+xs(longPayload)).answer, "instance")
		assert.Contains(t, <-p.send(0, chunkedHead+chunk(longPayload)+chunk(0)).answer, "instance")
		assert.Contains(t, <-p.send(0, chunkedHead+chunk(longPayload+1)+chunk(0)).answer, "too large")
		for _, s := range slow {
			assert.Empty(t, s.answer, "no other payload lacks the room")
		}
	})
}

// TestHalfArrivedPayloadsAllArrive sends so many first parts that these alone could take the whole budget.
func TestHalfArrivedPayloadsAllArrive(t *testing.T) {
	withPipes(t, func(t *testing.T, p *pipes) {
		t.Helper()
		const part = longPayload/4 - 1
		var all []sender
		for range 6 {
			all = append(all,
				p.send(time.Second, p.longHead()+xs(part), xs(longPayload-part)),
				p.send(time.Second, broadcastHead(longPayload)+xs(part), xs(longPayload-part)),
				p.send(time.Second, chunkedHead+chunk(part), chunk(longPayload-part)+chunk(0)))
		}
		for _, s := range all {
			assert.Regexp(t, "(?s)delivered.{0,9}$|instance", <-s.answer)
		}
	})
}
