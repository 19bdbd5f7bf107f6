package api

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/internal/budget"
	"paxon/internal/envelope"
	"paxon/tob"
)

const forwardedFor, gzipped = "X-Forwarded-For: a\r\n", "Accept-Encoding: gzip\r\n"

const promise = "Paxon-Waits: header\r\n"

func (p *pipes) proxiedHead(fields string) string {
	return "POST /v1/stream HTTP/1.1\r\n" + fields + "Transfer-Encoding: chunked\r\nContent-Type: " +
		msgpackType + "\r\n" + clientHeader + ": " + newClient(p.t, p.handler.node) + "\r\n\r\n"
}

func emptyMessages(first, count uint64) string {
	var b []byte
	for i := range count {
		b = envelope.AppendMessage(b, first+i, 0, false)
	}
	return fmt.Sprintf("%x\r\n%s\r\n", len(b), b)
}

// That is how "curl -T -" posts a stream.
func TestAStreamMayExpectContinue(t *testing.T) {
	for _, waits := range []string{promise, ""} {
		withPipes(t, func(t *testing.T, p *pipes) {
			t.Helper()
			conn := p.own().stall(p.proxiedHead("Host: curl\r\nExpect: 100-continue\r\n" + waits))
			defer conn.Close()
			require.NoError(t, conn.SetDeadline(time.Now().Add(time.Minute)))
			from := bufio.NewReader(conn)
			header := func(code int) *http.Response {
				response, err := http.ReadResponse(from, nil)
				require.NoError(t, err, waits)
				require.Equal(t, code, response.StatusCode, waits)
				return response
			}
			response := header(http.StatusContinue)
			if waits != "" {
				response = header(http.StatusOK)
			}
			_, err := io.WriteString(conn, emptyMessages(1, 1)+"0\r\n\r\n")
			require.NoError(t, err)
			if waits == "" {
				response = header(http.StatusOK)
			}
			answers, err := io.ReadAll(response.Body)
			require.NoError(t, err)
			require.Contains(t, string(answers), "delivered")
		})
	}
}

func TestAStreamMayAwaitEachAnswer(t *testing.T) {
	for _, fields := range []string{
		"Host: direct\r\n", "host: haproxy\r\n" + forwardedFor + gzipped,
		"Host: go\r\nX-Forwarded-Host: a\r\nConnection: close\r\n" + gzipped,
	} {
		withPipes(t, func(t *testing.T, p *pipes) {
			t.Helper()
			conn := p.own().stall(p.proxiedHead(fields + promise))
			defer conn.Close()
			require.NoError(t, conn.SetDeadline(time.Now().Add(time.Minute)))
			response, err := http.ReadResponse(bufio.NewReader(conn), nil)
			require.NoError(t, err, fields)
			for i := range uint64(3) {
				_, err = io.WriteString(conn, emptyMessages(i+1, 1))
				require.NoError(t, err)
				answer := make([]byte, 100)
				_, err = response.Body.Read(answer)
				require.NoError(t, err)
				require.Contains(t, string(answer), "delivered")
			}
		})
	}
}

// A9.
func TestOnlyThePromiseBringsAnEarlyAnswer(t *testing.T) {
	for _, fields := range []string{
		"Host: go\r\n" + forwardedFor + gzipped, "Host: caddy\r\nX-Forwarded-Host: a\r\n",
		"host: traefik-then-haproxy\r\nx-forwarded-host: a\r\n" + gzipped,
		"Host: plain\r\n" + gzipped, "Host: signless\r\n", "Host: closing\r\nConnection: close\r\n",
		"Host: direct\r\nPaxon-Waits: no\r\n",
	} {
		withPipes(t, func(t *testing.T, p *pipes) {
			t.Helper()
			conn := p.own().stall(p.proxiedHead(fields) + emptyMessages(1, 2))
			require.NoError(t, conn.SetReadDeadline(time.Now().Add(3*time.Second)))
			_, err := conn.Read(make([]byte, 1))
			require.ErrorIs(t, err, os.ErrDeadlineExceeded, fields)
			require.NoError(t, conn.SetReadDeadline(time.Time{}))
			_, err = io.WriteString(conn, chunk(0))
			require.NoError(t, err)
			require.NoError(t, finish(conn))
		})
	}
}

// The answers to a repeated message do not merge, so each is a run.
func TestAHeldStreamEndsWhenItsAnswersHaveNoRoom(t *testing.T) {
	for _, c := range []struct{ room, sent, answered int }{
		{heldBytes, maxUnanswered - 1, maxUnanswered - 1},
		{heldBytes, maxUnanswered + 1, maxUnanswered},
		{0, freeAnswers, freeAnswers},
	} {
		withPipes(t, func(t *testing.T, p *pipes) {
			t.Helper()
			p.handler.held = budget.New(c.room)
			body := strings.Repeat(emptyMessages(1, 1), c.sent) + chunk(0)
			answer := <-p.send(0, p.proxiedHead("Host: go\r\n")+body).answer
			require.Equal(t, c.answered, strings.Count(answer, "delivered"))
			require.Equal(t, c.sent > c.answered, strings.Contains(answer, "busy: "))
		})
	}
}

func TestHeldAnswersHaveABudgetOfTheirOwn(t *testing.T) {
	for room, fits := range map[int]bool{0: false, heldBytes: true} {
		withPipes(t, func(t *testing.T, p *pipes) {
			t.Helper()
			p.handler.streams = budget.New(0)
			p.handler.held = budget.New(room)
			parts := []string{p.proxiedHead("Host: go\r\n")}
			for i := range uint64(2 * freeAnswers) {
				parts = append(parts, emptyMessages(i+1, 1))
			}
			answer := <-p.send(50*time.Millisecond, append(parts, chunk(0))...).answer
			require.Equal(t, fits, strings.Count(answer, "delivered") == 2*freeAnswers)
			require.Equal(t, !fits, strings.Contains(answer, "busy: "))
			<-time.After(time.Second) // By the clock of the bubble.
			require.Equal(t, room, p.handler.held.Free())
		})
	}
}

func TestHeldAnswersCountByTheirRuns(t *testing.T) {
	withPipes(t, func(t *testing.T, p *pipes) {
		t.Helper()
		const count = 2 * maxUnanswered
		answer := <-p.send(0, p.proxiedHead("Host: direct\r\n")+emptyMessages(1, count)+chunk(0)).answer
		require.Equal(t, count, strings.Count(answer, "delivered"))
	})
}

// A9: a gap begins the answer while a message is half read.
func TestAHeldStreamTakesNoMessageAfterItsAnswer(t *testing.T) {
	withPipes(t, func(t *testing.T, p *pipes) {
		t.Helper()
		head := p.proxiedHead("Host: go\r\n")
		conn := p.stall(head + emptyMessages(2, 1) + "4\r\n\x92\x01\xc4\x01\r\n")
		<-time.After(20 * time.Second)
		_, err := io.WriteString(conn, chunk(1))
		require.NoError(t, err)
		<-time.After(time.Second)
		require.NotContains(t, <-p.send(0, get("/v1/deliveries?follow=false")).answer, "payload")
	})
}

func TestPayloadsPassTheProxyOfGoUnchanged(t *testing.T) {
	for _, forward := range []func(*httputil.ProxyRequest){
		(*httputil.ProxyRequest).SetXForwarded, func(*httputil.ProxyRequest) {},
	} {
		server := httptest.NewServer(New(openNode(t)))
		t.Cleanup(server.Close)
		proxy := httptest.NewServer(&httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(&url.URL{Scheme: "http", Host: server.Listener.Addr().String()})
			forward(r)
		}})
		t.Cleanup(proxy.Close)
		c, err := client.New(proxy.URL)
		require.NoError(t, err)
		name, err := c.NewClient(t.Context())
		require.NoError(t, err)
		s, err := c.ShortStream(t.Context(), name)
		require.NoError(t, err)
		t.Cleanup(s.Close)
		for i := range uint64(2000) {
			require.NoError(t, s.Send(i+1, bytes.Repeat([]byte{byte(i + 1)}, 1000)))
		}
		for err = s.CloseSend(); err == nil; {
			_, err = s.Receive()
		}
		require.Equal(t, io.EOF, err)
		delivered := 0
		for d, err := range c.Deliveries(t.Context(), tob.Position{}, false) {
			require.NoError(t, err)
			require.Equal(t, 1000, bytes.Count(d.Payload, []byte{byte(d.Sequence)}))
			delivered++
		}
		require.Equal(t, 2000, delivered)
	}
}
