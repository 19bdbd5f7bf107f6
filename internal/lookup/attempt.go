package lookup

import (
	"context"
	"errors"
	"net/http/httptrace"
	"sync"
)

// ErrGivenUp says that a request was given up before its first byte, or that a Harmless one was.
var ErrGivenUp = errors.New("it is slow to connect or to answer, and another process has answered")

// attempt is one request of a Round or of Among. It either gets a connection or is given up, whichever comes
// first.
type attempt struct {
	asking         context.Context // That of the request.
	end            context.CancelFunc
	connecting     context.Context // That of the probes. It ends once the attempt is decided.
	stopConnecting context.CancelFunc

	mu       sync.Mutex // It orders the decision.
	givenUp  bool
	harmless bool // A request of Harmless runs, so a connection decides nothing.
	other    int  // The process that has answered, if givenUp.
}

type attemptKey struct{}

func begin(parent context.Context) *attempt {
	a := &attempt{}
	a.connecting, a.stopConnecting = context.WithCancel(parent)
	traced := httptrace.WithClientTrace(parent, &httptrace.ClientTrace{GotConn: a.gotConn})
	a.asking, a.end = context.WithCancel(context.WithValue(traced, attemptKey{}, a))
	return a
}

// gotConn closes a connection that comes too late. Package net/http would write the request to it, although
// the context has ended.
func (a *attempt) gotConn(got httptrace.GotConnInfo) {
	if !a.connect() {
		_ = got.Conn.Close() // The request fails either way.
	}
}

// connect reports whether the request may be sent.
func (a *attempt) connect() bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	if !a.harmless {
		a.stopConnecting()
	}
	return !a.givenUp
}

func (a *attempt) setHarmless(harmless bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.harmless = harmless
}

// giveUp ends the request in favour of another process, unless the attempt is decided.
func (a *attempt) giveUp(other int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.connecting.Err() != nil {
		return
	}
	a.givenUp = true
	a.other = other
	a.stopConnecting()
	a.end()
}

func (a *attempt) successor() (other int, givenUp bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.other, a.givenUp
}

// Connected says that the request with this context has a connection, and is about to be sent. The error is
// ErrGivenUp if it must not be sent. Outside a Round and Among the error is nil.
func Connected(ctx context.Context) error {
	a, found := ctx.Value(attemptKey{}).(*attempt)
	if found && !a.connect() {
		return ErrGivenUp
	}
	return nil
}

// Harmless makes a first request that has no effect, and returns its error or ErrGivenUp. The process may be
// given up until that request has ended, and not only until it has a connection. The kernel of a frozen
// process still accepts connections, so only an answer shows that the process runs.
func Harmless(ctx context.Context, request func() error) error {
	a, found := ctx.Value(attemptKey{}).(*attempt)
	if !found {
		return request()
	}
	a.setHarmless(true)
	err := request()
	a.setHarmless(false)
	if !a.connect() {
		return ErrGivenUp
	}
	return err
}

// GivenUp reports whether the request with this context was given up. It has had no effect then.
func GivenUp(ctx context.Context) bool {
	a, found := ctx.Value(attemptKey{}).(*attempt)
	if !found {
		return false
	}
	_, givenUp := a.successor()
	return givenUp
}
