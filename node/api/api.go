package api

import (
	"net/http"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/sync/semaphore"

	"paxon/node"
	"paxon/tob"
)

// The headers that make it safe to send a message again.
const (
	clientHeader   = "Paxon-Client"
	sequenceHeader = "Paxon-Sequence"
)

// broadcastPath is the path of the requests whose errors have an outcome.
const broadcastPath = "/v1/broadcast"

// msgpackType is the media type of streams.
const msgpackType = "application/msgpack"

// bodyBytes is the most bytes that the bodies of all broadcast requests take together.
const bodyBytes = 64 << 20

type handler struct {
	node   *node.Node
	bodies *semaphore.Weighted
}

// route is one kind of request. docs/api.md describes each.
type route struct {
	method, path string
	serve        http.HandlerFunc
	// always says that the request is also served on a connection beyond the limit.
	always bool
}

func (h *handler) routes() []route {
	return slices.Concat([]route{
		{http.MethodPost, "/v1/clients", h.clients, false},
		{http.MethodPost, broadcastPath, h.broadcast, false},
		{http.MethodPost, "/v1/stream", h.stream, false},
		{http.MethodGet, "/v1/deliveries", h.deliveries, false},
		{http.MethodGet, "/v1/status", h.status, true},
		{http.MethodGet, "/healthz", h.health, true},
		{http.MethodGet, "/readyz", h.ready, true},
	}, h.memberRoutes(), h.backupRoutes())
}

// New returns the API of a process.
func New(n *node.Node) http.Handler {
	h := &handler{n, semaphore.NewWeighted(max(bodyBytes, int64(n.PayloadLimit())))}
	mux, methods := http.NewServeMux(), map[string][]string{}
	var paths []string
	for _, r := range h.routes() {
		mux.HandleFunc(r.method+" "+r.path, refuseExcess(r))
		methods[r.path] = append(methods[r.path], r.method)
		if r.method == http.MethodGet {
			methods[r.path] = append(methods[r.path], http.MethodHead)
		}
		paths = append(paths, r.path)
	}
	for path, allowed := range methods {
		mux.HandleFunc(path, notAllowed(strings.Join(allowed, ", ")))
	}
	mux.HandleFunc("/", notFound(strings.Join(paths, ", ")))
	origins := http.NewCrossOriginProtection()
	origins.SetDenyHandler(http.HandlerFunc(foreign))
	return origins.Handler(mux)
}

// foreign answers a browser that sends a request for a page of another origin.
func foreign(w http.ResponseWriter, r *http.Request) {
	refuse(w, r, refusal(http.StatusForbidden, "forbidden", "a browser has sent this for a page from %.80q: "+
		"expected a page from this address, or another program than a browser", r.Header.Get("Origin")))
}

func (h *handler) clients(w http.ResponseWriter, r *http.Request) {
	client, err := h.node.NewClient(r.Context())
	if err != nil {
		answerError(w, err)
		return
	}
	answer(w, http.StatusOK, struct {
		Client string `json:"client"`
	}{client.String()})
}

// clientOf reads the header with the client.
func clientOf(r *http.Request) (tob.Client, error) {
	client, err := tob.ParseClient(r.Header.Get(clientHeader))
	if err != nil {
		return tob.Client{}, malformed("header %s: %w", clientHeader, err)
	}
	if client.Process == 0 {
		return tob.Client{}, malformed("header %s: %v: expected a client that a process named, "+
			"by POST /v1/clients", clientHeader, client)
	}
	return client, nil
}

// messageOf reads the headers of a broadcast, which has both or neither.
func messageOf(r *http.Request) (tob.Broadcast, error) {
	sequence := r.Header.Get(sequenceHeader)
	if r.Header.Get(clientHeader) == "" && sequence == "" {
		return tob.Broadcast{}, nil
	}
	client, err := clientOf(r)
	if err != nil {
		return tob.Broadcast{}, err
	}
	number, err := strconv.ParseUint(sequence, 10, 64)
	if err != nil || number == 0 {
		return tob.Broadcast{}, malformed("header %s: %q: expected a number, 1 for the first message",
			sequenceHeader, sequence)
	}
	return tob.Broadcast{Client: client, Sequence: number}, nil
}
