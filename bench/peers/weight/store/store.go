package store

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"strconv"
	"syscall"
	"time"
)

// Config describes a process.
type Config struct {
	Index int
	Dir   string
	Peers []string
}

// Store is a replica of a map.
type Store interface {
	// Set is called at the leader. A key has no "=".
	Set(key, value string) error
	// Get reads the local state.
	Get(key string) string
	Leads() bool
}

// Status is the answer to GET /status.
type Status struct {
	Leads bool
	CPU   time.Duration // Since the start of the process.
}

// Serve opens the store that the arguments describe, and serves it until the standard input ends.
func Serve(open func(Config) (Store, error)) error {
	if len(os.Args) < 5 {
		return fmt.Errorf("arguments %q: expected INDEX DIR HTTP PEER PEER PEER", os.Args[1:])
	}
	index, err := strconv.Atoi(os.Args[1])
	if err != nil || index < 0 || index >= len(os.Args[4:]) {
		return fmt.Errorf("index %q: expected that of a peer, from 0", os.Args[1])
	}
	s, err := open(Config{index, os.Args[2], os.Args[4:]})
	if err != nil {
		return err
	}
	ended := make(chan error, 2)
	go func() { ended <- http.ListenAndServe(os.Args[3], routes(s)) }()
	go func() {
		_, err := io.Copy(io.Discard, os.Stdin)
		ended <- err
	}()
	return <-ended
}

func routes(s Store) http.Handler {
	mux := http.NewServeMux()
	handle := func(pattern string, serve func(*http.Request) (any, error)) {
		mux.HandleFunc(pattern, func(w http.ResponseWriter, q *http.Request) {
			answer, err := serve(q)
			if err != nil {
				http.Error(w, err.Error(), http.StatusServiceUnavailable)
				return
			}
			_ = json.NewEncoder(w).Encode(answer) // The client may be gone.
		})
	}
	handle("PUT /keys/{key}/{value}", func(q *http.Request) (any, error) {
		return q.PathValue("value"), s.Set(q.PathValue("key"), q.PathValue("value"))
	})
	handle("GET /keys/{key}", func(q *http.Request) (any, error) { return s.Get(q.PathValue("key")), nil })
	handle("GET /status", func(*http.Request) (any, error) {
		var used syscall.Rusage
		err := syscall.Getrusage(syscall.RUSAGE_SELF, &used)
		return Status{s.Leads(), time.Duration(used.Utime.Nano() + used.Stime.Nano())}, err
	})
	return mux
}
