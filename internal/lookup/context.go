package lookup

import (
	"context"
	"errors"
	"net"
	"time"
)

// errLate is the cause with which a Timer ends its context. No caller sees it.
var errLate = errors.New("lookup: the time is over")

// limited is the context of WithTimeout. Its values do not come from ending. Otherwise package context would
// attach derived contexts to that one, and they would report a time-out as a cancellation.
type limited struct {
	context.Context // The parent, with the hooks of the timer.
	ending          context.Context
	timer           *Timer
}

// WithTimeout is context.WithTimeout, except that lookups do not count. The end of the parent ends a lookup.
//
// A lookup moves the deadline, which other contexts never do. A net.Dialer reads the deadline after its
// lookup, and shares the time that is left among the addresses of the name.
func WithTimeout(parent context.Context, limit time.Duration) (context.Context, context.CancelFunc) {
	ending, end := context.WithCancelCause(parent)
	if limit <= 0 {
		end(errLate)
	}
	traced, timer := AfterFunc(parent, limit, func() { end(errLate) })
	return &limited{traced, ending, timer}, func() {
		timer.Stop()
		end(nil)
	}
}

func (l *limited) Done() <-chan struct{} { return l.ending.Done() }

func (l *limited) Err() error {
	err := l.ending.Err()
	if err != nil && errors.Is(context.Cause(l.ending), errLate) {
		return context.DeadlineExceeded
	}
	return err
}

func (l *limited) Deadline() (time.Time, bool) {
	own := l.timer.deadline()
	if outer, has := l.Context.Deadline(); has && outer.Before(own) {
		return outer, true
	}
	return own, true
}

// Pending returns the name that is still being looked up for a context of WithTimeout, or nothing. Package
// net/http does not tell that a request has ended in a lookup, and lets that lookup go on.
func Pending(ctx context.Context) string {
	if l, is := ctx.(*limited); is {
		return l.timer.pending()
	}
	return ""
}

// Failed reports whether err is that of a lookup. Such an error may match context.DeadlineExceeded, although
// no context of the caller has ended.
func Failed(err error) bool {
	_, is := errors.AsType[*net.DNSError](err)
	return is
}
