package link

import (
	"context"
	"errors"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/sirupsen/logrus"

	"paxon/internal/wait"
	"paxon/process"
	"paxon/wire"
)

var (
	errClosedByPeer = errors.New("link: the peer closed the connection")
	errCancelled    = errors.New("link: the attempt was cancelled for a new one")
)

// seldomPause is the time between two attempts after DialSeldom.
const seldomPause = 2 * time.Second

// dialState is how far this process is with the connection that it dials.
type dialState int

const (
	// idle: there is none. The next attempt begins after the back-off, or when the peer greets this process.
	// For a passive peer only its greeting counts.
	idle dialState = iota
	// dialing: an attempt runs, until both sides have agreed to talk. If it has taken longer than
	// BackoffStart, the peer's greeting cancels it: it may wait for a machine that is gone.
	dialing
	// dialled: both sides have agreed. The connection lasts until it breaks.
	dialled
)

// writeState is what becomes of packets for a peer.
type writeState int

const (
	// disconnected: no connection carries packets. They are dropped, and counted.
	disconnected writeState = iota
	// inline: the event loop writes them itself, without blocking.
	inline
	// handedOver: the socket did not take everything. The writer goroutine writes until nothing is queued.
	handedOver
)

// outgoing dials one peer, and sends it packets.
type outgoing struct {
	links *Links
	id    process.ID
	// unflushed says that the peer is in Links.unflushed. It belongs to the event loop.
	unflushed bool
	// held says that no Flush has written to the peer since its last delayed packet. It belongs there too.
	held bool
	// wake has an element when the writer goroutine may have something to write.
	wake chan struct{}
	// heard has an element when the peer has greeted this process since the last attempt to dial it.
	heard    chan struct{}
	counters counters
	// passive says that the peer is dialled only after it has greeted this process: see StopDialing.
	passive atomic.Bool
	// seldom says that a passive peer is dialled all the same: see DialSeldom.
	seldom atomic.Bool

	mu      sync.Mutex // Guards everything below.
	book    addresses
	address string              // See at.
	reached process.Incarnation // The peer's at the last answer to an attempt.
	dial    dialState
	since   time.Time          // When the last attempt began.
	cancel  context.CancelFunc // Ends that attempt, or the connection that came of it. Nil before the first.
	problem string             // Why the last attempt failed, or its connection ended.
	parked  bool               // No goroutine is in run.

	write writeState
	// conn carries the packets. The process with the lower number has dialled it. It is nil if disconnected.
	conn        net.Conn
	raw         syscall.RawConn     // The socket of conn, nil if it has none.
	incarnation process.Incarnation // The peer's on conn.
	lacks       []wire.Tag          // The added types that the peer on conn does not know.
	secure      SecureConn          // Conn, if it has TLS.
	encrypted   bool                // Unwritten is encrypted already.
	// queued has the frames that wait to be written, and writing those that are being written: iovecs are
	// their bytes, of which unwritten are left.
	queued, writing   queue
	iovecs, unwritten [][]byte
	writeSome         func(fd uintptr) bool // Writes what the socket takes. Made once, to save allocations.
}

func newOutgoing(l *Links, id process.ID, address string) *outgoing {
	p := &outgoing{
		links:   l,
		id:      id,
		book:    addresses{given: address, listed: l.config.Peers[id]},
		address: address,
		wake:    make(chan struct{}, 1),
		heard:   make(chan struct{}, 1),
	}
	p.writeSome = func(fd uintptr) bool {
		p.unwritten = after(p.unwritten, tryWrite(fd, p.unwritten))
		return true
	}
	return p
}

func (p *outgoing) connected() bool {
	connected, _ := p.state()
	return connected
}

// state says whether a connection carries packets, and if none does, why, as far as this process knows.
func (p *outgoing) state() (connected bool, problem string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.write != disconnected {
		return true, ""
	}
	return false, p.problem
}

// hear is called when the peer has greeted this process in an incarnation. So the peer is up, and a
// connection to an earlier incarnation is dead, even if the system has not noticed.
func (p *outgoing) hear(incarnation process.Incarnation, c card) {
	p.mu.Lock()
	p.tell(incarnation, c)
	if p.dial == dialled && p.reached < incarnation {
		p.cancel()
	}
	if p.conn != nil && p.incarnation < incarnation {
		closeConn(p.conn)
	}
	if p.dial == dialing && time.Since(p.since) > p.links.config.BackoffStart {
		p.cancel()
	}
	p.mu.Unlock()
	p.rouse()
}

// rouse ends the wait for the next attempt. The links must not be closed, or must still wait for the caller.
func (p *outgoing) rouse() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.parked {
		p.parked = false
		p.links.goroutines.Go(p.run)
	} else {
		wait.Wake(p.heard)
	}
}

// park says that run ends, unless an attempt is due. So a process that has left costs no goroutine.
func (p *outgoing) park() (parked bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.parked = len(p.heard) == 0
	return p.parked
}

// run dials the peer again and again until the links close, or the peer is parked.
func (p *outgoing) run() {
	config := &p.links.config
	pace := backoff{start: config.BackoffStart, max: config.BackoffMax}
	reported := ""
	for {
		since := time.Now()
		greeted, err := p.connect()
		if greeted {
			reported = ""
			if p.passive.Load() { // A peer that still runs then dials again, which ends the wait below.
				p.links.peer(p.id).incoming.end()
			}
			if time.Since(since) >= config.BackoffMax {
				pace.reset()
			}
		}
		if p.links.ctx.Err() != nil {
			return
		}
		if refused(err) {
			p.seldom.Store(false)
		}
		p.report(err, &reported)
		if !p.wait(pace.next()) {
			return
		}
	}
}

// report logs why there is no connection. The level is debug for a reason that repeats, and for a passive
// peer.
func (p *outgoing) report(err error, reported *string) {
	entry := p.links.config.Log.WithFields(logrus.Fields{"peer": p.id.String(), "address": p.at()})
	reason := err.Error()
	_, explained := errors.AsType[*HandshakeError](err)
	if op, ok := errors.AsType[*net.OpError](err); ok && !explained {
		reason = op.Err.Error() // The rest has a port that differs each time.
	}
	p.mu.Lock()
	p.problem = reason
	p.mu.Unlock()
	if reason == *reported || p.passive.Load() || p.connected() { // By the peer's own dial.
		entry.WithError(err).Debug("still not connected")
		return
	}
	*reported = reason
	entry.WithError(err).Warn("not connected, trying again")
}

// wait returns true when the next attempt is due: after d, or when the peer has greeted this process. It
// returns false when the links close, or a passive peer is parked.
func (p *outgoing) wait(d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	if p.passive.Load() {
		if timer.Reset(seldomPause); !p.seldom.Load() && p.park() {
			return false
		}
	}
	select {
	case <-timer.C:
		return true
	case <-p.heard:
		return true
	case <-p.links.ctx.Done():
		return false
	}
}

// connect makes one round of attempts to dial, and keeps the connection until it ends. The error says
// why.
func (p *outgoing) connect() (greeted bool, err error) {
	ctx, cancel := context.WithCancel(p.links.ctx)
	defer cancel()
	p.mu.Lock()
	p.dial, p.since, p.cancel = dialing, time.Now(), cancel
	p.mu.Unlock()
	greeted, err = p.dialRound(ctx)
	p.mu.Lock()
	p.dial = idle
	p.mu.Unlock()
	if !greeted && ctx.Err() != nil {
		err = errCancelled
	}
	return greeted, err
}

// dialAndServe is one attempt, and its connection until ctx ends. The limit is for connecting.
func (p *outgoing) dialAndServe(ctx context.Context, limit time.Duration) (greeted bool, err error) {
	conn, err := p.reach(ctx, limit)
	if err != nil {
		return false, err
	}
	defer closeWith(ctx, conn)()
	who, err := p.greet(ctx, conn)
	if err == nil {
		err = p.links.meet(p.id, who)
	}
	if err != nil {
		p.mu.Lock()
		p.dial = dialing
		p.mu.Unlock()
		return false, err
	}
	p.answered()
	return true, p.serve(conn, who, p.links.dials(p.id))
}

// greet is the dialer's side of a greeting. It returns who has answered.
func (p *outgoing) greet(ctx context.Context, conn net.Conn) (who acquaintance, err error) {
	if who, err = p.hail(conn, version); err != nil {
		return who, err
	}
	p.mu.Lock()
	p.dial, p.reached = dialled, who.Incarnation
	err = ctx.Err() // From here on hear does not cancel it.
	p.mu.Unlock()
	if err != nil {
		return who, err
	}
	return who, p.links.agree(conn)
}

// hail is a greeting up to the agreement. The hello has the given version.
func (p *outgoing) hail(conn net.Conn, version byte) (who acquaintance, err error) {
	config := &p.links.config
	if err := p.links.tune(conn); err != nil {
		return who, err
	}
	if err := conn.SetDeadline(time.Now().Add(config.GreetTimeout)); err != nil {
		return who, err
	}
	if err := p.dialTLS(conn); err != nil {
		return who, err
	}
	err = writeAs(conn, p.links.greetings, version, hello{
		Cluster:     config.Cluster,
		Variant:     config.Variant,
		Fingerprint: config.Codec.Fingerprint(),
		From:        config.Self,
		Incarnation: config.Incarnation,
		To:          p.id,
		Directory:   config.Directory,
	})
	if err != nil {
		return who, err
	}
	a, err := readGreeting[answer](conn, p.links.greetings)
	if err != nil {
		return who, err
	}
	if a.Refusal != "" {
		return who, p.links.refusedBy(&RefusedError{
			Peer: p.id, Address: p.at(), Reason: a.Refusal, Unknown: a.Unknown,
			Foreign: errors.Is(p.links.recognize(p.id, a.Directory), ErrUnknown),
		})
	}
	if err := p.links.recognize(p.id, a.Directory); err != nil {
		if accuses(err) { // It expects a card.
			refuse(conn, p.links.attest(err))
		}
		return who, err
	}
	came, err := p.introduce(conn)
	return acquaintance{Start{a.Incarnation, came.Lot}, came.abilities, a.Directory}, err
}

// agree ends the dialer's side of a greeting.
func (l *Links) agree(conn net.Conn) error {
	if err := writeGreeting(conn, l.greetings, agreement{}); err != nil {
		return err
	}
	return conn.SetDeadline(time.Time{})
}

// serve keeps a connection that either side has dialled until it ends, and logs why. Only one of the pair's
// two connections carries packets.
func (p *outgoing) serve(conn net.Conn, who acquaintance, packets bool) (err error) {
	if packets {
		err = p.exchange(conn, who)
	} else {
		err = untilEnd(conn)
	}
	p.links.parted(p.id, err)
	return err
}

// untilEnd waits for the end of the connection that carries no packets.
func untilEnd(conn net.Conn) error {
	var one [1]byte
	switch n, err := conn.Read(one[:]); {
	case n > 0:
		return &FrameError{
			Came:     "a byte",
			Expected: "nothing: the process with the lower number dials the connection that carries packets",
		}
	case errors.Is(err, io.EOF):
		return errClosedByPeer
	default:
		return err
	}
}
