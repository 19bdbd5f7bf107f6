package virtual

import (
	"bytes"
	"cmp"
	"context"
	"math/rand/v2"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"paxon/internal/tooling/bandwidth"
	"paxon/internal/wait"
)

const (
	socketBytes = 4 << 20 // As on Linux.
	fsyncTime   = 300 * time.Microsecond
	nearby      = 500 * time.Microsecond // A round trip.
	first       = 20                     // Messages. A new leader reads a window of instances.
	most        = 5                      // Processes, numbered from 1.
)

// A system runs the processes of a world. Process 1 leads at first.
type system interface {
	start(p int)
	stop(p int)
	learns(p int) bool
	// submit calls done once p has delivered the message. It may wait for room.
	submit(p int, payload []byte, done func())
}

// A setting describes a world.
type setting struct {
	open      func(*world) system
	processes int           // 3 if 0.
	roundTrip time.Duration // nearby if 0.
	stall     time.Duration // Each disk has one fsync of this length in about 5 s.
}

// A world has links and disks, and counts what the processes do.
type world struct {
	setting
	system
	t         *testing.T
	ctx       context.Context // It ends with the measurement.
	links     *bandwidth.Network
	group     sync.WaitGroup
	delivered [most + 1]atomic.Int64
	leader    atomic.Int64 // The last process that has called itself so.
	changes   atomic.Int64
}

// run measures in a new world, once that has a leader and has delivered the first messages.
func (s setting) run(t *testing.T, measure func(*world)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		s.processes, s.roundTrip = cmp.Or(s.processes, 3), cmp.Or(s.roundTrip, nearby)
		ctx, end := context.WithCancel(t.Context())
		w := &world{setting: s, t: t, ctx: ctx, links: bandwidth.New(socketBytes)}
		w.system = s.open(w)
		defer func() {
			end()
			for p := 1; p <= s.processes; p++ {
				w.stop(p)
			}
			w.links.Close()
			w.group.Wait()
		}()
		for p := 1; p <= s.processes; p++ {
			w.start(p)
		}
		pass(2 * time.Second)
		w.closedLoop(1, first, 1, 16)
		w.await(time.Minute, func() bool { return w.everywhere() == first })
		pass(time.Second)
		w.changes.Store(0)
		measure(w)
	})
}

// pass lets virtual time pass.
func pass(d time.Duration) { _ = wait.For(context.Background(), d) }

// limit gives each process an uplink and a downlink.
func (w *world) limit(rate bandwidth.Rate) {
	for p := 1; p <= w.processes; p++ {
		w.links.Limit(p, rate, rate)
	}
}

// led notes whom process p follows now.
func (w *world) led(p, leader int) {
	if p == leader && w.leader.Swap(int64(p)) != int64(p) {
		w.changes.Add(1)
	}
}

// await looks each millisecond whether something has happened. It returns the time until then, or the limit.
func (*world) await(limit time.Duration, happened func() bool) time.Duration {
	begun := time.Now()
	for !happened() && time.Since(begun) < limit {
		pass(time.Millisecond)
	}
	return time.Since(begun)
}

// everywhere is how many messages each process has delivered at least.
func (w *world) everywhere() int64 {
	least := w.delivered[1].Load()
	for p := 2; p <= w.processes; p++ {
		if w.learns(p) {
			least = min(least, w.delivered[p].Load())
		}
	}
	return least
}

// closedLoop begins to submit count messages at p, with so many in flight.
func (w *world) closedLoop(p, count, inFlight, size int) {
	room, payload := make(chan bool, inFlight), make([]byte, size)
	w.group.Go(func() {
		for range count {
			select {
			case room <- true:
				w.submit(p, payload, func() { <-room })
			case <-w.ctx.Done():
				return
			}
		}
	})
}

// openLoop begins to submit messages at p as many independent clients do. Its result returns the latencies
// since its last call, sorted.
func (w *world) openLoop(p int, perSecond float64, size int) (latencies func() []time.Duration) {
	var mu sync.Mutex
	var all []time.Duration
	random, payload := rand.New(rand.NewPCG(1, uint64(p))), make([]byte, size)
	w.group.Go(func() {
		for next := time.Now(); wait.For(w.ctx, time.Until(next)) == nil; {
			due := next
			next = next.Add(time.Duration(random.ExpFloat64() / perSecond * float64(time.Second)))
			w.submit(p, payload, func() {
				mu.Lock()
				defer mu.Unlock()
				all = append(all, time.Since(due))
			})
		}
	})
	return func() (since []time.Duration) {
		mu.Lock()
		defer mu.Unlock()
		since, all = all, nil
		slices.Sort(since)
		return since
	}
}

// disk returns the fsync of a process.
func (w *world) disk(p int) (fsync func()) {
	var mu sync.Mutex
	random, next := rand.New(rand.NewPCG(2, uint64(p))), time.Now().Add(4*time.Second)
	return func() {
		took := fsyncTime
		mu.Lock()
		if time.Now().After(next) {
			took = max(took, w.stall)
			next = time.Now().Add(4*time.Second + time.Duration(random.Int64N(int64(2*time.Second))))
		}
		mu.Unlock()
		pass(took)
	}
}

// connect returns both ends of a new connection.
func (w *world) connect(a, b int) (atA, atB net.Conn) {
	atA, atB = net.Pipe()
	return w.links.Conn(a, b, w.delay(atA)), w.links.Conn(b, a, w.delay(atB))
}

// delayed is an end of a connection whose bytes arrive half a round trip later.
type delayed struct {
	net.Conn
	after  time.Duration
	pieces chan piece
	open   context.Context
	end    func()
}

type piece struct {
	bytes []byte
	due   time.Time
}

func (w *world) delay(c net.Conn) net.Conn {
	d := &delayed{Conn: c, after: w.roundTrip / 2, pieces: make(chan piece, 1<<12)}
	d.open, d.end = context.WithCancel(context.Background())
	w.group.Go(func() {
		defer d.end()
		for {
			select {
			case p := <-d.pieces:
				pass(time.Until(p.due))
				if _, err := c.Write(p.bytes); err != nil {
					return
				}
			case <-d.open.Done():
				return
			}
		}
	})
	return d
}

func (d *delayed) Write(p []byte) (int, error) {
	select {
	case d.pieces <- piece{bytes.Clone(p), time.Now().Add(d.after)}:
		return len(p), nil
	case <-d.open.Done():
		return 0, net.ErrClosed
	}
}

func (d *delayed) Close() error {
	d.end()
	return d.Conn.Close()
}
