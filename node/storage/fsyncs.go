package storage

import (
	"cmp"
	"io"
	"math/bits"
	"sync/atomic"
	"time"
)

const (
	// shortestBound is the upper bound of the first bucket of Fsyncs. Each further bound is twice as long.
	shortestBound = time.Millisecond / 16
	// fsyncBuckets is the number of buckets with a bound. The last bound is 8.192 s.
	fsyncBuckets = 18
)

// Fsyncs is a histogram of the durations of the log's fsyncs since Open. A duration includes the direct
// writes that the fsync covers, because these wait for the disk in its place.
type Fsyncs struct {
	// Buckets are in ascending order of their bounds. Count also includes the fsyncs beyond the last bound.
	Buckets []FsyncBucket
	Count   uint64
	Sum     time.Duration
	// Busy is how long the current write of the log has taken so far, with its fsync. It is 0 without one.
	Busy time.Duration
}

// FsyncBucket counts the fsyncs that took at most Bound.
type FsyncBucket struct {
	Bound time.Duration
	Count uint64
}

// Fsyncs returns the durations of fsyncs. It does not wait for the disk, and is safe for concurrent use.
func (s *Storage) Fsyncs() Fsyncs { return s.forcer.log.fsyncs.read() }

// fsyncTimer times one write at a time, without a lock or an allocation. Any goroutine may read it.
type fsyncTimer struct {
	origin time.Time
	direct time.Duration // Of the direct writes since the last fsync. Only the writer uses it.
	begun  atomic.Int64  // The time of the current write, 0 between writes.
	sum    atomic.Int64
	counts [fsyncBuckets + 1]atomic.Uint64

	probation probation // It belongs to the goroutine that uses the log.
}

// now is above 0.
func (t *fsyncTimer) now() time.Duration { return time.Since(t.origin) + 1 }

func (t *fsyncTimer) begin() { t.begun.Store(int64(t.now())) }

func (t *fsyncTimer) end() { t.begun.Store(0) }

// synced takes account of an fsync that ends now. The probation also counts the earlier part of the current
// write, because a throttled page cache holds a writer up as a slow fsync does.
func (t *fsyncTimer) synced(begun time.Duration) {
	now := t.now()
	took := now - begun
	writeBegun := cmp.Or(time.Duration(t.begun.Load()), begun)
	t.probation.note(max(took+t.direct, now-writeBegun))
	t.add(took)
}

// add counts an fsync.
func (t *fsyncTimer) add(took time.Duration) {
	took, t.direct = took+t.direct, 0
	t.sum.Add(int64(took))
	t.counts[min(bits.Len64(uint64(max(took-1, 0)/shortestBound)), fsyncBuckets)].Add(1)
}

// writerOf returns the writer for the file of a segment. Direct writes count towards the next fsync.
func (t *fsyncTimer) writerOf(file io.WriterAt) io.WriterAt {
	if f, ok := file.(*directFile); ok {
		return timedWriter{f, t}
	}
	return file
}

func (t *fsyncTimer) read() Fsyncs {
	f := Fsyncs{Sum: time.Duration(t.sum.Load())}
	for i := range fsyncBuckets {
		f.Count += t.counts[i].Load()
		f.Buckets = append(f.Buckets, FsyncBucket{shortestBound << i, f.Count})
	}
	f.Count += t.counts[fsyncBuckets].Load()
	if begun := t.begun.Load(); begun != 0 {
		f.Busy = t.now() - time.Duration(begun)
	}
	return f
}

// timedWriter tells a timer how long each direct write takes.
type timedWriter struct {
	file  *directFile
	timer *fsyncTimer
}

// WriteAt implements io.WriterAt.
func (w timedWriter) WriteAt(p []byte, at int64) (int, error) {
	begun := w.timer.now()
	n, err := w.file.WriteAt(p, at)
	w.timer.direct += w.timer.now() - begun
	return n, err
}
