package link

import (
	"io"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/sirupsen/logrus"
	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/proxy"
	"paxon/process"
	"paxon/retransmit"
)

// guard bounds the waits of tests. It is reached only if something is broken.
const guard = 20 * time.Second

// await returns the next element of c that is wanted.
func await[T any](t testing.TB, c <-chan T, wanted func(T) bool) T {
	t.Helper()
	timer := time.NewTimer(guard)
	defer timer.Stop()
	for {
		select {
		case v := <-c:
			if wanted(v) {
				return v
			}
		case <-timer.C:
			require.FailNow(t, "waited in vain")
		}
	}
}

// eventually polls a condition that no channel announces.
func eventually(t testing.TB, condition func() bool) {
	t.Helper()
	require.Eventually(t, condition, guard, time.Millisecond)
}

func anything[T any](T) bool { return true }

// received is a packet and where it came from.
type received struct {
	from   process.ID
	packet retransmit.Packet
}

// host is a process with links. Its channels receive what the links report.
type host struct {
	*Links
	received  chan received
	connected chan process.ID
	log       chan string
}

// Levels and Fire make a host a hook of logrus.
func (h *host) Levels() []logrus.Level { return logrus.AllLevels }

func (h *host) Fire(e *logrus.Entry) error {
	line, err := e.String()
	h.log <- line
	return err
}

// behind is TCP behind a relay, which points at the listener before the links dial. A passive peer answers a
// greeting with a single attempt.
type behind struct {
	TCP
	r    *relays
	self process.ID
}

func (b behind) Listen(address string) (net.Listener, error) {
	l, err := b.TCP.Listen(address)
	if err == nil {
		b.r.point(b.self, l.Addr().String())
	}
	return l, err
}

// start starts process self, which can be reached at the relay of that number.
func start(t testing.TB, r *relays, self process.ID, change func(c *Config)) *host {
	t.Helper()
	h := &host{
		received:  make(chan received, 1<<16),
		connected: make(chan process.ID, 1<<10),
		log:       make(chan string, 1<<16),
	}
	log := logrus.New()
	log.SetOutput(io.Discard)
	log.SetLevel(logrus.DebugLevel)
	log.AddHook(h)
	config := Config{
		Self: self, Incarnation: 1, Cluster: "red", Variant: "paxos", Codec: newCodec(t),
		Listen: "127.0.0.1:0", Peers: r.addresses(),
		BackoffStart: time.Millisecond, BackoffMax: 5 * time.Millisecond,
		Log: log, Network: behind{r: r, self: self},
		Receive: func(from process.ID, batch []retransmit.Packet) {
			for _, p := range batch {
				h.received <- received{from, p}
			}
		},
		Connected: func(p process.ID) { h.connected <- p },
	}
	if change != nil {
		change(&config)
	}
	links, err := Listen(config)
	require.NoError(t, err)
	h.Links = links
	t.Cleanup(links.Close)
	r.point(self, links.Addr().String())
	return h
}

func (h *host) awaitConnected(t testing.TB, to process.ID) {
	t.Helper()
	await(t, h.connected, func(p process.ID) bool { return p == to })
}

// awaitLog waits for a line of the log with all the words.
func (h *host) awaitLog(t testing.TB, words ...string) {
	t.Helper()
	await(t, h.log, func(line string) bool {
		for _, word := range words {
			if !strings.Contains(line, word) {
				return false
			}
		}
		return true
	})
}

// relays are fixed addresses, one for each process. They forward connections to the port where the process
// listens now.
type relays struct{ of map[process.ID]*proxy.Relay }

func newRelays(t testing.TB, n int) *relays {
	t.Helper()
	r := &relays{of: map[process.ID]*proxy.Relay{}}
	for i := range n {
		relay, err := proxy.NewRelay()
		require.NoError(t, err)
		t.Cleanup(relay.Close)
		r.of[process.ID(i+1)] = relay
	}
	return r
}

func (r *relays) addresses() map[process.ID]string {
	all := make(map[process.ID]string)
	for id, relay := range r.of {
		all[id] = relay.Address()
	}
	return all
}

// point makes the relay of a process forward to target. A stranger has no relay.
func (r *relays) point(id process.ID, target string) {
	if relay := r.of[id]; relay != nil {
		relay.Point(target, nil)
	}
}

// cut breaks all connections.
func (r *relays) cut() {
	for _, relay := range r.of {
		relay.Cut()
	}
}
