package logqueue

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/sirupsen/logrus"

	"paxon/internal/wait"
)

// Bytes bounds the lines that wait in a Queue.
const Bytes = 1 << 20

const (
	// settleTime is how far a log may lag for Settle to wait for it.
	settleTime = time.Second
	// Drain waits drainTime for all lines, and then lastTime for the lastLines newest ones.
	drainTime = 2 * time.Second
	lastTime  = time.Second
	lastLines = 4
)

// Queue holds the lines that a logger has not taken yet. Its methods are safe for concurrent use.
type Queue struct {
	to    *logrus.Entry
	front *logrus.Logger

	dropped atomic.Uint64
	failed  atomic.Bool // The line that is being written is lost.
	written wait.Event  // Fires after each line.

	mu       sync.Mutex
	lines    []line
	bytes    int       // Of lines.
	added    uint64    // How many lines have come.
	done     uint64    // The lines up to this number are written or dropped.
	untold   uint64    // Dropped lines that the log does not mention yet.
	running  bool      // The goroutine that writes.
	oldest   time.Time // When the line came that is being written, or is next.
	hopeless bool      // Drain has given up, and no line was written since.
}

type line struct {
	*logrus.Entry
	bytes int
}

// Dropped counts the lines that were lost.
func (q *Queue) Dropped() uint64 { return q.dropped.Load() }

// Failed counts the line that is being written as dropped. The logger behind the queue calls it.
func (q *Queue) Failed() { q.failed.Store(true) }

func (q *Queue) add(l line) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for len(q.lines) > 0 && q.bytes+l.bytes > Bytes {
		q.drop()
	}
	q.lines, q.bytes, q.added = append(q.lines, l), q.bytes+l.bytes, q.added+1
	if !q.running {
		q.running, q.oldest = true, time.Now()
		go q.run()
	}
}

// take removes the oldest line.
func (q *Queue) take() line {
	l := q.lines[0]
	q.lines[0], q.lines, q.bytes = line{}, q.lines[1:], q.bytes-l.bytes
	return l
}

func (q *Queue) drop() {
	q.take()
	q.untold++
	q.dropped.Add(1)
}

// run writes lines until none is left.
func (q *Queue) run() {
	defer catchBrokenPipes()()
	q.mu.Lock()
	defer q.mu.Unlock()
	for len(q.lines) > 0 {
		l, untold := q.take(), q.untold
		number := q.added - uint64(len(q.lines))
		q.untold, q.oldest = 0, l.Time
		q.mu.Unlock()
		if untold > 0 && q.write(q.notice(untold, l.Time)) {
			untold = 0
		}
		if !q.write(l.Entry) {
			untold++
			q.dropped.Add(1)
		}
		q.mu.Lock()
		q.untold, q.done, q.hopeless = q.untold+untold, number, false
		q.written.Fire()
	}
	q.lines, q.running = nil, false
}

func (q *Queue) write(e *logrus.Entry) (written bool) {
	e.Logger = q.to.Logger
	e.Log(e.Level, e.Message)
	return !q.failed.Swap(false)
}

// notice is the line that stands for dropped ones.
func (q *Queue) notice(lines uint64, at time.Time) *logrus.Entry {
	e := q.to.WithField("lines", lines).WithTime(at)
	e.Level = max(logrus.ErrorLevel, min(logrus.WarnLevel, q.Level()))
	e.Message = "log lines were dropped: the log was closed, or too slow"
	return e
}

// Settle waits until the lines so far are written, as long as the log lags by less than a second.
func (q *Queue) Settle() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.await(min(settleTime, time.Until(q.oldest.Add(settleTime))))
}

// Drain waits until the lines so far are written, before an exit. A slow log gets only the newest ones. Drain
// does not wait a second time for a log that is still blocked.
func (q *Queue) Drain() {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.hopeless || q.await(drainTime) {
		return
	}
	for len(q.lines) > lastLines {
		q.drop()
	}
	before := q.done
	q.hopeless = !q.await(lastTime) && q.done == before
}

// await waits until the lines so far are done, or a time has passed. It releases the lock meanwhile.
func (q *Queue) await(limit time.Duration) (done bool) {
	timer := time.NewTimer(limit)
	defer timer.Stop()
	last := q.added
	for late := false; q.done < last && !late; {
		written := q.written.Watch()
		q.mu.Unlock()
		select {
		case <-written:
		case <-timer.C:
			late = true
		}
		q.mu.Lock()
	}
	return q.done >= last
}
