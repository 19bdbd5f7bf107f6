package api

import (
	"context"
	"net/http"
	"time"
)

// rewindTime is how long a request for a rewind may take.
const rewindTime = 10 * time.Second

// rewinder is the further method of a *machine.Replica.
type rewinder interface {
	RewindTime(ctx context.Context) (time.Duration, error)
}

// rewindRoutes has the route that sets the agreed time back, if the server offers that.
func (a Access) rewindRoutes() []route {
	if a.Rewind == nil {
		return nil
	}
	serve := func(w http.ResponseWriter, q *http.Request) {
		ctx, cancel := context.WithTimeout(q.Context(), rewindTime)
		defer cancel()
		by, err := a.Rewind(ctx)
		if err != nil {
			answerError(w, err)
			return
		}
		answer(w, http.StatusOK, map[string]float64{"seconds": by.Seconds()})
	}
	return []route{{method: http.MethodPost, path: "/v1/rewind", serve: serve}}
}
