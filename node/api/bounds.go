package api

import (
	"bytes"
	"io"
	"net/http"

	"golang.org/x/sync/semaphore"
)

const (
	// headerFields is the most fields in the header of a request. Each costs far more memory than its bytes.
	headerFields = 128
	// documentBytes is the budget for the bodies of edits and joins.
	documentBytes = 1 << 20
	// mostScrapes is how many answers of /metrics are made at a time.
	mostScrapes = 2
)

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
		case open > int64(h.most) && !r.always && connectionOf(request) == nil && !h.crowd.MakeRoom():
			w.Header().Set("Connection", "close")
			refuse(w, request, errTooMany(h.most))
		default:
			serve(w, request)
		}
	}
}

// whole reads a body of JSON within documentBytes, before it serves the request.
func (h *handler) whole(serve http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		body := arrive(h.documents, paceOf(r), r.Body, editBytes+1)
		defer body.end()
		text, err := body.payload(r.Context(), defaultTimeout)
		if err != nil || len(text) > editBytes {
			abandon(w)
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
