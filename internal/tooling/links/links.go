package links

import (
	"sync"
	"sync/atomic"
	"time"

	"paxon/internal/tooling/bandwidth"
	"paxon/internal/tooling/proxy"
)

const (
	// queueBytes is how many bytes of a connection wait for its bandwidth, besides those in the sockets.
	queueBytes = 1 << 20
	// mostInFlight bounds the bytes of one direction of a connection. It is enough for 100 MB/s over 600 ms.
	mostInFlight = 64 << 20
	// shallowBytes stands for both in shallow links.
	shallowBytes = 64 << 10
	// dialTime is the time in which shallow links must connect to a process.
	dialTime = 2 * time.Second
)

// Links stand between processes that reach each other over TCP, one for each ordered pair. Each delays
// bytes in both directions of its connections, and keeps the time between them. A link that is held lets
// no bytes through until it is released. To TCP it looks like a network that loses all packets meanwhile.
// The methods are safe for concurrent use.
type Links struct {
	proxy    *proxy.Proxy
	network  *bandwidth.Network
	inFlight int // The most bytes of one direction of a connection.
	shallow  bool
	limited  atomic.Bool

	mu       sync.Mutex
	lanes    map[[2]int]*lane // By sender and receiver.
	shared   map[int]bool     // The targets of AddShared.
	isolated map[int]bool
	changed  chan struct{} // Closed at the next change of a fault.
}

// New returns Links without any link.
func New() *Links { return newLinks(queueBytes, mostInFlight) }

// NewShallow is New for tests of faults. Its links buffer only 64 KiB, so a sender soon notices a link that
// is held, or a receiver that hangs. A connection ends with a reset, which drops the bytes in its sockets.
func NewShallow() *Links {
	l := newLinks(shallowBytes, shallowBytes)
	l.shallow = true
	return l
}

func newLinks(queued, inFlight int) *Links {
	return &Links{
		proxy: proxy.New(), network: bandwidth.New(queued), inFlight: inFlight, lanes: map[[2]int]*lane{},
		shared: map[int]bool{}, isolated: map[int]bool{}, changed: make(chan struct{}),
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
// process is known there is no delay. Without that function, it is never known. The faults of Cut and Delay
// between the target and any lower process hit all lower processes together.
func (l *Links) AddShared(
	to int, listens string, delay func(from int) time.Duration, identify func(b []byte) (int, bool),
) (string, error) {
	l.change(func() { l.shared[to] = true })
	return l.listen(link{to: to, target: listens, from: unidentified, delay: delay, identify: identify})
}

func (l *Links) listen(k link) (string, error) {
	k.links = l
	route := proxy.Route{Target: k.reach, Carry: k.carry}
	if l.shallow {
		route.DialTime, route.Reset = dialTime, true
	}
	return l.proxy.Listen(route)
}

// Abandon ends all connections, and all later ones at once. The ports stay taken until Close, so a process
// that dials an outdated address reaches no other program.
func (l *Links) Abandon() { l.proxy.Abandon() }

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
