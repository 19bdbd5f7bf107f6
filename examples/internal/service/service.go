package service

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/signal"
	"syscall"
	"time"

	"paxon/machine"
	"paxon/node"
	"paxon/node/api"
)

// patience is the longest time that a request takes to arrive, or waits for the cluster.
const patience = 30 * time.Second

// ErrMalformed matches the errors of requests that no process would accept.
var ErrMalformed = errors.New("malformed request")

// Routes has a function for each pattern of an http.ServeMux. Its answer is sent as JSON.
type Routes map[string]func(*http.Request) (answer any, err error)

// Main runs the process whose configuration the program's argument names, until SIGINT or SIGTERM.
// It returns the exit status.
func Main[M machine.Machine](m M, routes func(*machine.Replica[M]) Routes) int {
	args, err := Parse(os.Args[1:])
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 2
	}
	signal.Ignore(syscall.SIGPIPE)
	if err := serve(args, m, routes); err != nil {
		time.AfterFunc(time.Second, func() { os.Exit(1) }) //nolint:revive // The pipe may be full.
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	return 0
}

func serve[M machine.Machine](args Arguments, m M, routes func(*machine.Replica[M]) Routes) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	listener, err := api.Listen(args.Config.API)
	if err != nil {
		return err
	}
	r, err := machine.Open(machine.Config{Node: args.Config}, m)
	if err != nil {
		return errors.Join(err, listener.Close())
	}
	own := args.guard(r.Node(), routes(r).handler())
	handler := beside(own, api.NewReplica(r))
	server := &http.Server{Handler: handler, ReadTimeout: patience}
	served := make(chan error, 1)
	go func() { served <- server.Serve(listener) }()
	select {
	case <-ctx.Done():
	case <-r.Done(): // Close returns the reason.
	case err = <-served:
	}
	return errors.Join(err, r.Close(), server.Close())
}

// guard protects the program's routes.
func (a Arguments) guard(n *node.Node, own http.Handler) http.Handler {
	if a.TokenForAll {
		return api.Guard(n, own)
	}
	return api.GuardOpen(n, own)
}

// beside serves the program's routes beside those of the operator.
func beside(own, operator http.Handler) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("/", own)
	for _, path := range []string{"/v1/", "/metrics", "/healthz", "/readyz"} {
		mux.Handle(path, operator)
	}
	return mux
}

// handler serves the routes.
func (routes Routes) handler() http.Handler {
	mux := http.NewServeMux()
	for pattern, route := range routes {
		mux.HandleFunc(pattern, func(w http.ResponseWriter, q *http.Request) {
			ctx, cancel := context.WithTimeout(q.Context(), patience)
			defer cancel()
			answer, err := route(q.WithContext(ctx))
			if err != nil {
				http.Error(w, err.Error(), statusOf(err))
				return
			}
			w.Header().Set("Content-Type", "application/json")
			_ = json.NewEncoder(w).Encode(answer) // The client may be gone.
		})
	}
	return http.NewCrossOriginProtection().Handler(mux)
}

func statusOf(err error) int {
	switch {
	case errors.Is(err, ErrMalformed):
		return http.StatusBadRequest
	case errors.Is(err, machine.ErrSessionExpired), errors.Is(err, machine.ErrTicketUsed):
		return http.StatusConflict
	case errors.Is(err, machine.ErrResultGone):
		return http.StatusGone
	case errors.Is(err, machine.ErrUnknown):
		return http.StatusGatewayTimeout
	}
	return http.StatusServiceUnavailable
}
