package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"time"
	"unicode/utf8"

	"paxon/machine"
	"paxon/node/api"
)

// longestName bounds the name of a task, in bytes.
const longestName = 128

// server answers the clients at one process.
type server struct{ replica *machine.Replica[scheduler] }

// routes serves the clients, and the operator: status, metrics, members, joins and backups.
func routes(r *machine.Replica[scheduler]) http.Handler {
	s, mux := server{r}, http.NewServeMux()
	handle := func(pattern string, serve http.HandlerFunc) {
		mux.Handle(pattern, http.TimeoutHandler(serve, patience, "no majority answers: repeat the request\n"))
	}
	handle("PUT /tasks/{name}", s.put)
	handle("DELETE /tasks/{name}", s.remove)
	handle("GET /tasks", s.list)
	mux.Handle("/", api.NewReplica(r))
	return api.Guard(r.Node(), mux)
}

func (s server) put(w http.ResponseWriter, q *http.Request) {
	verb, after, every := add, q.FormValue("after"), q.FormValue("every")
	if every != "" {
		verb = repeat
	}
	d, err := time.ParseDuration(cmp.Or(after, every))
	if err != nil || after != "" && every != "" {
		reason := fmt.Sprintf("after=%.20q, every=%.20q: expected one of them, such as 1m30s", after, every)
		http.Error(w, reason, http.StatusBadRequest)
		return
	}
	s.change(w, q, request{Verb: verb, Name: q.PathValue("name"), After: d})
}

func (s server) remove(w http.ResponseWriter, q *http.Request) {
	s.change(w, q, request{Verb: remove, Name: q.PathValue("name")})
}

func (s server) change(w http.ResponseWriter, q *http.Request, command request) {
	if len(command.Name) > longestName || !utf8.ValidString(command.Name) {
		reason := fmt.Sprintf("name %.20q: expected at most %d bytes of UTF-8", command.Name, longestName)
		http.Error(w, reason, http.StatusBadRequest)
		return
	}
	r, err := resultOf(s.replica.Do(q.Context(), encode(command)))
	if r.Refused != "" {
		http.Error(w, r.Refused, http.StatusConflict)
		return
	}
	answer(w, r, err)
}

func (s server) list(w http.ResponseWriter, q *http.Request) {
	var all schedule
	err := s.replica.Read(q.Context(), func(m scheduler) { all = maps.Clone(m.tasks()) })
	answer(w, all, err)
}

func answer(w http.ResponseWriter, value any, err error) {
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(value) // The client may be gone.
}
