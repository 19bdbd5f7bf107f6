package stream

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"paxon/internal/rows"
	"paxon/node/memory"
	"paxon/process"
	"paxon/seasons/table"
)

// ErrClosed is the error of a stream after Close.
var ErrClosed = errors.New("stream: closed")

// Stream is one process of a stream. Its methods are safe for concurrent use.
type Stream struct {
	config Config
	set    *memory.Set
	rows   *rows.Rows

	// A caller of Broadcast polls by itself, which saves two goroutine switches. It holds turn and mu for the
	// whole call. Between calls, the goroutine serve takes mu for each step.
	turn  chan struct{}
	calls atomic.Uint64
	mu    sync.Mutex
	log   *table.Log

	leader atomic.Uint32
	silent atomic.Uint64 // A bit for each process.

	stopped context.Context
	stop    context.CancelCauseFunc
	running sync.WaitGroup
	release func() error
}

// Open starts a process, or restarts it on its row. The caller must Close it. The error is one of
// memory.Open, a *table.CorruptError, or names a mistake in the configuration.
func Open(config Config) (*Stream, error) {
	config, err := config.withDefaults()
	if err != nil {
		return nil, err
	}
	s := &Stream{config: config, turn: make(chan struct{}, 1)}
	if s.set, s.rows, err = config.open(); err != nil {
		return nil, err
	}
	s.log = table.New(s.rows, func(p process.ID) bool { return !s.suspects(p) })
	if err := s.log.Err(); err != nil {
		return nil, errors.Join(err, s.set.Close())
	}
	s.stopped, s.stop = context.WithCancelCause(context.Background())
	s.release = sync.OnceValue(s.close)
	s.beat()
	s.running.Go(s.detect)
	s.running.Go(s.serve)
	return s, nil
}

// Leader is the process that leads or is taking over, as far as this one knows. It is 0 before the first.
func (s *Stream) Leader() process.ID { return process.ID(s.leader.Load()) }

// Done is closed when the process has stopped.
func (s *Stream) Done() <-chan struct{} { return s.stopped.Done() }

// Err is nil while the process runs. Afterwards it is ErrClosed or a *table.CorruptError.
func (s *Stream) Err() error { return context.Cause(s.stopped) } //nolint:forbidigo // It is no caller's.

// Close stops the process, and ends the broadcasts in flight. If it leads, another one takes over at once.
func (s *Stream) Close() error { return s.release() }

func (s *Stream) close() error {
	s.stop(ErrClosed)
	s.rows.Wake()
	s.running.Wait()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.rows.Beat(s.config.Process).Add(1)
	s.rows.WakeOthers()
	return s.set.Close()
}

// step polls once, and delivers. It reports whether anything has changed. The caller holds mu.
func (s *Stream) step() (changed bool) {
	if s.stopped.Err() != nil {
		return true
	}
	changed = s.log.Poll()
	changed = s.elect() || changed
	if leader := s.log.Leader(); leader != s.Leader() {
		if s.leader.Store(uint32(leader)); s.config.LeaderChanged != nil {
			s.config.LeaderChanged(leader)
		}
	}
	for e, ok := s.log.Next(); ok; e, ok = s.log.Next() {
		if changed = true; s.config.Deliver != nil {
			s.config.Deliver(e)
		}
	}
	s.log.Release(s.log.Cursor())
	if err := s.log.Err(); err != nil {
		s.stop(err)
	}
	return changed
}

// drowse arms the bell, and reports whether there is still nothing to do. The caller holds mu.
func (s *Stream) drowse() bool {
	s.rows.Arm()
	return !s.step()
}

// rest is how long serve stays away after a call of Broadcast, because the next one is likely to follow.
const rest = time.Millisecond

// serve polls while no caller does.
func (s *Stream) serve() {
	locked := func(f func() bool) bool {
		s.mu.Lock()
		defer s.mu.Unlock()
		return f()
	}
	var idle idler
	for calls := uint64(0); s.stopped.Err() == nil; {
		if now := s.calls.Load(); now != calls {
			calls = now
			time.Sleep(rest)
		} else if idle.tired(locked(s.step), s.config.Spin) && locked(s.drowse) {
			s.rows.Sleep(rows.Patience)
		}
	}
}
