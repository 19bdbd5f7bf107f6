package budget

import (
	"io"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// Piece is how many bytes end the lag of a client.
	Piece = 64 << 10
	// MemoryLag is the lag at which a client loses memory that another one waits for.
	MemoryLag = time.Second
	// SpareLag is the lag at which a client loses memory that would make another one faster.
	SpareLag = time.Minute
	// PlaceLag is the lag at which a client loses its connection to a new one, if the server is full.
	PlaceLag = 10 * time.Second
)

// Pace measures the lag of one client. Its methods are safe for concurrent use.
type Pace struct {
	// Interrupt makes the current reads and writes of the client fail. It runs at most once, between a Begin
	// and its End. It must not block.
	Interrupt func()

	closed atomic.Bool
	mu     sync.Mutex
	waits  int       // The calls of Begin without an End.
	since  time.Time // The lag is counted up to here.
	lag    time.Duration
	moved  int
}

// Begin says that the server waits for the client.
func (p *Pace) Begin() { p.change(1, 0) }

// Moved counts bytes during a wait.
func (p *Pace) Moved(bytes int) { p.change(0, bytes) }

// End ends a wait in which so many bytes have moved.
func (p *Pace) End(bytes int) { p.change(-1, bytes) }

// Reset ends the lag of a client that owes the server nothing.
func (p *Pace) Reset() { p.Moved(Piece) }

func (p *Pace) change(waits, bytes int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.waits > 0 {
		p.lag = p.current()
	}
	if p.waits += waits; p.waits > 0 {
		p.since = time.Now()
	}
	if p.moved += bytes; p.moved >= Piece {
		p.moved, p.lag = 0, 0
	}
}

func (p *Pace) current() time.Duration {
	if p.waits == 0 || p.Closed() {
		return 0
	}
	return p.lag + time.Since(p.since)
}

// Lag returns the lag, or 0 while the server does not wait for the client.
func (p *Pace) Lag() time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.current()
}

// CloseAt interrupts the client if it has at least a lag, and reports whether it has.
func (p *Pace) CloseAt(lag time.Duration) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.current() < lag {
		return false
	}
	p.closed.Store(true)
	p.Interrupt()
	return true
}

// Closed reports whether the client was interrupted.
func (p *Pace) Closed() bool { return p.closed.Load() }

// Write writes to the client in pieces, so that its progress shows.
func (p *Pace) Write(to io.Writer, b []byte) (written int, err error) {
	for written < len(b) && err == nil {
		n := len(b) - written
		if n >= 2*Piece { // A short rest is not worth a write of its own.
			n = Piece
		}
		p.Begin()
		n, err = to.Write(b[written : written+n])
		p.End(n)
		written += n
	}
	return written, err
}

// Crowd is the clients that have a connection. Its methods are safe for concurrent use.
type Crowd struct{ paces sync.Map }

// Join adds a client.
func (c *Crowd) Join(p *Pace) { c.paces.Store(p, nil) }

// Leave removes a client.
func (c *Crowd) Leave(p *Pace) { c.paces.Delete(p) }

// MakeRoom closes the client with the greatest lag if that reaches PlaceLag, and reports whether it has.
func (c *Crowd) MakeRoom() bool {
	slowest, most := &Pace{}, time.Duration(0)
	for key := range c.paces.Range {
		p := key.(*Pace)
		if lag := p.Lag(); lag > most {
			slowest, most = p, lag
		}
	}
	return slowest.CloseAt(PlaceLag)
}
