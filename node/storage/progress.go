package storage

import (
	"io"
	"sync/atomic"
	"time"
)

// Standstill returns the time since the disk has last taken a piece of the log, or since Open. A piece is
// about 256 KiB of entries, or a stretch of the zeros for a new file. While a Force waits, a long
// standstill tells a hung disk from a busy one. It is safe for concurrent use.
func (s *Storage) Standstill() time.Duration { return s.forcer.log.progress.standstill() }

// progress remembers when the disk has last taken a piece. It is safe for concurrent use.
type progress struct {
	origin     time.Time
	last       atomic.Int64 // A duration since origin.
	awaitsFile atomic.Bool  // The writer of the log waits until a file is filled.
}

func newProgress() *progress { return &progress{origin: time.Now()} }

func (p *progress) note() { p.last.Store(int64(time.Since(p.origin))) }

// noteZeros counts the filling of a file only while the log waits for it. Otherwise it could hide a hung
// fsync of the active segment.
func (p *progress) noteZeros() {
	if p.awaitsFile.Load() {
		p.note()
	}
}

func (p *progress) standstill() time.Duration {
	last := time.Duration(p.last.Load())
	return time.Since(p.origin) - last
}

// notingWriter counts each finished write as progress. A write into the page cache ends on a hung disk too,
// but the fsync behind it does not.
type notingWriter struct {
	file     io.WriterAt
	progress *progress
}

// WriteAt implements io.WriterAt.
func (w notingWriter) WriteAt(p []byte, at int64) (int, error) {
	defer w.progress.note()
	return w.file.WriteAt(p, at)
}

// writer returns the writer for the file of the active segment.
func (l *forcedLog) writer() io.WriterAt { return notingWriter{l.fsyncs.writerOf(l.file), l.progress} }

// longForce is the most bytes that an fsync writes without a sign of progress. Usual forces are shorter, and
// so cost no further system call.
const longForce = 2 * flushBytes

// syncData is the fsync of the active segment. One long fsync would look like a hang, so the page cache first
// writes a long force in pieces.
func (l *forcedLog) syncData() error {
	from, to := l.w.synced, l.w.position()
	fsyncIsOff := l.spares.unfilled
	if to-from > longForce && !fsyncIsOff {
		if err := writeBack(l.file, from, to, l.progress); err != nil {
			return err
		}
	}
	defer l.progress.note()
	return l.file.SyncData()
}
