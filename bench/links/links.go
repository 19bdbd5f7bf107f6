package links

import (
	"sync"
	"sync/atomic"
	"time"

	"paxon/internal/tooling/bandwidth"
	"paxon/internal/tooling/proxy"
)

// queueBytes is how many bytes of a connection wait for its bandwidth, besides those in the sockets.
const queueBytes = 1 << 20

// Links stand between processes that reach each other over TCP, one for each ordered pair. Each delays
// bytes in both directions of its connections, and keeps the time between them. A link that is held lets
// no bytes through until it is released. To TCP it looks like a network that loses all packets meanwhile.
// The methods are safe for concurrent use.
type Links struct {
	proxy   *proxy.Proxy
	network *bandwidth.Network
	limited atomic.Bool

	mu      sync.Mutex
	held    map[int]bool  // Processes whose links are held.
	changed chan struct{} // Closed at the next change of held.
}

// New returns Links without any link.
func New() *Links {
	return &Links{
		proxy: proxy.New(), network: bandwidth.New(queueBytes),
		held: map[int]bool{}, changed: make(chan struct{}),
	}
}

// Limit gives a process an uplink and a downlink of so many bits a second each, which its connections share.
// Connections that were made before the first call stay without a limit. A link of AddShared has only the
// limits of its target.
func (l *Links) Limit(process int, bitsPerSecond int64) {
	l.limited.Store(true)
	l.network.Limit(process, bandwidth.Rate(bitsPerSecond), bandwidth.Rate(bitsPerSecond))
}

// Carried returns the bytes that a process has sent and received on connections with a limit.
func (l *Links) Carried(process int) (up, down int64) { return l.network.Carried(process) }

// Add makes the link from one process to another one, which listens at an address. It returns the address
// to connect to. It must not be called after Close.
func (l *Links) Add(from, to int, listens string, delay time.Duration) (string, error) {
	return l.listen(link{
		to: to, target: listens, from: from, delay: func(int) time.Duration { return delay },
	})
}

// AddShared makes one link from all other processes to a process. The function identify gets the bytes of
// a connection, and returns the process that has sent them, or false if it needs more bytes. Until the
// process is known there is no delay.
func (l *Links) AddShared(
	to int, listens string, delay func(from int) time.Duration, identify func(b []byte) (int, bool),
) (string, error) {
	return l.listen(link{to: to, target: listens, from: unidentified, delay: delay, identify: identify})
}

func (l *Links) listen(k link) (string, error) {
	k.links = l
	return l.proxy.Listen(proxy.Route{Target: k.reach, Carry: k.carry})
}

// Isolate holds all links of a process, or releases them.
func (l *Links) Isolate(process int, isolated bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.held[process] = isolated
	close(l.changed)
	l.changed = make(chan struct{})
}

// Close ends all connections, and returns when all goroutines of the links have ended.
func (l *Links) Close() {
	l.proxy.Close()
	l.network.Close()
}

// link is that of one pair, or of all others to one.
type link struct {
	links    *Links
	from, to int
	target   string
	delay    func(from int) time.Duration
	identify func(b []byte) (from int, ok bool) // nil if from is known.
}
