package storage

import (
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// forcedLog is the log while it is written. One goroutine at a time uses it.
type forcedLog struct {
	fs     vfs.FS
	dir    string
	size   int64 // Of the active segment, in bytes.
	spares spares
	files  *handles

	reserve reserve

	live  *liveIndex
	first uint64 // The oldest instance whose batch is needed.

	// The segments by state, see segment.
	active      *segment   // Its number is 0 before the first one.
	closed      []*segment // Oldest first.
	closedBytes int64
	unneeded    []*segment

	headerOnly    bool // The active segment has only its header and copied records.
	headerPending bool // The header of the active segment is not yet durable.
	remains       bool // A crash left chunks behind the end of the active segment.
	stale         bool // Open has found other bytes than zeros there.
	zeroed        bool // The disk has only zeros there.
	padded        bool // The active segment overwrites a used file, so each force ends with a page.
	tight         bool // When it began, the disk had no room for a quarter more of the log.
	nextAsked     bool // The file of the next segment was asked for, or the disk had no room for it.
	truncated     bool // First has moved since freeTruncated.

	firstBytes int64 // The length of the first segment.
	knownBytes int64 // The fileBytes of the watermark that Open has found.

	// onDurable gets how far the log is durable, at checkpoints of the history.
	onDurable  func(m watermark)
	checkpoint bool // The next force is one of these.
	// noteNow is onDurable, but waits until the watermark is durable. It is nil for a crash-stop process.
	noteNow func(m watermark) error

	file     vfs.File // Of the active segment.
	w        chunkWriter
	inRecord bool // A record of w is open.
	// smallForces is how many bytes of the active segment came with small forces, or before this start.
	smallForces int64
	forces      int64 // Of the active segment. Each page from before this start counts as one.
	padding     int64 // So many bytes of the active segment are padding.
	// forced is the watermark at the last force of this start. A segment that was begun since may be lost.
	forced watermark

	fsyncs   fsyncTimer
	progress *progress
	trail    trail
	garbled  error // The damage before which the log ends, with Options.upToGarbage.
}

// openLog recovers the log in dir. It changes nothing that can be read. The caller must call startWriting
// before it adds anything.
func openLog(
	fs vfs.FS, dir string, opts Options, known watermark, onDurable func(m watermark),
) (*forcedLog, error) {
	r, err := recoverLog(fs, dir, known, opts.Reading)
	if err != nil && (!r.garbled || !opts.upToGarbage) {
		return nil, err
	}
	l := &forcedLog{
		fs: fs, dir: dir, size: opts.firstBytes, firstBytes: opts.firstBytes, onDurable: onDurable,
		spares: spares{
			fs: fs, dir: dir, size: opts.SegmentBytes, max: opts.Spares,
			unfilled: opts.Unforced || opts.Volatile, direct: opts.direct, paddedBytes: opts.paddedBytes,
		},
		files: &handles{fs: fs, dir: dir, most: openSegments},
		live:  r.live, first: r.first, active: &segment{}, stale: r.stale, garbled: err,
	}
	l.fsyncs.origin = time.Now()
	l.progress = newProgress()
	l.spares.progress = l.progress
	if n := len(r.segments); n > 0 {
		l.closed, l.active, l.remains = r.segments[:n-1], r.segments[n-1], r.remains
		l.size, l.knownBytes = opts.SegmentBytes, known.fileBytes
		if known.fileBytes > 0 { // It tells how far the segments have grown.
			l.size = min(max(known.fileBytes, opts.firstBytes), opts.SegmentBytes)
		}
		err := l.resume(r.proven)
		if err == nil && known.fileBytes == 0 {
			err = l.requireWholeFile()
		}
		if err != nil {
			return nil, l.closeAfter(err)
		}
	}
	for _, s := range l.closed {
		l.closedBytes += s.length
	}
	return l, nil
}

// has reports whether the log includes the segment of that number.
func (l *forcedLog) has(number uint32) bool {
	return number == l.active.number || segmentOf(l.closed, number) != nil
}

// add appends e. It returns the position of e in the active segment, and how many bytes of e come before
// its value.
func (l *forcedLog) add(e *entry) (at int64, skip int, err error) {
	if err := l.makeRoom(e); err != nil {
		return 0, 0, err
	}
	at, skip = l.put(e)
	return at, skip, nil
}

// makeRoom begins a new segment if e does not fit into the active one.
func (l *forcedLog) makeRoom(e *entry) error {
	size := sizeOf(e.bytes())
	if !l.headerOnly && l.w.position()+size > l.size {
		if err := l.roll(size); err != nil {
			return err
		}
	}
	l.headerOnly = false
	return nil
}

// put writes e into the active segment and into the index of live records.
func (l *forcedLog) put(e *entry) (at int64, skip int) {
	if !l.inRecord {
		l.w.beginRecord()
		l.inRecord = true
	}
	at, skip = writeEntry(&l.w, e)
	l.live.apply(e, l.active, at)
	return at, skip
}

// flush writes what was added to the file, without a force.
func (l *forcedLog) flush() error {
	l.endRecord()
	l.w.flush()
	// With the header alone, startWriting may yet tidy the directory.
	if (l.halfFull() || l.wasteful()) && !l.headerOnly && !l.nextAsked {
		if l.nextAsked = true; l.hasRoom(l.nextSize()) {
			l.spares.prepare(l.active.number+1, l.nextSize(), l.bulk(), !l.worthPadding())
		} else {
			l.reserve.warn()
		}
	}
	return l.w.err
}

// growth is how many times a segment is longer than the one before it, until segments have their full size.
// The next file is filled while the log takes forces. With 4, a log of 13 MiB would fill 64 MiB at once.
const growth = 2

// nextSize is the length of the segment that follows the active one.
func (l *forcedLog) nextSize() int64 {
	if l.active.number == 0 {
		return l.size
	}
	return min(max(l.size*growth, l.firstBytes), l.spares.size)
}

// halfFull reports whether half of the active segment is written.
func (l *forcedLog) halfFull() bool { return l.w.position() > l.size/2 }

// bulk reports whether large forces have brought most bytes of the active segment.
func (l *forcedLog) bulk() bool { return l.smallForces < l.w.position()/2 }

// endRecord closes the open record of the writer.
func (l *forcedLog) endRecord() {
	if l.inRecord {
		l.w.endRecord()
		l.inRecord = false
	}
}

// durable reports whether everything that was added is durable.
func (l *forcedLog) durable() bool { return l.w.synced == l.w.position() }

// sync makes durable what was added.
func (l *forcedLog) sync() error {
	l.forces++
	if l.padded {
		l.pad()
	}
	if err := l.flush(); err != nil {
		return err
	}
	begun := l.fsyncs.now()
	if err := l.syncData(); err != nil {
		return err
	}
	l.fsyncs.synced(begun)
	if forced := l.w.position() - l.w.synced; forced < l.spares.direct.bulk {
		l.smallForces += forced
	}
	l.w.synced = l.w.position()
	l.forced = l.watermark()
	if l.headerPending {
		return l.establish()
	}
	if l.checkpoint {
		l.onDurable(l.watermark())
		l.checkpoint = false
	}
	return nil
}

// establish follows the first force of a segment. The file newest tells of the segment before that force is
// done, because the next one may garble the header. The files of unneeded segments are then free.
func (l *forcedLog) establish() error {
	if l.noteNow != nil {
		if err := l.noteNow(l.watermark()); err != nil {
			return err
		}
	}
	l.headerPending, l.checkpoint = false, false
	if last := segmentOf(l.closed, l.active.number-1); last != nil && last.cutShort {
		if err := l.trim(last.number, last.length); err != nil {
			return err
		}
	}
	for _, s := range l.unneeded {
		l.files.forget(s.number)
		if err := l.spares.recycle(fileName(s.number, segmentSuffix)); err != nil {
			return err
		}
	}
	clear(l.unneeded)
	l.unneeded = l.unneeded[:0]
	if l.reserve.fits(l.spares.size) {
		return nil
	}
	return l.spares.removeAll()
}

// Close closes the files.
func (l *forcedLog) Close() error { return l.closeAfter(nil) }

// closeAfter closes the files. It returns err, or if that is nil the first error of closing.
func (l *forcedLog) closeAfter(err error) error {
	if sparesErr := l.spares.close(); err == nil {
		err = sparesErr
	}
	if l.file != nil {
		err = closeAfter(err, l.file)
	}
	return closeAfter(err, l.files)
}
