package bandwidth

import (
	"math"
	"slices"
	"sync"
	"time"
)

const (
	turn       = 250 * time.Microsecond // Of one connection on the thinnest link.
	leastPiece = 1500                   // A packet of Ethernet.
	// A piece that is due so soon passes at once, because a timer of Go may be a millisecond late.
	early = 50 * time.Microsecond
)

// Piece is the most bytes that a connection passes in one turn on a link of this rate.
func (r Rate) Piece() int { return max(leastPiece, int(r.Bytes()*turn.Seconds())) }

// Network has the links of processes, which it knows by any numbers. A process has no limit until Limit gives
// it one. The methods are safe for concurrent use.
type Network struct {
	queueBytes int
	group      sync.WaitGroup

	mu      sync.Mutex
	hosts   map[int]*host
	streams []*Stream // Those whose goroutine runs.
	piece   int       // The most bytes of a turn. It is the same on all links, so that turns are fair.
	timer   *time.Timer
}

type host struct{ up, down link }

type link struct {
	rate    Rate
	free    time.Time // When the last piece that has its turn will have passed.
	carried int64
}

// New returns a Network in which each direction of a connection has a queue of so many bytes.
func New(queueBytes int) *Network { return &Network{queueBytes: queueBytes, hosts: map[int]*host{}} }

// Limit sets the rates of the uplink and the downlink of a process, also for the bytes that wait.
func (n *Network) Limit(process int, up, down Rate) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.advance()
	h := n.host(process)
	h.up.rate, h.down.rate = up, down
	n.piece = math.MaxInt32
	for _, h := range n.hosts {
		for _, rate := range []Rate{h.up.rate, h.down.rate} {
			if rate > 0 {
				n.piece = min(n.piece, rate.Piece())
			}
		}
	}
}

// Carried returns the bytes that have passed the uplink and the downlink of a process.
func (n *Network) Carried(process int) (up, down int64) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.advance()
	h := n.host(process)
	return h.up.carried, h.down.carried
}

// Close drops the bytes that wait, closes all targets, and returns once all goroutines have ended.
func (n *Network) Close() {
	n.mu.Lock()
	streams := slices.Clone(n.streams)
	n.mu.Unlock()
	for _, s := range streams {
		s.Abort()
	}
	n.group.Wait()
}

func (n *Network) host(process int) *host {
	if n.hosts[process] == nil {
		n.hosts[process] = &host{}
	}
	return n.hosts[process]
}

// advance lets the pieces pass that are due, in the order of their times, and sets the timer for the next.
// Each piece follows at the time at which the last one was due, however late the call is.
func (n *Network) advance() {
	now := time.Now()
	for {
		var next *Stream
		for _, s := range n.streams {
			if s.piece > 0 && (next == nil || s.due.Before(next.due)) {
				next = s
			}
		}
		switch {
		case next == nil:
			return
		case next.due.Sub(now) <= early:
			next.pass()
		case n.timer == nil:
			n.timer = time.AfterFunc(next.due.Sub(now), func() {
				n.mu.Lock()
				defer n.mu.Unlock()
				n.advance()
			})
			return
		default:
			n.timer.Reset(next.due.Sub(now))
			return
		}
	}
}

// book gives bytes that are ready at a time the next turn, and returns its end.
func (l *link) book(bytes int, ready time.Time) time.Time {
	l.free = later(l.free, ready).Add(l.rate.Time(bytes))
	return l.free
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}
