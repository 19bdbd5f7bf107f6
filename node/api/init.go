package api

import (
	"context"
	"net/http"

	"paxon/internal/envelope"
)

// initialize lets a founder found its cluster, and answers as founding does.
func (h *handler) initialize(w http.ResponseWriter, r *http.Request) {
	err := h.monitor.Init()
	switch {
	case h.monitor.Err() != nil:
		answerError(w, h.shownError(r, h.monitor.Err()))
	case err != nil:
		answerError(w, refusal(http.StatusConflict, "not founded", "%w", err))
	default:
		h.founding(w, r)
	}
}

// founding tells how far the process is from being ready.
func (h *handler) founding(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), healthTime)
	defer cancel()
	state := envelope.Founding{AwaitsInit: h.monitor.AwaitsInit()}
	if err := h.monitor.Ready(ctx); err != nil {
		state.Problem = h.shownError(r, err).Error()
	}
	answer(w, http.StatusOK, state)
}
