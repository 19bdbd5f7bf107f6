package api

import (
	"bufio"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/budget"
)

// Each test has the nearest healthy client beside the one that a limit or a deadline is for. All times go by
// the clock of the bubble.

// own returns the pipes of a Server with the same handler, which serves six connections.
func (p *pipes) own() *pipes {
	own := &pipes{t: p.t, handler: p.handler, dialed: make(chan net.Conn)}
	s := newServer(p.handler, own, 8)
	go s.run()
	p.t.Cleanup(func() { require.NoError(p.t, s.http.Close()) })
	return own
}

// finish reads the answer of a stalled request.
func finish(conn net.Conn) error {
	defer conn.Close()
	response, err := http.ReadResponse(bufio.NewReader(conn), nil)
	if err == nil {
		_, err = io.Copy(io.Discard, response.Body)
	}
	return err
}

func TestASlowClientStaysUntilItsConnectionIsNeeded(t *testing.T) {
	for _, own := range []bool{false, true} {
		withPipes(t, func(t *testing.T, p *pipes) {
			t.Helper()
			if p.handler.most = 6; own {
				p = p.own()
			}
			const all = "/v1/deliveries?follow=false"
			require.Contains(t, <-p.send(time.Minute, broadcastHead(9000)+xs(8999), "x").answer, "instance")
			healthy := p.stall(get(all))
			<-time.After(2 * time.Minute)
			require.NoError(t, finish(healthy))

			var slow []net.Conn
			for range 6 {
				<-time.After(time.Second)
				slow = append(slow, p.stall(get(all)))
			}
			require.Contains(t, <-p.send(0, broadcastHead(0)).answer, "too many connections")
			<-time.After(budget.PlaceLag)
			require.Contains(t, <-p.send(0, broadcastHead(0)).answer, "instance")
			<-time.After(2 * farewellTime)
			for i, conn := range slow {
				require.Equal(t, i == 0, finish(conn) != nil, "only the slowest is closed")
			}
			require.Regexp(t, `\npaxon_api_slow_clients_total\S* 1\n`, <-p.send(0, get("/metrics")).answer)
		})
	}
}

func TestStalledBodiesOnAllConnectionsGiveWay(t *testing.T) {
	withPipes(t, func(t *testing.T, p *pipes) {
		t.Helper()
		p = p.own()
		for range 8 {
			p.stall(strings.Replace(broadcastHead(9), "broadcast", "members", 1))
		}
		require.Contains(t, <-p.send(0, broadcastHead(0)).answer, "instance")
	})
}

func TestASteadyPayloadKeepsItsRoom(t *testing.T) {
	withPipes(t, func(t *testing.T, p *pipes) {
		t.Helper()
		parts := slices.Repeat([]string{xs(budget.Piece)}, longPayload/budget.Piece)
		parts[0] = broadcastHead(longPayload) + parts[0]
		steady, slow := p.send(paceTime*9/10, parts...), p.send(paceTime*11/10, parts...)
		require.Contains(t, <-p.send(0, chunkedHead+chunk(longPayload)+chunk(0)).answer, "instance")
		require.Contains(t, <-steady.answer, "instance")
		require.Contains(t, <-slow.answer, "while others wait")
	})
}

// A message waits 6 s for room, and then for its predecessor.
func TestAllWaitsOfABroadcastShareOneDeadline(t *testing.T) {
	for after, want := range map[time.Duration]string{
		9 * time.Second: "instance", 11 * time.Second: "timeout",
	} {
		withPipes(t, func(t *testing.T, p *pipes) {
			t.Helper()
			all := p.handler.bodies.Share(0)
			require.True(t, all.TryGrow(p.free()))
			time.AfterFunc(6*time.Second, all.Release)
			fields := clientHeader + ": " + newClient(t, p.handler.node) + "\r\n" + sequenceHeader + ": "
			send := func(sequence string) sender {
				head := strings.Replace(broadcastHead(9000), "Host", fields+sequence+"\r\nHost", 1)
				return p.send(0, head+xs(9000))
			}
			second := send("2")
			<-time.After(after)
			require.Contains(t, <-send("1").answer, "instance")
			require.Contains(t, <-second.answer, want)
		})
	}
}

func TestABackupMayPauseForMinutes(t *testing.T) {
	withPipes(t, func(t *testing.T, p *pipes) {
		t.Helper()
		require.Contains(t, <-p.send(0, broadcastHead(9000)+xs(9000)).answer, "instance")
		healthy, stalled := p.stall(get("/v1/backup")), p.stall(get("/v1/backup"))
		<-time.After(backupLag - time.Second)
		require.NoError(t, finish(healthy))
		<-time.After(time.Minute + 3*time.Second)
		require.Equal(t, mostBackups, p.handler.backups.Free())
		require.Error(t, finish(stalled))
	})
}

func TestAHeaderHasALimitAndADeadline(t *testing.T) {
	withPipes(t, func(t *testing.T, p *pipes) {
		t.Helper()
		p = p.own()
		const head, end = "GET /v1/log HTTP/1.1\r\nHost: p\r\nA: ", "\r\n\r\n"
		require.Contains(t, <-p.send(headerTime-1, head+xs(headerBytes-len(head+end)), end).answer, "level")
		require.NotContains(t, <-p.send(headerTime+1, head, end).answer, "level")
		require.Contains(t, <-p.send(0, head+xs(2*headerBytes)+end).answer, "431")
	})
}

func TestAReaderThatIsClosedGetsNoFalseEnd(t *testing.T) {
	withPipes(t, func(t *testing.T, p *pipes) {
		t.Helper()
		require.Contains(t, <-p.send(0, broadcastHead(longPayload)+xs(longPayload)).answer, "instance")
		for _, request := range []string{
			get("/v1/deliveries?follow=false"), get("/v1/deliveries"),
		} {
			conn := p.stall(request)
			<-time.After(budget.PlaceLag)
			require.True(t, p.handler.crowd.MakeRoom())
			<-time.After(farewellTime / 2)
			require.Error(t, finish(conn), request)
		}
	})
}

func TestOnlyAConnectionWithoutARequestIsIdle(t *testing.T) {
	withPipes(t, func(t *testing.T, p *pipes) {
		t.Helper()
		conn := p.own().stall(get("/v1/log"))
		for _, late := range []time.Duration{-1, 1} {
			<-time.After(idleTime + 1)
			response, err := http.ReadResponse(bufio.NewReader(conn), nil)
			require.NoError(t, err)
			require.NoError(t, response.Body.Close())
			<-time.After(idleTime + late)
			_, err = io.WriteString(conn, get("/v1/log"))
			require.Equal(t, late > 0, err != nil)
		}
	})
}
