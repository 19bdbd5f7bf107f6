package api

import (
	"errors"
	"fmt"
	"net/http"

	"paxon/internal/text"
	"paxon/node"
)

// This file says how much of a reason the status and the probes show. They may be public. But a warning and
// the failure of a process quote errors, which may have values of the state or paths of secrets.

// withheld returns where a client finds the reasons that it may not see. It is empty if the client sees them.
func (g *guard) withheld(r *http.Request) string {
	switch {
	case g.hideReasons:
		return "see its log"
	case g.credentials(http.Header{}, r) == nil:
		return ""
	case g.open():
		return "see its log"
	case g.verify == nil:
		return "send a valid token to see more, or see its log"
	case g.tokens.Required():
		return "send a valid token and client certificate to see more, or see its log"
	}
	return "send a valid client certificate to see more, or see its log"
}

// shownWarnings returns the warnings as a client may see them. Each kind stays.
func (h *handler) shownWarnings(r *http.Request, warnings map[string]string) map[string]string {
	if len(warnings) == 0 {
		return nil
	}
	advice := h.guard.withheld(r)
	if advice == "" {
		return warnings
	}
	kinds := map[string]string{}
	for kind := range warnings {
		kinds[kind] = fmt.Sprintf("it has a warning of the kind %s: %s", kind, advice)
	}
	return kinds
}

// shownError returns an error of the monitor as a client may see it, in one bounded line. The errors of a
// process that runs, was closed or was removed are Paxon's own words, and every client sees them.
func (h *handler) shownError(r *http.Request, err error) error {
	shown := *problemOf(err)
	shown.err = errors.New(text.Brief(err.Error()))
	stopped := h.monitor.Err()
	if stopped == nil || errors.Is(stopped, node.ErrClosed) || errors.Is(stopped, node.ErrRemoved) {
		return &shown
	}
	if advice := h.guard.withheld(r); advice != "" {
		shown.err = fmt.Errorf("the process has stopped because of a failure: %s", advice)
	}
	return &shown
}
