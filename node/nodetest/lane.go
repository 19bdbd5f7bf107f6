package nodetest

import (
	"context"
	"io"
	"net"
	"os"
	"sync"
	"syscall"
	"time"

	"paxon/internal/wait"
)

// lane carries the data from one process to another. Its lock guards the streams on it as well.
type lane struct {
	mu      sync.Mutex
	changed sync.Cond
	cut     bool
	delay   time.Duration
}

func newLane() *lane {
	l := &lane{}
	l.changed.L = &l.mu
	return l
}

// change changes the lane or a stream, and wakes all goroutines that wait for a change.
func (l *lane) change(by func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	by()
	l.changed.Broadcast()
}

func (l *lane) isCut() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.cut
}

// await calls step, with the lock held, until that returns done. It does so after each change, and at the
// time until if step has returned one.
func (l *lane) await(step func(now time.Time) (done bool, until time.Time)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for {
		done, until := step(time.Now())
		if done {
			return
		}
		var timer *time.Timer
		if !until.IsZero() {
			timer = time.AfterFunc(time.Until(until), func() { l.change(func() {}) })
		}
		l.changed.Wait()
		if timer != nil {
			timer.Stop()
		}
	}
}

// open waits until the lane is not cut. The error is that of ctx.
func (l *lane) open(ctx context.Context) (err error) {
	defer context.AfterFunc(ctx, func() { l.change(func() {}) })()
	l.await(func(time.Time) (bool, time.Time) {
		err = wait.Cause(ctx)
		return err != nil || !l.cut, time.Time{}
	})
	return err
}

// streamBytes is the most bytes of a stream that are written and not yet read.
const streamBytes = 256 << 10

// stream is one direction of a connection. Its data arrives in order. While the lane is cut the data waits,
// like that which TCP retransmits.
type stream struct {
	lane    *lane
	pieces  []piece
	size    int
	ended   bool // The writer has closed: the last piece is the end.
	refused bool // The reader has closed.

	readBy, writeBy time.Time
}

// piece is bytes in flight. One without any is the end of the stream.
type piece struct {
	due   time.Time
	bytes []byte
}

// send adds a piece, which arrives after all earlier ones.
func (s *stream) send(now time.Time, bytes []byte) {
	due := now.Add(s.lane.delay)
	if last := len(s.pieces) - 1; last >= 0 && due.Before(s.pieces[last].due) {
		due = s.pieces[last].due
	}
	s.pieces = append(s.pieces, piece{due, bytes})
	s.size += len(bytes)
	s.lane.changed.Broadcast()
}

// read waits until at least one byte has arrived, and returns what there is.
func (s *stream) read(p []byte) (n int, err error) {
	s.lane.await(func(now time.Time) (bool, time.Time) {
		switch {
		case s.refused:
			err = net.ErrClosed
		case passed(s.readBy, now):
			err = os.ErrDeadlineExceeded
		case s.lane.cut || len(s.pieces) == 0:
			return false, s.readBy
		case s.pieces[0].due.After(now):
			return false, earlier(s.pieces[0].due, s.readBy)
		case len(s.pieces[0].bytes) == 0:
			err = io.EOF
		default:
			n = s.take(p)
		}
		return true, time.Time{}
	})
	return n, err
}

// take copies from the first piece.
func (s *stream) take(p []byte) int {
	first := &s.pieces[0]
	n := copy(p, first.bytes)
	if first.bytes = first.bytes[n:]; len(first.bytes) == 0 {
		s.pieces[0] = piece{}
		s.pieces = s.pieces[1:]
	}
	s.size -= n
	s.lane.changed.Broadcast()
	return n
}

// write sends all of p, and waits while the stream is full.
func (s *stream) write(p []byte) (n int, err error) {
	s.lane.await(func(now time.Time) (bool, time.Time) {
		switch {
		case s.ended:
			err = net.ErrClosed
		case passed(s.writeBy, now):
			err = os.ErrDeadlineExceeded
		case s.refused && !s.lane.cut: // Over a lane that is cut the writer cannot learn it.
			err = syscall.EPIPE
		default:
			if room := min(len(p)-n, streamBytes-s.size); room > 0 {
				s.send(now, append([]byte(nil), p[n:n+room]...))
				n += room
			}
			return n == len(p), s.writeBy
		}
		return true, time.Time{}
	})
	return n, err
}

// end closes the stream for its writer.
func (s *stream) end() {
	s.lane.change(func() {
		if !s.ended {
			s.ended = true
			s.send(time.Now(), nil)
		}
	})
}

// refuse closes the stream for its reader.
func (s *stream) refuse() { s.lane.change(func() { s.refused = true }) }

// passed says whether a deadline has passed. The zero time is none.
func passed(deadline, now time.Time) bool { return !deadline.IsZero() && !now.Before(deadline) }

// earlier returns the earlier of two times. The second may be zero, which is none.
func earlier(a, b time.Time) time.Time {
	if b.IsZero() || a.Before(b) {
		return a
	}
	return b
}
