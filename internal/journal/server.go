package journal

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"paxon/history/journals"
	"paxon/internal/wait"
	"paxon/machine"
	"paxon/node"
	"paxon/node/api"
	"paxon/seasons"
)

// The forms of the machine.
const (
	Memory  = "memory"
	Durable = "durable"
)

// Flag is the hidden flag of "paxon node" that takes a form.
const Flag = "journal"

// Server is a replica of a journal with its HTTP API.
type Server struct {
	http.Handler
	replica *machine.Replica[journal]
	journal journal
	forgets bool // Sessions expire, and results are dropped.
	closing wait.Closing
	leading sync.Once            // Lead runs from the first request for its job on.
	job     atomic.Pointer[job]  // Nil while the replica holds no term.
	skew    atomic.Pointer[skew] // Nil before the first step of the clock.
}

// Open starts a process with one form of the machine. With forgets it keeps only a few sessions and results,
// and its cluster begins without a FirstVersion.
func Open(process node.Config, form string, forgets bool) (*Server, error) {
	s := &Server{forgets: forgets}
	switch form {
	case Memory:
		s.journal = &memory{}
	case Durable:
		s.journal = &durable{padding: durablePadding, dir: Dir(process.Dir)}
	default:
		return nil, fmt.Errorf("journal %q: expected %s or %s", form, Memory, Durable)
	}
	c := shrink(process, forgets)
	if !process.Byzantine() {
		c.Clock = s.now
	}
	var err error
	if c.Version, err = installed(process.Dir); err != nil {
		return nil, err
	}
	if s.replica, err = machine.Open(c, s.journal); err != nil {
		return nil, errors.Join(s.blame(err), s.journal.Close())
	}
	mux := http.NewServeMux()
	routes := api.New(s.replica.Node())
	mux.Handle("GET /", routes)
	mux.Handle("POST /v1/members", routes)
	mux.Handle("POST /v1/join", routes)
	mux.HandleFunc("POST "+path+"{kind}", s.serve)
	mux.HandleFunc("POST "+path+string(Tail), s.serveTail)
	mux.HandleFunc("GET "+backupPath, s.serveBackup)
	s.Handler = mux
	return s, nil
}

// shrink sets limits that a few dozen commands reach. Its rate lets faults hit a transfer.
func shrink(process node.Config, forgets bool) machine.Config {
	if process.Options == nil {
		process.Options = new(seasons.DefaultOptions())
		process.Options.Limits.CheckpointBytes, process.Options.Limits.CheckpointBatches = 64<<10, 32
	}
	process.RetainBytes, process.Storage.SegmentBytes = 16<<10, 256<<10
	c := machine.Config{Node: process, ImageBytes: 16 << 10, ImageRate: 8 << 20, Silence: 3 * time.Second}
	c.FirstVersion, c.TermTimeout = OldestVersion, 300*time.Millisecond
	if forgets {
		c.FirstVersion, c.Sessions, c.ResultBytes, c.ReplyBytes = 0, 6, 64, 128
	}
	return c
}

// Done is closed once the replica has stopped.
func (s *Server) Done() <-chan struct{} { return s.replica.Done() }

// Close stops the replica, and returns its failure if there was one.
func (s *Server) Close() error { return s.closing.Do(s.release) }

func (s *Server) release() error {
	err := s.replica.Close()
	return errors.Join(s.blame(err), s.journal.Close())
}

// blame adds the violated property to the failure of a replica.
func (s *Server) blame(err error) error {
	if _, differs := errors.AsType[*machine.DiffersError](err); differs {
		return fmt.Errorf("violation of %s: %w", journals.Sameness(s.journal.content().restored), err)
	}
	if _, early := errors.AsType[*machine.TooOldError](err); early {
		return fmt.Errorf("violation of SM7 Agreed: a version has not waited for this replica: %w", err)
	}
	return err
}

func (s *Server) serve(w http.ResponseWriter, r *http.Request) {
	reply := Reply{Outcome: journals.NoEffect, Ticket: r.URL.Query().Get("ticket")}
	command, err := io.ReadAll(http.MaxBytesReader(w, r.Body, int64(s.replica.CommandLimit())))
	if err == nil {
		err = s.answer(r.Context(), journals.Kind(r.PathValue("kind")), command, &reply)
	}
	if err != nil {
		reply.Error = err.Error()
	} else {
		reply.Outcome = journals.Done
	}
	_, _ = w.Write(encode(reply)) // The client may be gone.
}

func (s *Server) serveTail(w http.ResponseWriter, r *http.Request) {
	from, _ := strconv.Atoi(r.URL.Query().Get("from")) // Without a number it is 0.
	reply := Reply{Outcome: journals.Done}
	_, err := s.replica.View(func(j journal) {
		if entries := j.content().entries; 0 <= from && from < len(entries) {
			reply.Entries = entries[from:]
		}
	})
	if err != nil {
		reply.Outcome, reply.Error = journals.NoEffect, err.Error()
	}
	_, _ = w.Write(encode(reply)) // The client may be gone.
}

func (s *Server) answer(ctx context.Context, kind journals.Kind, command []byte, reply *Reply) (err error) {
	see := func(j journal) {
		m := j.content()
		reply.State, reply.Restored = m.state, m.restored
		if kind == Whole {
			reply.Entries = m.entries
		}
	}
	running := s.job.Load()
	if running != nil {
		reply.Job = running.Job
	}
	switch kind {
	case journals.Do:
		return s.do(ctx, s.replica.Do, command, reply)
	case InTerm:
		s.leading.Do(func() { go s.lead() })
		if running == nil {
			return errors.New("the replica holds no term")
		}
		return s.do(ctx, running.term.Do, command, reply)
	case AsLeader:
		return s.asLeader(ctx, command, reply)
	case Step:
		return s.step(ctx, command)
	case journals.Read, Whole:
		return s.replica.Read(ctx, see)
	case journals.View:
		reply.Status, err = s.replica.Status(ctx)
		if err == nil {
			reply.At, err = s.replica.View(see)
		}
		return err
	case Session:
		session, err := s.replica.Session(ctx)
		if err == nil {
			reply.Ticket = string(session.Ticket())
		}
		return err
	}
	return fmt.Errorf("request %.20q: expected do, term, leader, step, read, whole, tail, view or session",
		kind)
}

// sender is Replica.Do or Term.Do.
type sender func(ctx context.Context, command []byte) (machine.Result, error)

// do applies a command by send, or in a session if the reply has a ticket.
func (s *Server) do(ctx context.Context, send sender, command []byte, reply *Reply) (err error) {
	var result machine.Result
	var session *machine.Session
	if reply.Ticket == "" {
		result, err = send(ctx, command)
	} else if session, err = s.replica.Resume([]byte(reply.Ticket)); err == nil {
		result, err = session.Do(ctx, command)
		reply.Ticket = string(session.Ticket())
	}
	switch {
	case err == nil:
		// It only names the property in a violation, so a replica that has stopped may leave it out.
		_, _ = s.replica.View(func(j journal) { reply.Restored = j.content().restored })
		err = json.Unmarshal(result.Value, &reply.State)
		reply.At, reply.Wrong = result.At, err != nil
	case errors.Is(err, machine.ErrSessionExpired):
		reply.Outcome, reply.Ticket, reply.Wrong = journals.Unknown, "", !s.forgets
	case errors.Is(err, machine.ErrUnknown):
		reply.Outcome = journals.Unknown
	case errors.Is(err, machine.ErrResultGone):
		reply.Outcome, reply.Wrong = journals.Gone, session != nil && !s.forgets
	default:
		reply.Wrong = errors.Is(err, machine.ErrTicketUsed) || !errors.Is(err, machine.ErrNoEffect)
	}
	return err
}
