package torture

import (
	"context"
	"errors"
	"sync"
	"time"

	"paxon/client"
	"paxon/cmd/paxon/cluster"
	"paxon/process"
)

// Machine is one start of a process that can be paused.
type Machine interface {
	cluster.Machine
	Pause()
	Resume()
}

// Ender is a Machine that can be stopped in order, as Restart, Damage and Edit need it.
type Ender interface {
	// End stops it and returns once it is gone. The error is not nil if it failed.
	End() error
}

// Filler is a Machine whose disk can be full, as Full needs it.
type Filler interface {
	// Fill limits the size of its files as long as it runs: writes beyond the limit fail.
	Fill(size uint64) error
}

// session is one start of a process, as its callers see it. Only that start answers the calls in a session:
// the next one begins once all calls have ended.
type session struct {
	process process.ID
	start   int // From 1.
	machine Machine
	client  *client.Client
	ctx     context.Context // Ends when the process is killed, or the round.
	end     context.CancelFunc
	paused  bool
	full    bool // It may end by itself.
	calls   sync.WaitGroup
}

// member is one process of the round, through all its starts.
type member struct {
	ctx   context.Context // Of the round.
	id    process.ID
	run   func(ctx context.Context, id process.ID) (Machine, error)
	died  func(error) // Called if it ends although it was not killed.
	name  string      // Empty unless it has joined. The lock of the operator guards it.
	risks int         // The open calls of round.risk. The lock of the round guards it.

	mu     sync.Mutex
	now    *session // Nil while it is down.
	starts int
	gone   bool // It does not come back, or is a spare that was not added.
	leaves bool // An edit removes it, so it may end by itself.
	// inOrder is the last start that was stopped in order, 0 if the storage was changed afterwards.
	inOrder int
	scarred bool // It has started with a damaged file, which was not put back.
}

// enlist starts a spare.
func (m *member) enlist(ctx context.Context) error {
	m.mu.Lock()
	m.gone = false
	m.mu.Unlock()
	return m.start(ctx)
}

// dismiss notes that an edit removes the process.
func (m *member) dismiss() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.leaves = true
}

// left reports whether a process has ended because it was removed. The caller holds the lock.
func (m *member) left(why error) bool { return m.leaves && errors.Is(why, cluster.ErrExited) }

// start starts the process, for the first time or again, unless it is gone.
func (m *member) start(ctx context.Context) error {
	if !m.alive() {
		return nil
	}
	machine, c, err := cluster.Connect(ctx, m.id, m.run)
	m.mu.Lock()
	defer m.mu.Unlock()
	switch {
	case m.left(err):
		return nil
	case err != nil:
		return err
	case m.gone:
		machine.Kill()
		c.Close()
		return nil
	}
	m.starts++
	s := &session{process: m.id, start: m.starts, machine: machine, client: c}
	s.ctx, s.end = context.WithCancel(m.ctx)
	m.now = s
	go m.watch(s)
	return nil
}

// watch reports a machine that ends although it was not killed.
func (m *member) watch(s *session) {
	<-s.machine.Done()
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.now == s && !s.full && !m.left(s.machine.Err()) {
		m.died(&cluster.DiedError{Process: m.id, Err: s.machine.Err()})
	}
}

// enter returns the current session for a call, nil if there is none. Call leave after the call.
func (m *member) enter() *session {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.now != nil {
		m.now.calls.Add(1)
	}
	return m.now
}

func (s *session) leave() { s.calls.Done() }

// status asks the process. Without an answer, the result has only a Problem.
func (m *member) status(patience time.Duration) client.Status {
	s := m.enter()
	if s == nil {
		return client.Status{Problem: "it is down"}
	}
	defer s.leave()
	ctx, cancel := context.WithTimeout(s.ctx, patience)
	defer cancel()
	status, err := s.client.Status(ctx)
	if err != nil {
		return client.Status{Problem: err.Error()}
	}
	return status
}

// kill kills the current session, and reports whether there was one.
func (m *member) kill(forGood bool) bool {
	m.mu.Lock()
	s := m.now
	m.now, m.gone = nil, m.gone || forGood
	m.mu.Unlock()
	if s == nil {
		return false
	}
	s.machine.Kill()
	s.close()
	return true
}

// close waits until all calls in a session whose machine is gone have ended.
func (s *session) close() {
	s.end()
	s.calls.Wait()
	s.client.Close()
}

// pause stops the current session with SIGSTOP, unless there is none or it is stopped already. resume
// continues it.
func (m *member) pause() (resume func(), paused bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	s := m.now
	if s == nil || s.paused {
		return nil, false
	}
	s.paused = true
	s.machine.Pause()
	return func() {
		m.mu.Lock()
		defer m.mu.Unlock()
		s.paused = false
		s.machine.Resume()
	}, true
}

// alive reports whether the process is running or will run again.
func (m *member) alive() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return !m.gone
}

// end stops the current session in order, and reports whether there was one that can be stopped so.
func (m *member) end() (ended bool, err error) {
	m.mu.Lock()
	s := m.now
	if s == nil || s.full {
		m.mu.Unlock()
		return false, nil
	}
	ender, can := s.machine.(Ender)
	if !can {
		m.mu.Unlock()
		return false, nil
	}
	m.now = nil
	m.mu.Unlock()
	err = ender.End()
	s.close()
	if err != nil {
		return true, &cluster.DiedError{Process: m.id, Err: err}
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.inOrder = s.start
	return true, nil
}

// endedInOrder reports whether a start was stopped in order, and the storage is unchanged since.
func (m *member) endedInOrder(start int) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return start > 0 && m.inOrder == start
}

// damaged records that the storage of the process, which is down, is changed.
func (m *member) damaged() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.inOrder = 0
}

// scar records that the process has started with a damaged file.
func (m *member) scar() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.scarred = true
}

func (m *member) isScarred() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.scarred
}

// fill limits the size of the files of the current session. It returns that session, nil if there is none
// that can be limited.
func (m *member) fill(size uint64) (*session, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	s := m.now
	if s == nil || s.full {
		return nil, nil
	}
	filler, can := s.machine.(Filler)
	if !can {
		return nil, nil
	}
	s.full = true
	return s, filler.Fill(size)
}

// present reports whether a session is the current one.
func (m *member) present(s *session) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.now == s
}
