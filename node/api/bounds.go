package api

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"time"

	"golang.org/x/sync/semaphore"
)

const (
	// stallTime is how long a client may leave one write of an answer unread.
	stallTime = time.Minute
	// headerFields is the most fields in the header of a request. Each costs far more memory than its bytes.
	headerFields = 128
	// documentBytes is the budget for the bodies of edits and joins.
	documentBytes = 1 << 20
	// mostScrapes is how many answers of /metrics are made at a time.
	mostScrapes = 2
)

// impatiently returns a handler that breaks off an answer which its client does not read.
func impatiently(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		limited := &impatient{w, *http.NewResponseController(w)}
		defer limited.until(stallTime) // The server writes the end.
		next.ServeHTTP(limited, r)
	})
}

// impatient is an answer that fails if one write takes stallTime.
type impatient struct {
	http.ResponseWriter
	control http.ResponseController
}

// until sets the deadline of writes, and 0 removes it. HTTP/2 applies it even while nothing is written.
func (w *impatient) until(d time.Duration) {
	var deadline time.Time
	if d > 0 {
		deadline = time.Now().Add(d)
	}
	_ = w.control.SetWriteDeadline(deadline) // Not every ResponseWriter has deadlines.
}

func (w *impatient) Write(p []byte) (int, error) {
	w.until(stallTime)
	defer w.until(0)
	return w.ResponseWriter.Write(p)
}

// FlushError is for http.ResponseController, like Unwrap.
func (w *impatient) FlushError() error {
	w.until(stallTime)
	defer w.until(0)
	return w.control.Flush()
}

func (w *impatient) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// bounded limits the header of a route's requests, and their number. A server of the program has no limit on
// its connections, and with HTTP/2 each carries many requests.
func (h *handler) bounded(r route) http.HandlerFunc {
	serve := refuseExcess(r)
	return func(w http.ResponseWriter, request *http.Request) {
		fields := 0
		for _, values := range request.Header {
			fields += len(values)
		}
		open := h.requests.Add(1)
		defer h.requests.Add(-1)
		switch {
		case fields > headerFields:
			w.Header().Set("Connection", "close")
			refuse(w, request, refusal(http.StatusRequestHeaderFieldsTooLarge, "malformed",
				"a header of %d fields: expected at most %d", fields, headerFields))
		case open > int64(h.most) && !r.always && connectionOf(request) == nil:
			w.Header().Set("Connection", "close")
			refuse(w, request, errTooMany(h.most))
		default:
			serve(w, request)
		}
	}
}

// whole reads a body of JSON within documentBytes and bodyTime, before it serves the request.
func (h *handler) whole(serve http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		waiting, cancel := context.WithTimeout(r.Context(), defaultTimeout)
		defer cancel()
		body := arrive(h.documents, http.NewResponseController(w).SetReadDeadline, r.Body, editBytes+1)
		defer body.end()
		text, err := body.payload(waiting)
		if err != nil || len(text) > editBytes {
			w.Header().Set("Connection", "close") // As for a broadcast.
		} else {
			body.until(time.Time{})
		}
		if err != nil {
			answerError(w, err)
			return
		}
		read := *r
		read.Body = io.NopCloser(bytes.NewReader(text))
		serve(w, &read)
	}
}

// inTurns makes mostScrapes answers at a time, and sends each when it is whole. So a slow client holds only
// the text.
func inTurns(next http.Handler) http.HandlerFunc {
	turns := semaphore.NewWeighted(mostScrapes)
	return func(w http.ResponseWriter, r *http.Request) {
		if turns.Acquire(r.Context(), 1) != nil {
			return // The client has gone.
		}
		page := &collected{ResponseWriter: w}
		func() {
			defer turns.Release(1)
			next.ServeHTTP(page, r)
		}()
		_, _ = w.Write(page.text)
	}
}

// collected is an answer whose body stays in memory.
type collected struct {
	http.ResponseWriter
	text []byte
}

func (c *collected) Write(p []byte) (int, error) {
	c.text = append(c.text, p...)
	return len(p), nil
}
