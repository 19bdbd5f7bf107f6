package storage

import (
	"sync"
	"sync/atomic"
)

const (
	// keptEntries bounds the buffers of entries that are kept for the next force.
	keptEntries = 1 << 14
	// More entries than largeEntries, or more bytes of batches than largeBytes, are written without
	// waiting for a force.
	largeEntries = 1 << 10
	largeBytes   = 128 << 10
	// maxUnwritten is how many bytes of batches may wait to be written before Append of the history waits,
	// too. Puts do not count: a host bounds them by Backlog, and its loop must go on while they are written.
	maxUnwritten = 64 << 20
)

// forcer is the group force. The caller adds entries to a piece of work, and a force puts that into the
// queue. A goroutine takes the whole queue, writes it and forces it once. Meanwhile the next work gathers.
type forcer struct {
	log     *forcedLog
	history *historyIndex
	failure *failure
	stored  map[byte][]liveRecord // What Open found. Nil after the first force.
	backlog atomic.Int64
	batches atomic.Int64 // The part of the backlog that is not put, but only appended.
	adding  *work        // Not yet in the queue. It belongs to the caller's goroutine.

	mu      sync.Mutex
	wake    sync.Cond // The goroutine may have something to do.
	drained sync.Cond // The backlog has shrunk, or the storage has failed.
	queue   []*work
	free    []*work // To be used again.
	writing bool    // Some goroutine uses the log.
	closing bool
	stats   Stats
	forced  watermark // That of the log, for other goroutines.
	ended   chan struct{}
	current []*work // What the goroutine has taken from the queue.
}

// work is some entries, and the callback for when they are durable.
type work struct {
	entries []entry
	small   []byte // Heads and tails of the entries.
	bytes   int64
	batches int         // Bytes of batches that are not the value of a put.
	amends  bool        // An entry is an amendment.
	done    func(error) // Nil if no force was asked for.
}

func startForcer(log *forcedLog, history *historyIndex, failure *failure) *forcer {
	f := &forcer{
		log: log, history: history, failure: failure, stored: log.live.sorted(),
		adding: &work{}, ended: make(chan struct{}),
	}
	f.wake.L, f.drained.L = &f.mu, &f.mu
	f.publish(false)
	go f.run()
	return f
}

// add gathers an entry.
func (f *forcer) add(e entry) {
	w := f.adding
	e.head, e.tail = w.keep(e.head), w.keep(e.tail)
	w.entries = append(w.entries, e)
	if e.kind == kindRow {
		return // Its value counts as that of a put.
	}
	w.bytes += int64(e.bytes())
	f.backlog.Add(int64(e.bytes()))
	if e.kind == kindAmendment {
		w.amends = true
	}
	if e.kind == kindBatch {
		w.batches += len(e.value)
		f.batches.Add(int64(len(e.value)))
	}
}

// keep copies bytes that the caller may change.
func (w *work) keep(p []byte) []byte {
	if len(p) == 0 {
		return nil
	}
	w.small = append(w.small, p...)
	return w.small[len(w.small)-len(p):]
}

// force makes everything durable that was added, and then calls done.
func (f *forcer) force(done func(error)) {
	f.stored = nil
	f.adding.done = done
	f.mu.Lock()
	f.enqueue()
	f.mu.Unlock()
	f.wake.Signal()
}

// enqueue puts the gathered work into the queue, and begins the next. The caller has the lock.
func (f *forcer) enqueue() {
	f.queue = append(f.queue, f.adding)
	if n := len(f.free); n > 0 {
		f.adding, f.free = f.free[n-1], f.free[:n-1]
	} else {
		f.adding = &work{}
	}
}

// writeIfLarge lets the gathered work be written, without a force, if it is large. It waits while far too
// much is unwritten.
func (f *forcer) writeIfLarge() {
	if len(f.adding.entries) >= largeEntries || f.adding.batches >= largeBytes {
		f.writeSoon()
	}
}

// writeSoon is writeIfLarge for work of any size.
func (f *forcer) writeSoon() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.enqueue()
	f.wake.Signal()
	for f.batches.Load() > maxUnwritten && f.failure.get() == nil {
		f.drained.Wait()
	}
}

// forceInline forces before it returns. It does nothing if other work waits or is being written.
// The goroutine does the maintenance after the force, unless maintainInline then reports true.
func (f *forcer) forceInline(maintainInline func() bool) (forced bool, err error) {
	f.mu.Lock()
	if f.writing || len(f.queue) > 0 {
		f.mu.Unlock()
		return false, nil
	}
	f.writing = true
	f.mu.Unlock()
	f.stored = nil
	one := [1]*work{f.adding}
	synced, err := f.write(one[:], true)
	handOver := !maintainInline()
	if err == nil && !handOver {
		err = f.maintain()
	}
	f.mu.Lock()
	f.writing = false
	f.publish(synced)
	f.mu.Unlock()
	f.adding.reset()
	if handOver {
		f.writeSoon() // Maintenance follows each piece of work, also an empty one.
	}
	return true, err
}

// nextIsShort reports whether ForceNow would force, write little, and stay in the active segment. A new
// segment may have to wait for many MiB of zeros.
func (f *forcer) nextIsShort() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.writing || len(f.queue) > 0 {
		return false
	}
	prefixes := len(f.adding.entries) * prefixBytes
	end := f.log.w.position() + sizeOf(int(f.adding.bytes)+prefixes)
	return end <= f.log.size && end-f.log.w.synced <= longForce
}

// reset empties w so that it can be used again, and drops its references.
func (w *work) reset() {
	*w = work{entries: emptied(w.entries), small: emptied(w.small)}
}

// emptied returns s without its elements, so that it can be used again. Their references are dropped.
func emptied[T any](s []T) []T {
	if cap(s) > keptEntries {
		return nil
	}
	clear(s)
	return s[:0]
}

// close waits for the work in the queue, and ends the goroutine.
func (f *forcer) close() {
	f.mu.Lock()
	f.closing = true
	f.mu.Unlock()
	f.wake.Signal()
	<-f.ended
}
