package main

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"

	"paxon/examples/internal/service"
	"paxon/machine"
)

func main() { os.Exit(run(defaultCommitAt)) }

// run returns the exit status of the process.
func run(commitAt int) int {
	b, err := bankOf(os.Args[1:])
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 2
	}
	b.commitAt = commitAt
	status := service.Main(b, routes) // It opens the replica, and closes it.
	if err := b.Close(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	return status
}

// bankOf opens the database of the process that the arguments name. It lies beside the data directory.
func bankOf(args []string) (*bank, error) {
	parsed, err := service.Parse(args)
	if err != nil {
		return nil, err
	}
	dir, err := filepath.Abs(parsed.Config.Dir)
	if err != nil {
		return nil, err
	}
	if err := makeFolder(filepath.Dir(dir)); err != nil {
		return nil, err
	}
	return newBank(dir + ".db")
}

// makeFolder is an os.MkdirAll whose folders survive a power failure.
func makeFolder(name string) error {
	if _, err := os.Stat(name); !errors.Is(err, os.ErrNotExist) {
		return err
	}
	parent := filepath.Dir(name)
	if err := makeFolder(parent); err != nil {
		return err
	}
	return errors.Join(os.MkdirAll(name, 0o700), syncFolder(parent))
}

// answer is a result, with the ticket for the client's next command if this one had a ticket.
type answer struct {
	Result string `json:"result,omitempty"`
	Ticket string `json:"ticket,omitempty"`
}

// server answers the requests at one process.
type server struct{ replica *machine.Replica[*bank] }

func routes(r *machine.Replica[*bank]) service.Routes {
	s := server{r}
	return service.Routes{
		"POST /sessions":       s.begin,
		"POST /commands":       s.do,
		"GET /accounts/{name}": s.show,
		"POST /truncate":       func(q *http.Request) (any, error) { return r.Truncate(q.Context()) },
		"GET /status":          func(q *http.Request) (any, error) { return r.Status(q.Context()) },
	}
}

func (s server) begin(q *http.Request) (any, error) {
	session, err := s.replica.Session(q.Context())
	if err != nil {
		return nil, err
	}
	return answer{Ticket: string(session.Ticket())}, nil
}

func (s server) do(q *http.Request) (any, error) {
	command, err := io.ReadAll(io.LimitReader(q.Body, maxCommandBytes+1)) // The bank refuses a longer one.
	if err != nil {
		return nil, fmt.Errorf("%w: %w", service.ErrMalformed, err)
	}
	if q.URL.RawQuery == "" {
		done, err := s.replica.Do(q.Context(), command)
		return answer{Result: string(done.Value)}, err
	}
	session, err := s.replica.Resume([]byte(q.URL.Query().Get("ticket")))
	if err != nil {
		return nil, fmt.Errorf("%w: %w", service.ErrMalformed, err)
	}
	done, err := session.Do(q.Context(), command)
	return answer{Result: string(done.Value), Ticket: string(session.Ticket())}, err
}

func (s server) show(q *http.Request) (any, error) {
	var a account
	var failed error
	err := s.replica.Read(q.Context(), func(b *bank) { a, failed = b.lookUp(q.PathValue("name")) })
	return a, errors.Join(err, failed)
}
