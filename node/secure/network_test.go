package secure_test

import (
	"bytes"
	"context"
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/sirupsen/logrus"
	"github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"

	"paxon/node/link"
	"paxon/node/secure"
	"paxon/node/secure/securetest"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/wire"
)

// guard bounds the waits of tests. It is reached only if something is broken.
const guard = 30 * time.Second

func eventually(tb testing.TB, condition func() bool) {
	tb.Helper()
	require.Eventually(tb, condition, guard, time.Millisecond)
}

// host is a process of cluster "red" with links.
type host struct {
	*link.Links
	id       process.ID
	received chan retransmit.Packet
	lines    *test.Hook
}

// start starts a process without peers.
func start(tb testing.TB, self process.ID, network link.Network, change func(c *link.Config)) *host {
	tb.Helper()
	codec, err := wire.New(wire.Vmihailenco, register.Write{})
	require.NoError(tb, err)
	log, lines := test.NewNullLogger()
	h := &host{id: self, received: make(chan retransmit.Packet, 1<<12), lines: lines}
	config := link.Config{
		Self: self, Incarnation: 1, Cluster: "red", Codec: codec, Log: log,
		Listen: "127.0.0.1:0", Network: network, GreetTimeout: guard, WriteTimeout: guard,
		BackoffStart: 10 * time.Millisecond, BackoffMax: 50 * time.Millisecond,
		Connected: func(process.ID) {},
		Receive: func(_ process.ID, batch []retransmit.Packet) {
			for _, p := range batch {
				h.received <- p
			}
		},
		Stream: func(_ process.ID, conn net.Conn) { _, _ = io.Copy(conn, conn) },
	}
	if change != nil {
		change(&config)
	}
	h.Links, err = link.Listen(config)
	require.NoError(tb, err)
	tb.Cleanup(h.Close)
	return h
}

// over returns TCP with TLS for a process of cluster "red".
func over(files secure.Files, self process.ID) link.Network {
	log, _ := test.NewNullLogger()
	return secure.Network(link.TCP{}, files, "red", self, log)
}

// connect makes two processes peers, and waits until they are connected.
func connect(tb testing.TB, a, b *host) {
	tb.Helper()
	a.Add(b.id, b.Addr().String())
	b.Add(a.id, a.Addr().String())
	eventually(tb, func() bool { return a.Stats().Peers[b.id].Connected && b.Stats().Peers[a.id].Connected })
}

// logged says whether the log has a reason or an error with the text.
func (h *host) logged(text string) bool {
	return slices.ContainsFunc(h.lines.AllEntries(), func(e *logrus.Entry) bool {
		reason, _ := e.Data["reason"].(string)
		err, failed := e.Data["error"].(error)
		return strings.Contains(reason, text) || failed && strings.Contains(err.Error(), text)
	})
}

func (h *host) next(tb testing.TB) retransmit.Packet {
	tb.Helper()
	select {
	case p := <-h.received:
		return p
	case <-time.After(guard):
		require.FailNow(tb, "no packet came")
		return retransmit.Packet{}
	}
}

const secret = "not for the wire."

func packet(seq uint64, size int) retransmit.Packet {
	value := bytes.Repeat([]byte(secret), size/len(secret)+1)[:size]
	return retransmit.Packet{Seq: seq, Body: register.Write{Value: value}}
}

// tap is TCP that keeps what is read from the connections that it dials. These hide their sockets.
type tap struct {
	link.TCP
	mu   sync.Mutex
	seen []byte
}

type tapped struct {
	net.Conn
	tap *tap
}

func (n *tap) Dial(ctx context.Context, address string) (net.Conn, error) {
	conn, err := n.TCP.Dial(ctx, address)
	return tapped{conn, n}, err
}

func (c tapped) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	c.tap.mu.Lock()
	defer c.tap.mu.Unlock()
	c.tap.seen = append(c.tap.seen, p[:n]...)
	return n, err
}

// The sizes lie around those of a record, of what the event loop encrypts, and of what one write takes.
func TestPacketsAndStreamsAreEncrypted(t *testing.T) {
	ca, wiretap := securetest.New(t), &tap{}
	p1 := start(t, 1, secure.Network(wiretap, ca.Process("red", 1), "red", 1, nil), nil)
	p2 := start(t, 65535, over(ca.Process("red", 65535), 65535), nil)
	connect(t, p1, p2)
	sizes := []int{1, 100, 2 << 10, 16<<10 - 20, 16 << 10, 40 << 10, 1, 64 << 10, 300 << 10, 2 << 20, 7}
	for _, pair := range [][2]*host{{p1, p2}, {p2, p1}} {
		from, to := pair[0], pair[1]
		for _, together := range []int{1, 3, len(sizes)} {
			for some := range slices.Chunk(sizes, together) {
				for _, size := range some {
					from.Send(to.id, packet(uint64(size), size))
				}
				from.Flush()
				for _, size := range some {
					require.Equal(t, packet(uint64(size), size), to.next(t))
				}
			}
		}
	}
	stream, err := p1.Dial(t.Context(), p2.id)
	require.NoError(t, err)
	_, err = io.WriteString(stream, secret)
	require.NoError(t, err)
	echo := make([]byte, len(secret))
	_, err = io.ReadFull(stream, echo)
	require.NoError(t, err)
	require.Equal(t, secret, string(echo))
	p1.Close()
	require.Greater(t, len(wiretap.seen), 6<<20)
	require.False(t, bytes.Contains(wiretap.seen, []byte(secret)))
}

// The peer reads nothing. Send and Flush return until the queue is full, and no record is torn meanwhile.
func TestTheEventLoopNeverBlocks(t *testing.T) {
	ca := securetest.New(t)
	gate, last := make(chan struct{}), atomic.Uint64{}
	p1 := start(t, 1, over(ca.Process("red", 1), 1), func(c *link.Config) {
		c.Limits, c.WriteTimeout = link.Limits{MaxFrame: 1 << 20, OutBytes: 1 << 20}, time.Hour
	})
	p2 := start(t, 2, over(ca.Process("red", 2), 2), func(c *link.Config) {
		c.Receive = func(_ process.ID, batch []retransmit.Packet) {
			<-gate
			for _, p := range batch {
				last.CompareAndSwap(p.Seq-1, p.Seq)
			}
		}
	})
	connect(t, p1, p2)
	var sent uint64
	for p1.Stats().Peers[2].Dropped == 0 {
		sent++
		p1.Send(2, packet(sent, 30_000))
		p1.Flush()
	}
	close(gate)
	eventually(t, func() bool { return last.Load() == sent-1 })
	require.EqualValues(t, 1, p1.Stats().Peers[2].Connects)
}

// deaf is a network on which no dial succeeds, so that only the other side's attempts count.
type deaf struct{ link.Network }

func (deaf) Dial(ctx context.Context, _ string) (net.Conn, error) {
	<-ctx.Done()
	return nil, ctx.Err()
}

// refuses has only one of two processes dial. Each must have its reason in its log and its Stats.
func refuses(
	t *testing.T, networks map[process.ID]link.Network, dialer process.ID, reasons map[process.ID]string,
) {
	t.Helper()
	acceptor := start(t, 3-dialer, deaf{networks[3-dialer]}, nil)
	acceptor.Add(dialer, "127.0.0.1:1")
	d := start(t, dialer, networks[dialer], nil)
	d.Add(acceptor.id, acceptor.Addr().String())
	eventually(t, func() bool {
		return d.Stats().Peers[acceptor.id].Problem != "" && acceptor.Stats().Refusal != ""
	})
	require.Contains(t, d.Stats().Peers[acceptor.id].Problem, reasons[dialer])
	require.Contains(t, acceptor.Stats().Refusal, reasons[acceptor.id])
	_, err := d.Dial(t.Context(), acceptor.id)
	require.ErrorContains(t, err, reasons[dialer])
	for _, h := range []*host{d, acceptor} {
		eventually(t, func() bool { return h.logged(reasons[h.id]) })
		require.Zero(t, h.Stats().Peers[3-h.id].Connects)
		h.Close()
	}
}

// Process 1 is right in each case.
func TestSC3BothSidesKnowTheReason(t *testing.T) {
	ca, foreign := securetest.New(t), securetest.New(t)
	trusting := foreign.Process("red", 2) // It accepts p1, but p1 does not accept it.
	write(t, trusting.CA, append(read(t, trusting.CA), read(t, ca.Client().CA)...))
	ca.Until = time.Now().Add(-time.Minute)
	expired := ca.Process("red", 2)
	ca.Until = time.Now().Add(time.Hour)
	for name, c := range map[string]struct {
		p2           link.Network
		says1, says2 string
	}{
		"plain": {link.TCP{}, "p1 uses TLS, p2 does not", "uses TLS, p2 does not"},
		"another CA": {
			over(trusting, 2),
			`names paxon://p2/red, issued by "CN=test CA": x509: certificate signed by unknown`,
			`rejects the certificate of p2 (tls: bad certificate): check that it is a process of Paxon`,
		},
		"another number": {
			over(ca.Process("red", 3), 3), "names paxon://p3/red, expected paxon://p2/red",
			"names paxon://p3/red, expected paxon://p2/red",
		},
		"another cluster": {
			secure.Network(link.TCP{}, ca.Process("blue", 2), "blue", 2, nil), "/blue", "/blue",
		},
		"expired":  {secure.Unchecked(t, expired, "red", 2), "it expired at", "it expired at"},
		"a client": {secure.Unchecked(t, ca.Client(), "red", 2), "names no process", "rejects"},
	} {
		t.Run(name, func(t *testing.T) {
			for _, dialer := range []process.ID{1, 2} {
				refuses(t, map[process.ID]link.Network{1: over(ca.Process("red", 1), 1), 2: c.p2},
					dialer, map[process.ID]string{1: c.says1, 2: c.says2})
			}
		})
	}
}

// The CA is replaced in the three steps of docs/security.md. After each change a new connection is made.
func TestSC1TheCAIsRotatedUnderRunningProcesses(t *testing.T) {
	old, next := securetest.New(t), securetest.New(t)
	files := []secure.Files{old.Process("red", 1), old.Process("red", 2)}
	renewed := []secure.Files{next.Process("red", 1), next.Process("red", 2)}
	p1, p2 := start(t, 1, over(files[0], 1), nil), start(t, 2, over(files[1], 2), nil)
	connect(t, p1, p2)
	for _, step := range []func(f, renewed secure.Files){
		func(f, renewed secure.Files) { write(t, f.CA, append(read(t, f.CA), read(t, renewed.CA)...)) },
		func(f, renewed secure.Files) {
			write(t, f.Cert, read(t, renewed.Cert))
			write(t, f.Key, read(t, renewed.Key))
		},
		func(f, renewed secure.Files) { write(t, f.CA, read(t, renewed.CA)) },
	} {
		for i := range files {
			step(files[i], renewed[i])
			stream, err := []*host{p1, p2}[i].Dial(t.Context(), process.ID(2-i))
			require.NoError(t, err)
			require.NoError(t, stream.Close())
		}
	}
	require.EqualValues(t, 1, p1.Stats().Peers[2].Connects)
	stale := start(t, 3, over(old.Process("red", 3), 3), nil)
	stale.Add(1, p1.Addr().String())
	_, err := stale.Dial(t.Context(), 1)
	require.ErrorContains(t, err, "unknown authority")
}

func TestAConnectionCarriesNothingWithoutAHandshake(t *testing.T) {
	network := over(securetest.New(t).Process("red", 1), 1)
	listener, err := network.Listen("127.0.0.1:0")
	require.NoError(t, err)
	conn, err := network.Dial(t.Context(), listener.Addr().String())
	require.NoError(t, err)
	_, err = io.WriteString(conn, secret)
	require.ErrorContains(t, err, "without a handshake")
	_, err = conn.Read(make([]byte, 1))
	require.ErrorContains(t, err, "without a handshake")
	require.NoError(t, conn.Close())
	require.NoError(t, listener.Close())
}
