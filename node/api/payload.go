package api

import (
	"context"
	"errors"
	"io"
	"time"

	"paxon/internal/budget"
)

const (
	// bodyTime is how long a payload may take to arrive. The time that it waits for room does not count.
	bodyTime = 30 * time.Second
	// unbudgeted is how many bytes a payload may have without a share of the budget. A connection has buffers
	// of that size anyway. So short messages never wait for slow senders of long ones.
	unbudgeted = 4 << 10
)

// errSlow says that a payload has not arrived within bodyTime.
var errSlow = errors.New("it has not arrived within " + bodyTime.String() +
	": send it again without a pause, or split the message")

// arrival reads one payload within bodyTime, into memory that grows with the bytes that have arrived. It
// belongs to one goroutine. The caller calls Release when it no longer holds the payload.
type arrival struct {
	budget.Share
	most     int
	in       io.Reader
	set      func(deadline time.Time) error // Sets that of reads.
	deadline time.Time
}

// arrive begins to read a payload of at most so many bytes.
func arrive(b *budget.Budget, set func(time.Time) error, in io.Reader, most int) *arrival {
	a := &arrival{Share: b.Share(most), most: most, in: in, set: set}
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
		if err == io.EOF {
			break
		}
		if err != nil {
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

// await waits for room, and moves the deadline by that time.
func (a *arrival) await(ctx context.Context, size int) error {
	left := time.Until(a.deadline)
	a.until(time.Time{}) // Once a buffer has the end of the body, the server reads in the background.
	granted := a.Grow(ctx, size)
	a.until(time.Now().Add(left))
	if !granted {
		return errBusy()
	}
	return nil
}
