package api

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"time"

	"paxon/internal/text"
	"paxon/process"
)

// askPeers returns what the peers say about themselves, if a request has asked for that. A client without
// credentials gets nothing, and causes no packet.
func (h *handler) askPeers(r *http.Request) (map[process.ID]json.RawMessage, error) {
	if !r.URL.Query().Has("others") {
		return nil, nil
	}
	asked := r.URL.Query().Get("others")
	within, err := time.ParseDuration(asked)
	if err != nil || within <= 0 {
		return nil, malformed("query others: %.40q: expected a time to wait for the peers, such as 1s", asked)
	}
	if h.guard.withheld(r) != "" {
		return nil, nil
	}
	return h.services.Inquiries.Ask(r.Context(), within), nil
}

// describe is the inquiry.Describe of a process with an API.
func (h *handler) describe(ctx context.Context) (any, error) {
	out, err := h.ownStatus(ctx, func(err error) error { return errors.New(text.Brief(err.Error())) })
	if err != nil {
		return nil, err
	}
	return out, h.monitor.Err() // The reason of a failure goes only into the log.
}
