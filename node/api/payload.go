package api

import (
	"context"
	"errors"
	"io"
	"net/http"
	"sync"
	"time"

	"paxon/internal/budget"
	"paxon/internal/wait"
)

const (
	// bodyTime is how long a payload may take to arrive. The time that it waits for room does not count.
	bodyTime = 30 * time.Second
	// unbudgeted is how many bytes a payload may have without a share of the budget. A connection has buffers
	// of that size anyway. So short messages never wait for slow senders of long ones.
	unbudgeted = 4 << 10
	// A payload loses its share if less than paceBytes arrive in paceTime, while another one waits for room.
	paceTime, paceBytes = 2 * time.Second, 64 << 10
)

// errSlow says that a payload has not arrived within bodyTime.
var errSlow = errors.New("it has not arrived within " + bodyTime.String() +
	": send it again without a pause, or split the message")

// errStalled says that a payload has lost its share.
var errStalled = refusal(http.StatusServiceUnavailable, "busy", "less than %d KiB of the payload have "+
	"arrived in %v, while others wait for its room: send it again without a pause", paceBytes>>10, paceTime)

// arrival reads one payload within bodyTime, into memory that grows with the bytes that have arrived. It
// belongs to one goroutine. The caller calls end when it no longer holds the payload.
type arrival struct {
	share    budget.Share
	of       *budget.Budget
	most     int
	in       io.Reader
	set      func(deadline time.Time) error // Sets that of reads.
	deadline time.Time

	mu      sync.Mutex  // The timer uses the fields below.
	pace    *time.Timer // Nil while no bytes are due.
	gained  int         // The bytes since its last look.
	stalled bool
}

// arrive begins to read a payload of at most so many bytes.
func arrive(b *budget.Budget, set func(time.Time) error, in io.Reader, most int) *arrival {
	a := &arrival{share: b.Share(most), of: b, most: most, in: in, set: set}
	a.until(time.Now().Add(bodyTime))
	return a
}

// until sets the deadline of reads. The zero time is none.
func (a *arrival) until(deadline time.Time) {
	a.deadline = deadline
	// This fails only without a connection, in tests. Then no client can be slow either.
	_ = a.set(deadline)
}

// late reports whether the deadline has passed.
func (a *arrival) late() bool { return !time.Now().Before(a.deadline) }

// payload reads until it has the most bytes, or the input ends. The error is errBusy if ctx ends while the
// payload waits for room.
func (a *arrival) payload(ctx context.Context) ([]byte, error) {
	defer a.unwatch()
	payload := make([]byte, 0, min(a.most, unbudgeted))
	for len(payload) < a.most {
		if len(payload) == cap(payload) {
			size := min(2*len(payload), a.most)
			if err := a.await(ctx, size); err != nil {
				return nil, err
			}
			payload = append(make([]byte, 0, size), payload...)
		}
		n, err := a.in.Read(payload[len(payload):cap(payload)])
		payload = payload[:len(payload)+n]
		stalled := a.gain(n)
		if err == io.EOF {
			break
		}
		if err != nil {
			if stalled {
				return nil, errStalled
			}
			if a.late() {
				err = errSlow
			}
			return nil, malformed("the payload cannot be read: %w", err)
		}
	}
	if 2*len(payload) < cap(payload) { // The process counts only the length of a pending payload.
		payload = append(make([]byte, 0, len(payload)), payload...)
	}
	return payload, nil
}

// await waits for room, and moves the deadline by that time. A payload that must wait takes all its room at
// once, so that it waits only once.
func (a *arrival) await(ctx context.Context, size int) error {
	if !a.share.TryGrow(size) {
		a.unwatch()
		left := time.Until(a.deadline)
		a.until(time.Time{}) // Once a buffer has the end of the body, the server reads in the background.
		granted := a.queue(ctx)
		a.until(time.Now().Add(left))
		if !granted {
			return errBusy()
		}
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.pace == nil {
		a.pace, a.gained, a.stalled = time.AfterFunc(paceTime, a.look), 0, false
	}
	return nil
}

// queue waits for all room. Behind stalled payloads it gives up after defaultTimeout, because each of them
// takes paceTime.
func (a *arrival) queue(ctx context.Context) bool {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer time.AfterFunc(defaultTimeout, func() {
		for !a.of.Stalled() && wait.For(ctx, paceTime) == nil {
		}
		cancel()
	}).Stop()
	return a.share.Grow(ctx, a.most)
}

// gain counts bytes that have arrived, and reports whether they were too few.
func (a *arrival) gain(n int) (stalled bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.gained += n
	return a.stalled
}

// look makes the reads of a stalled payload fail, if its room is needed.
func (a *arrival) look() {
	a.mu.Lock()
	defer a.mu.Unlock()
	switch {
	case a.pace == nil:
	case a.gained < paceBytes && a.of.Contended():
		a.stalled = true
		_ = a.set(time.Now()) // As in until.
	default:
		a.gained = 0
		a.pace.Reset(paceTime)
	}
}

func (a *arrival) unwatch() {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.pace != nil {
		a.pace.Stop()
		a.pace = nil
	}
}

// end returns the share. It may be called again.
func (a *arrival) end() {
	if a.gain(0) {
		a.share.Forfeit()
	}
	a.share.Release()
}
