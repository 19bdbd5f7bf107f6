package api

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"time"

	"paxon/internal/curable"
	"paxon/node"
)

const (
	joinPath = "/v1/join"
	// joinTime is how long a request waits for its edit. The newcomer then asks again, perhaps elsewhere.
	joinTime = 10 * time.Second
)

func (h *handler) join(w http.ResponseWriter, r *http.Request) {
	var a node.Applicant
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, editBytes)).Decode(&a); err != nil {
		answerError(w, malformed("the body: %w: expected the JSON of a node.Applicant", err))
		return
	}
	ctx, cancel := context.WithTimeout(r.Context(), joinTime)
	defer cancel()
	t, err := h.node.Admit(ctx, a)
	_, wrong := errors.AsType[*node.ConfigError](err)
	switch {
	case errors.Is(err, context.DeadlineExceeded):
		answerError(w, refusal(http.StatusGatewayTimeout, "unfinished", "%w", err))
	case wrong && curable.Is(err): // A certificate is outside its time, and the clock here may be wrong.
		answerError(w, refusal(http.StatusServiceUnavailable, "busy", "%w", err))
	case err != nil:
		answerError(w, editProblem(err, joinTime))
	default:
		answer(w, http.StatusOK, t)
	}
}
