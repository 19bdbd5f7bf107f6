package api

import (
	"context"
	"net/http"
	"time"

	"paxon/internal/budget"
)

const (
	// paceTime is the lag at which a client loses a share for which another one waits.
	paceTime = 2 * budget.MemoryLag
	// farewellTime is how long a client that is closed may take to read the reason.
	farewellTime = time.Second
	// endTime is how long a server of the program may take to write the end of an answer. No pace sees that.
	endTime = 10 * time.Minute
)

func newBudget(size int) *budget.Budget {
	b := budget.New(size)
	b.Lag = paceTime
	return b
}

// deadlines are those of a connection or of a request.
type deadlines interface {
	SetReadDeadline(t time.Time) error
	SetWriteDeadline(t time.Time) error
}

// newPace adds a client to the crowd. The caller removes it.
func (h *handler) newPace(of deadlines, address string) *budget.Pace {
	p := &budget.Pace{Interrupt: func() {
		h.meter.slow.Inc()
		now := time.Now()
		if h.warned.Swap(now.Unix()) != now.Unix() {
			h.monitor.Log().WithField("client", address).Warn(
				"closed a slow HTTP client that holds up others")
		}
		_, _ = of.SetReadDeadline(now), of.SetWriteDeadline(now.Add(farewellTime)) // It may have gone.
	}}
	h.crowd.Join(p)
	return p
}

type paceKey struct{}

// paceOf returns the pace of a request's client.
func paceOf(r *http.Request) *budget.Pace {
	if c := connectionOf(r); c != nil {
		return c.pace
	}
	return r.Context().Value(paceKey{}).(*budget.Pace)
}

// paced gives each request a pace. In a Server that is the one of its connection.
func (h *handler) paced(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if c := connectionOf(r); c != nil {
			c.pace.Reset()
			next.ServeHTTP(w, r)
			return
		}
		control := http.NewResponseController(w)
		_ = control.SetWriteDeadline(time.Time{}) // Not every ResponseWriter has deadlines.
		p := h.newPace(control, r.RemoteAddr)
		defer h.crowd.Leave(p)
		next.ServeHTTP(pacedAnswer{w, p}, r.WithContext(context.WithValue(r.Context(), paceKey{}, p)))
		if !p.Closed() {
			_ = control.SetWriteDeadline(time.Now().Add(endTime))
		}
	})
}

// pacedAnswer is an answer whose writes count for a pace.
type pacedAnswer struct {
	http.ResponseWriter
	pace *budget.Pace
}

func (w pacedAnswer) Write(p []byte) (int, error) { return w.pace.Write(w.ResponseWriter, p) }

// FlushError is for http.ResponseController, like Unwrap.
func (w pacedAnswer) FlushError() error {
	w.pace.Begin()
	defer w.pace.End(0)
	return http.NewResponseController(w.ResponseWriter).Flush()
}

func (w pacedAnswer) Unwrap() http.ResponseWriter { return w.ResponseWriter }
