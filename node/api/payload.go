package api

import (
	"context"
	"io"
	"net/http"
	"time"

	"paxon/internal/budget"
	"paxon/internal/wait"
)

// unbudgeted is how many bytes a payload may have without a share of the budget. A connection has buffers of
// that size anyway. So short messages never wait for slow senders of long ones.
const unbudgeted = 4 << 10

// errStalled says that a payload has lost its share or its connection.
var errStalled = refusal(http.StatusServiceUnavailable, "busy", "less than %d KiB of the payload have "+
	"arrived in %v, while others wait for its room: send it again without a pause",
	budget.Piece>>10, paceTime)

// arrival reads one payload, into memory that grows with the bytes that have arrived. It belongs to one
// goroutine. The caller calls end when it no longer holds the payload.
type arrival struct {
	share  budget.Share
	of     *budget.Budget
	most   int
	in     io.Reader
	waited time.Duration // For room.
}

// arrive begins to read a payload of at most so many bytes.
func arrive(b *budget.Budget, p *budget.Pace, in io.Reader, most int) *arrival {
	a := &arrival{share: b.Share(most), of: b, most: most, in: in}
	a.share.Pace = p
	return a
}

// Read counts for the pace of the client.
func (a *arrival) Read(p []byte) (int, error) {
	a.share.Pace.Begin()
	n, err := a.in.Read(p[:min(len(p), budget.Piece)]) // A chunked body fills all that it gets.
	a.share.Pace.End(n)
	return n, err
}

// payload reads until it has the most bytes, or the input ends. The error is errBusy if ctx or the patience
// ends while the payload waits for room.
func (a *arrival) payload(ctx context.Context, patience time.Duration) ([]byte, error) {
	payload := make([]byte, 0, min(a.most, unbudgeted))
	for len(payload) < a.most {
		if len(payload) == cap(payload) {
			size := min(2*len(payload), a.most)
			if !a.share.TryGrow(size) && !a.queue(ctx, patience) {
				return nil, errBusy()
			}
			payload = append(make([]byte, 0, size), payload...)
		}
		n, err := a.Read(payload[len(payload):cap(payload)])
		payload = payload[:len(payload)+n]
		if a.share.Pace.Closed() {
			return nil, errStalled
		}
		if err == io.EOF { //nolint:errorlint // A reader does not wrap the regular end.
			break
		}
		if err != nil {
			return nil, malformed("the payload cannot be read: %w", err)
		}
	}
	if 2*len(payload) < cap(payload) { // The process counts only the length of a pending payload.
		payload = append(make([]byte, 0, len(payload)), payload...)
	}
	return payload, nil
}

// queue waits for all room at once, so that a payload waits only once. Behind stalled payloads it gives up
// after defaultTimeout, because each of them takes paceTime.
func (a *arrival) queue(ctx context.Context, patience time.Duration) bool {
	defer func(began time.Time) { a.waited = time.Since(began) }(time.Now())
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	defer time.AfterFunc(defaultTimeout, func() {
		for !a.of.Stalled() && wait.For(ctx, paceTime) == nil {
		}
		cancel()
	}).Stop()
	return a.share.Grow(ctx, a.most)
}

// end returns the share. It may be called again.
func (a *arrival) end() {
	if a.share.Pace.Closed() {
		a.share.Forfeit()
	}
	a.share.Release()
}

// abandon gives up the rest of a body. The server would otherwise wait for it, before and after the answer.
func abandon(w http.ResponseWriter) {
	w.Header().Set("Connection", "close")
	_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(farewellTime)) // It may have gone.
}
