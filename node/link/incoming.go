package link

import (
	"errors"
	"io"
	"net"
	"sync"
	"syscall"
	"time"

	"paxon/internal/sending"
	"paxon/process"
)

// ErrUnknown is for Config.Recognize: its error is ErrUnknown if the peer has the wrong directory, and not if
// this process could not find out.
var ErrUnknown = errors.New("link: another directory than when the process was first seen")

var (
	errTooMany    = errors.New("link: too many connections that have not finished the handshake")
	errSuperseded = errors.New("link: the peer has dialled again meanwhile")
)

// incoming is the newest connection that one peer has dialled and agreed on.
type incoming struct {
	mu         sync.Mutex
	conn       net.Conn
	hello      uint64        // That of conn: see Links.hellos.
	superseded chan struct{} // Closed when a newer connection takes the place of conn.
	// serving has an element while a connection is served. Receive may still block the reader of an older
	// one. The newer one then waits, so that there is one reader at most.
	serving chan struct{}
	// streams has an element for each stream that the peer has dialled.
	streams chan struct{}
}

func newIncoming() *incoming {
	return &incoming{serving: make(chan struct{}, 1), streams: make(chan struct{}, maxStreams)}
}

// replace makes conn the connection from the peer, and closes the one before. The channel is closed when conn
// is replaced. It is nil if a newer connection is there already.
//
// Only a complete greeting may replace a connection. The hello of an attempt that the peer has cancelled can
// arrive after that of its next attempt.
func (i *incoming) replace(conn net.Conn, hello uint64) <-chan struct{} {
	i.mu.Lock()
	defer i.mu.Unlock()
	if hello < i.hello {
		return nil
	}
	if i.conn != nil {
		closeConn(i.conn)
		close(i.superseded)
	}
	i.conn, i.hello, i.superseded = conn, hello, make(chan struct{})
	return i.superseded
}

// end closes the connection from the peer, if there is one.
func (i *incoming) end() {
	i.mu.Lock()
	defer i.mu.Unlock()
	if i.conn != nil {
		closeConn(i.conn)
	}
}

// accept accepts connections until the links close.
func (l *Links) accept() {
	pace := backoff{start: time.Millisecond, max: time.Second}
	for {
		conn, err := l.listener.Accept()
		if l.ctx.Err() != nil {
			if err == nil {
				closeConn(conn)
			}
			return
		}
		if err != nil && !passes(err) && l.config.Deaf != nil {
			l.config.Deaf(err)
			return
		}
		if err != nil {
			l.strange.warn(l.config.Log.WithError(err), "cannot accept a connection")
			select {
			case <-time.After(pace.next()):
			case <-l.ctx.Done():
			}
			continue
		}
		pace.reset()
		if l.lobby.enter(conn) {
			l.goroutines.Go(func() { l.host(conn) })
		} else {
			closeConn(conn)
			l.stranger(conn, errTooMany)
		}
	}
}

// passes reports whether Accept may work again after an error, as after a lack of file descriptors.
func passes(err error) bool {
	if code, ok := errors.AsType[syscall.Errno](err); ok {
		return code != syscall.EBADF && code != syscall.EINVAL
	}
	var passing interface{ Temporary() bool }
	return errors.As(err, &passing) && passing.Temporary()
}

// guest is a peer that has dialled this process and greeted it.
type guest struct {
	acquaintance
	id         process.ID
	superseded <-chan struct{} // See incoming.
	stream     bool            // The connection is a stream, and counts in incoming.streams.
}

// host greets on an accepted connection, and serves it until it ends.
func (l *Links) host(conn net.Conn) {
	defer closeWith(l.ctx, conn)()
	g, err := l.welcome(conn)
	if g.stream {
		defer func() { <-l.peer(g.id).incoming.streams }()
	}
	if err == nil {
		err = l.meet(g.id, g.acquaintance)
	}
	l.lobby.leave(conn) // Not earlier: a peer may greet faster than Met writes to the disk.
	if err != nil {
		l.unwelcome(conn, g.id, err)
		return
	}
	if g.stream {
		l.config.Stream(g.id, counted{conn, &l.peer(g.id).outgoing.counters})
		return
	}
	i := l.peer(g.id).incoming
	select {
	case i.serving <- struct{}{}:
	case <-g.superseded:
		return
	case <-l.ctx.Done():
		return
	}
	_ = l.peer(g.id).outgoing.serve(conn, g.acquaintance, !l.dials(g.id)) // serve has logged the error.
	<-i.serving
}

// welcome is the acceptor's side of a greeting: it reads a hello, answers it, and waits until the dialer
// agrees. The error is a *refusal if this process refuses the dialer, and a *RefusedError if the dialer
// refuses this process.
func (l *Links) welcome(conn net.Conn) (g guest, err error) {
	if err := l.tune(conn); err != nil {
		return g, err
	}
	if err := conn.SetDeadline(time.Now().Add(l.config.GreetTimeout)); err != nil {
		return g, err
	}
	if err := l.acceptTLS(conn); err != nil {
		return g, err
	}
	h, stream, err := l.awaitHello(conn)
	if err != nil {
		return g, err
	}
	g.id, g.Incarnation, g.directory = h.From, h.Incarnation, h.Directory
	if err := certifies(conn, h.From); err != nil {
		l.called(h, err)
		return g, l.turnDown(conn, err.Error())
	}
	if reason := l.hasty(h.From); reason != "" {
		return g, l.turnDown(conn, reason)
	}
	a := answer{
		Incarnation: l.config.Incarnation, Refusal: l.judge(h, stream), Directory: l.config.Directory,
	}
	if a.Refusal != "" {
		l.called(h, &refusal{a.Refusal})
	} else {
		l.called(h, nil)
		if err := l.recognize(h.From, h.Directory); err != nil {
			a.Refusal, a.Unknown = told(l.attest(err)), errors.Is(err, ErrUnknown)
		}
	}
	if a.Refusal == "" && stream {
		a.Refusal = l.admitStream(h.From)
		g.stream = a.Refusal == ""
	}
	if a.Refusal != "" {
		_ = writeGreeting(conn, l.greetings, a) // If it is lost, the dialer sees that the connection closes.
		return g, &refusal{a.Refusal}
	}
	number := l.hellos.Add(1)
	if err := writeGreeting(conn, l.greetings, a); err != nil {
		return g, err
	}
	came, err := l.attend(conn, h.From)
	if err != nil {
		return g, err
	}
	g.Lot, g.abilities = came.Lot, came.abilities
	if !stream {
		if g.superseded = l.peer(h.From).incoming.replace(conn, number); g.superseded == nil {
			return g, errSuperseded
		}
		l.peer(h.From).outgoing.hear(h.Incarnation, came)
	}
	return g, conn.SetDeadline(time.Time{})
}

// awaitHello reads a hello, and answers anything else. The error is that of welcome.
func (l *Links) awaitHello(conn net.Conn) (h hello, stream bool, err error) {
	_, secure := conn.(SecureConn)
	h, stream, err = readHello(conn, l.greetings, secure)
	if _, refused := errors.AsType[*refusal](err); err == nil || refused {
		return h, stream, err
	}
	if begun, is := errors.AsType[*tlsError](err); is && !secure {
		err = l.turnDown(conn, mixed("the process that has dialled", l.config.Self))
		if l.config.Called != nil {
			l.calledByTLS(protocolsOf(&recorder{Conn: &replay{Conn: conn, first: begun.record}}), err)
		}
		return h, false, err
	}
	// A dialer with another version of greetings finds this process's version in the answer's header.
	_ = l.turnDown(conn, "the handshake was not understood")
	return h, false, err
}

// turnDown answers a hello with a reason and nothing else. If that is lost, the dialer sees the end.
func (l *Links) turnDown(conn net.Conn, reason string) error {
	_ = writeGreeting(conn, l.greetings, answer{Refusal: reason})
	return &refusal{reason}
}

// refusal is why this process has refused one that has greeted it.
type refusal struct{ reason string }

func (e *refusal) Error() string { return e.reason }

// unwelcome counts and logs an accepted connection whose greeting failed.
func (l *Links) unwelcome(conn net.Conn, from process.ID, err error) {
	entry := l.config.Log.WithField("address", conn.RemoteAddr().String())
	if from != 0 {
		entry = entry.WithField("from", from.String())
	}
	var own *refusal
	var other *RefusedError
	switch {
	case l.ctx.Err() != nil, errors.Is(err, errSuperseded):
	case errors.As(err, &own):
		l.refused.Add(1)
		l.refusal.Store(&own.reason)
		l.unwanted.warn(entry.WithField("reason", own.reason), "refused a process")
	case errors.As(err, &other):
		l.unwanted.warn(entry.WithField("reason", other.Reason), "a peer broke off the handshake")
	default:
		l.stranger(conn, err)
	}
}

// read passes packets to Receive until the connection ends.
func (l *Links) read(conn net.Conn, from process.ID) error {
	counters := &l.peer(from).outgoing.counters
	r := newFrameReader(conn, l.config.Codec, l.config.Limits.MaxFrame)
	r.unknown, r.byzantine = &counters.unknown, l.config.Wary
	var told time.Time // Of the packet that is incomplete.
	r.waits = func() {
		if l.config.Arriving != nil && time.Since(told) >= sending.ArrivingEvery {
			told = time.Now()
			l.config.Arriving(from)
		}
	}
	if secure, ok := conn.(interface{ WhileIncomplete(call func()) }); ok {
		secure.WhileIncomplete(r.waits) // A record of TLS takes 26 ms at 5 Mbit/s.
	}
	for {
		told = time.Time{}
		batch, size, err := r.next()
		if err != nil {
			return err
		}
		if closed := l.ctx.Err(); closed != nil {
			return closed
		}
		counters.packetsReceived.Add(uint64(len(batch)))
		counters.bytesReceived.Add(uint64(size))
		l.config.Receive(from, batch)
	}
}

// parted logs the end of a connection with a peer.
func (l *Links) parted(from process.ID, err error) {
	entry := l.config.Log.WithField("peer", from.String()).WithError(err)
	var broken *FrameError
	switch {
	case errors.As(err, &broken):
		l.peer(from).outgoing.counters.broken.Add(1)
		l.unwanted.warn(entry, "closed a connection with a peer: its data is invalid")
	case errors.Is(err, io.EOF), errors.Is(err, errClosedByPeer), errors.Is(err, net.ErrClosed),
		l.ctx.Err() != nil:
		entry.Debug("a connection with a peer ended")
	default:
		entry.Info("a connection with a peer broke")
	}
}

// stranger counts and logs a connection without a valid greeting.
func (l *Links) stranger(conn net.Conn, err error) {
	l.strangers.Add(1)
	entry := l.config.Log.WithField("address", conn.RemoteAddr().String()).WithError(err)
	l.strange.warn(entry, "closed a connection without a valid handshake")
}
