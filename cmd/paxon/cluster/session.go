package cluster

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"paxon/client"
	"paxon/internal/wait"
	"paxon/tob"
)

// pause is the time before a session or a follower connects again.
const pause = 50 * time.Millisecond

// Window bounds the broadcasts of one client that have no answer yet. A further line waits while there are
// Lines of them, or Bytes in them.
type Window struct {
	Lines int
	Bytes int
}

// session is one client. It broadcasts at its home process, and at another one while its home is down.
type session struct {
	name    tob.Client
	home    *member
	members []*member // All, home first.
	window  Window
	given   *account
	times   *times
	keys    *Keys // Nil if lines are not signed.

	mu       sync.Mutex
	changed  *sync.Cond
	queue    []line // Lines without an answer, oldest first.
	bytes    int    // In queue.
	sent     int    // Number of lines of queue that were sent on the open stream.
	flushed  uint64 // The highest sequence that has left on any stream.
	leaving  bool   // Home is up again: no more lines are sent on this stream.
	finished bool   // No more lines will come.
}

type line struct {
	sequence uint64
	payload  []byte
}

func newSession(name tob.Client, members []*member, home int, w Window, t *times) *session {
	s := &session{
		name: name, home: members[home], window: w, given: newAccount(), times: t,
		members: append(slices.Clone(members[home:]), members[:home]...),
	}
	s.changed = sync.NewCond(&s.mu)
	return s
}

// push waits until the window has room for the first of some lines, and adds as many as fit.
func (s *session) push(ctx context.Context, payloads [][]byte) (taken int, _ error) {
	stop := context.AfterFunc(ctx, s.wake)
	defer stop()
	s.mu.Lock()
	defer s.mu.Unlock()
	for !s.fits(payloads[0]) {
		if ctx.Err() != nil {
			return 0, context.Cause(ctx)
		}
		s.changed.Wait()
	}
	for ; taken < len(payloads) && s.fits(payloads[taken]); taken++ {
		s.given.add(payloads[taken])
		s.queue = append(s.queue, line{s.given.count, payloads[taken]})
		s.bytes += len(payloads[taken])
	}
	s.changed.Broadcast()
	return taken, nil
}

func (s *session) fits(payload []byte) bool {
	return len(s.queue) < s.window.Lines && (s.bytes == 0 || s.bytes+len(payload) <= s.window.Bytes)
}

// awaitSent waits until each line has left on a stream, or is answered.
func (s *session) awaitSent(ctx context.Context) error {
	stop := context.AfterFunc(ctx, s.wake)
	defer stop()
	s.mu.Lock()
	defer s.mu.Unlock()
	for len(s.queue) > 0 && s.flushed < s.given.count && ctx.Err() == nil {
		s.changed.Wait()
	}
	return context.Cause(ctx)
}

// finish says that no more lines will come.
func (s *session) finish() { s.set(func() { s.finished = true }) }

func (s *session) wake() { s.set(func() {}) }

func (s *session) set(change func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	change()
	s.changed.Broadcast()
}

// run broadcasts until all lines are answered.
func (s *session) run(ctx context.Context) error {
	for {
		at, c, err := s.choose(ctx)
		if err != nil {
			return err
		}
		err = s.serve(ctx, at, c)
		switch {
		case ctx.Err() != nil:
			return context.Cause(ctx)
		case err != nil && !client.Retryable(err):
			return err
		case err == nil && s.done():
			return nil
		case err != nil:
			if err := wait.For(ctx, pause); err != nil {
				return err
			}
		}
	}
}

func (s *session) done() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.finished && len(s.queue) == 0
}

// choose returns the home process if it is up, and otherwise the next process that is.
func (s *session) choose(ctx context.Context) (*member, *client.Client, error) {
	for {
		_, _, changed := s.home.state()
		for _, m := range s.members {
			if c, _, _ := m.state(); c != nil {
				return m, c, nil
			}
		}
		// All are down. Look again after the pause, because any of them may be back first.
		timer := time.NewTimer(pause)
		select {
		case <-changed:
		case <-timer.C:
		case <-ctx.Done():
		}
		timer.Stop()
		if ctx.Err() != nil {
			return nil, nil, context.Cause(ctx)
		}
	}
}

// serve broadcasts at one process, beginning with the lines that have no answer yet. It returns when all
// lines are answered, when the process goes down, or when the home is back and this process has answered
// everything.
func (s *session) serve(ctx context.Context, at *member, c *client.Client) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	s.set(func() { s.sent, s.leaving = 0, false })
	stream, err := c.Stream(ctx, s.name)
	if err != nil {
		return err
	}
	stop := context.AfterFunc(ctx, s.wake)
	defer stop()
	var group sync.WaitGroup
	if at != s.home {
		group.Go(func() {
			if _, err := s.home.up(ctx); err == nil {
				s.set(func() { s.leaving = true })
			}
		})
	}
	group.Go(func() {
		// receive returns the same error once it notices that the connection is broken.
		if err := s.send(ctx, stream); err != nil {
			cancel()
		}
	})
	err = s.receive(at, stream)
	cancel()
	stream.Close()
	group.Wait()
	return err
}

// send sends the lines of the queue, and closes its side of the stream when take returns none.
func (s *session) send(ctx context.Context, stream *client.Stream) error {
	var lines []line
	for {
		if lines = s.take(ctx, lines[:0]); len(lines) == 0 {
			return stream.CloseSend()
		}
		for i, l := range lines {
			if i%stampedTogether == 0 {
				s.times.stamp(lines[min(i+stampedTogether, len(lines))-1].sequence)
			}
			if err := s.write(stream, l); err != nil {
				return err
			}
		}
		if err := stream.Flush(); err != nil {
			return err
		}
		s.set(func() { s.flushed = max(s.flushed, lines[len(lines)-1].sequence) })
		clear(lines)
	}
}

func (s *session) write(stream *client.Stream, l line) error {
	if s.keys == nil {
		return stream.Send(l.sequence, l.payload)
	}
	m := tob.Broadcast{Client: s.name, Sequence: l.sequence, Payload: l.payload}
	return stream.SendSigned(l.sequence, l.payload, s.keys.Sign(m))
}

// take waits for lines to send, and appends them to an empty slice. It returns none when the stream must end.
func (s *session) take(ctx context.Context, empty []line) []line {
	s.mu.Lock()
	defer s.mu.Unlock()
	for ctx.Err() == nil {
		switch {
		case s.leaving && s.sent == 0, s.finished && s.sent == len(s.queue):
			return nil
		case !s.leaving && s.sent < len(s.queue):
			unsent := s.queue[s.sent:]
			s.sent = len(s.queue)
			return append(empty, unsent...)
		}
		s.changed.Wait()
	}
	return nil
}

// receive handles answers until the stream ends.
func (s *session) receive(at *member, stream *client.Stream) error {
	var answers []client.Answer
	for {
		var err error
		answers, err = stream.ReceiveBatch(answers[:0])
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		s.set(func() {
			for i := 0; i < len(answers) && err == nil; i++ {
				err = s.settle(at, answers[i])
			}
		})
		if err != nil {
			return err
		}
	}
}

// settle removes the line that is answered from the queue. Answers come in order. The caller holds the lock.
func (s *session) settle(at *member, a client.Answer) error {
	if s.sent == 0 || a.Sequence != s.queue[0].sequence {
		expected := "no answer, as nothing was asked"
		if s.sent > 0 {
			expected = fmt.Sprintf("message %d of client %v", s.queue[0].sequence, s.name)
		}
		return &answerError{at.id, fmt.Sprintf("message %d", a.Sequence), expected}
	}
	if a.Status != tob.Delivered && a.Status != tob.Forgotten {
		return &client.NotDeliveredError{Client: s.name, Sequence: a.Sequence, Status: a.Status}
	}
	s.bytes -= len(s.queue[0].payload)
	s.queue[0] = line{}
	s.queue = s.queue[1:]
	s.sent--
	return nil
}
