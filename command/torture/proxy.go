package torture

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"paxon/internal/tooling/bandwidth"
	"paxon/internal/tooling/proxy"
	"paxon/process"
)

// Network breaks the links between the processes of a round. Several goroutines may call its methods at
// once. Each method returns a function that undoes it. A link that was broken several times works once all
// of that is undone.
type Network interface {
	// Cut breaks a link. Messages are lost, or if hold is true they arrive once the link is mended.
	Cut(from, to process.ID, hold bool) (mend func() error, err error)
	// Delay makes all messages on a link arrive later by d.
	Delay(from, to process.ID, d time.Duration) (mend func() error, err error)
}

// dialTime is the maximum time in which a proxy connects to a process.
const dialTime = 2 * time.Second

// Proxies are TCP proxies between processes. A connection carries messages in both directions, and each
// direction is a link of its own: its bytes can be dropped, held or delayed. A connection that has lost
// bytes ends when the link is mended, because the rest of the stream would make no sense.
type Proxies struct {
	proxy *proxy.Proxy
	rate  bandwidth.Rate // See Limit.
	lines *bandwidth.Network

	mu     sync.Mutex
	links  map[arrow]*link
	shared []process.ID // See Share.
}

// NewProxies returns Proxies without any link.
func NewProxies() *Proxies {
	return &Proxies{proxy: proxy.New(), lines: bandwidth.New(64 << 10), links: map[arrow]*link{}}
}

// Limit gives each process an uplink and a downlink of so many bits a second. Call it before Add. A round on
// such proxies has long messages, and judges TT9 and TT10.
func (n *Proxies) Limit(bits int64) { n.rate = bandwidth.Rate(bits) }

// Add starts the proxy for connections that a process dials to another one, which listens at an address. It
// returns the address to dial instead. Do not call it after Close.
func (n *Proxies) Add(from, to process.ID, listens string) (string, error) {
	there, back := n.link(from, to), n.link(to, from)
	n.lines.Limit(int(to), n.rate, n.rate)
	n.lines.Limit(int(cmp.Or(from, to)), n.rate, n.rate) // Share does not know who dials.
	return n.proxy.Listen(proxy.Route{
		Target: func(context.Context) string { return listens }, DialTime: dialTime, Reset: true,
		Carry: func(ctx context.Context, end func(), dialer, target net.Conn) {
			var group sync.WaitGroup
			group.Go(func() { copyBytes(ctx, end, there, n.through(from, to, outlet{target, end}), dialer) })
			group.Go(func() { copyBytes(ctx, end, back, n.through(to, from, outlet{dialer, end}), target) })
			group.Wait()
			<-ctx.Done() // An outlet may still be writing.
		},
	})
}

// outlet is where the bytes of one direction go. Its Close ends both connections.
type outlet struct {
	io.Writer
	end func()
}

func (o outlet) Close() error { o.end(); return nil }

// through leads to an outlet. On thin links, the bytes that wait arrive before it is closed.
func (n *Proxies) through(from, to process.ID, o outlet) io.WriteCloser {
	if n.rate == 0 {
		return o
	}
	return n.lines.Writer(int(from), int(to), o)
}

// Share starts one proxy at which all processes with lower ids dial a process, because an edit gives all the
// same address. Their links to it then break together.
func (n *Proxies) Share(to process.ID, listens string) (string, error) {
	n.mu.Lock()
	n.shared = append(n.shared, to)
	n.mu.Unlock()
	return n.Add(0, to, listens)
}

// Abandon breaks all connections, and all later ones at once. The ports stay taken until Close, so a process
// that dials an outdated address reaches no other program.
func (n *Proxies) Abandon() { n.proxy.Abandon() }

// Close breaks all connections and returns once all proxies have ended.
func (n *Proxies) Close() {
	n.proxy.Close()
	n.lines.Close()
}

// Cut implements Network.
func (n *Proxies) Cut(from, to process.ID, hold bool) (func() error, error) {
	l := n.link(from, to)
	count := &l.cut
	if hold {
		count = &l.held
	}
	l.set(func() { *count++ })
	return func() error {
		l.set(func() { *count-- })
		return nil
	}, nil
}

// Delay implements Network. Several delays add up.
func (n *Proxies) Delay(from, to process.ID, d time.Duration) (func() error, error) {
	l := n.link(from, to)
	l.set(func() { l.delay += d })
	return func() error {
		l.set(func() { l.delay -= d })
		return nil
	}, nil
}

func (n *Proxies) link(from, to process.ID) *link {
	n.mu.Lock()
	defer n.mu.Unlock()
	a := arrow{from, to}
	switch shared := slices.Contains(n.shared, max(from, to)); {
	case shared && from < to:
		a.from = 0
	case shared:
		a.to = 0
	}
	if n.links[a] == nil {
		n.links[a] = &link{changed: make(chan struct{})}
	}
	return n.links[a]
}

// link is one direction between two processes.
type link struct {
	mu        sync.Mutex
	cut, held int // Numbers of faults that break the link in each way.
	delay     time.Duration
	changed   chan struct{} // Closed at the next change.
	torn      []func()      // Each ends a connection that has lost bytes.
	carried   atomic.Int64
}

// set changes the faults of the link. If it is not cut any more, it ends the connections that have lost
// bytes.
func (l *link) set(change func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	change()
	close(l.changed)
	l.changed = make(chan struct{})
	if l.cut == 0 {
		for _, end := range l.torn {
			end()
		}
		l.torn = nil
	}
}

// admit waits until the link is not held, and then for its delay. It returns false if the bytes are lost
// because the link is cut, or ctx has ended. The function end is for ending their connection when the link
// is mended.
func (l *link) admit(ctx context.Context, end func()) bool {
	for {
		l.mu.Lock()
		cut, held, delay, changed := l.cut > 0, l.held > 0, l.delay, l.changed
		if cut {
			l.torn = append(l.torn, end)
		}
		l.mu.Unlock()
		switch {
		case cut:
			return false
		case !held:
			return delay == 0 || wait(ctx, delay)
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return false
		}
	}
}

// copyBytes forwards the bytes of one direction as its link admits them. At the end of either connection it
// ends both.
func copyBytes(ctx context.Context, end func(), l *link, to io.WriteCloser, from io.Reader) {
	defer func() { _ = to.Close() }() // It never fails.
	buffer := make([]byte, 64<<10)
	for lost := false; ; {
		n, err := from.Read(buffer)
		if n > 0 && !lost {
			lost = !l.admit(ctx, end) // What follows lost bytes is lost as well.
		}
		if !lost {
			l.carried.Add(int64(n))
			_, failed := to.Write(buffer[:n])
			err = errors.Join(err, failed)
		}
		if err != nil {
			return
		}
	}
}

// wait waits for a time. It returns false if ctx ends before that.
func wait(ctx context.Context, d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-ctx.Done():
		return false
	}
}
