package storage

import (
	"cmp"
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Live records take live bytes / segment size segments at least. A new segment begins with copies of some
// if more than segmentsPerLive times as many hold them, plus segmentsBeside.
const (
	segmentsPerLive = 4
	segmentsBeside  = 3
)

// rollsWith is the part of a segment, one in so many, that may be left over by a roll between two forces.
const rollsWith = 16

// rollEarly begins a new segment if little room is left or padding wastes it, everything is durable, and the
// next file is prepared. Then the header is forced together with what is added next. In the middle of a
// force, a new segment would cost a force of its own. If nothing is added, the next Force forces the header
// alone.
func (l *forcedLog) rollEarly() error {
	if !l.rollIsDue() {
		return nil
	}
	return l.roll(0)
}

// rollIsDue reports whether rollEarly would begin a new segment.
func (l *forcedLog) rollIsDue() bool {
	nearlyFull := l.size-l.w.position() <= l.size/rollsWith
	return (nearlyFull || l.wasteful()) && !l.headerOnly && l.durable() && l.spares.isPrepared()
}

// roll closes the active segment, and begins the next one for an entry of so many bytes.
func (l *forcedLog) roll(entry int64) error {
	want := l.nextSize()
	if l.spares.preparing == nil && !l.hasRoom(want) {
		l.reserve.warn()
		if err := l.compact(want, entry); err != nil {
			return err
		}
	}
	return l.rollTo(want, entry)
}

// hasRoom reports whether a segment of that size leaves the whole reserve free.
func (l *forcedLog) hasRoom(size int64) bool {
	if len(l.spares.names) > 0 {
		size = 0
	}
	return l.reserve.fits(size)
}

// rollTo is roll for a segment of that size, or a shorter one if the disk is short of room. The segment
// begins with copies of live records if too many segments have some. The segments that they are copied from
// stay in the list until the next segment begins. By then the copies are durable.
func (l *forcedLog) rollTo(size, entry int64) (err error) {
	least := min(size, roundUp(l.headerBytes()+entry, pageBytes))
	if l.spares.preparing == nil && !l.hasRoom(size) {
		if err = l.spares.removeAll(); err == nil {
			size, err = l.ration(size, least)
		}
	} else if l.reserve.full != nil && l.reserve.fits(l.spares.size) {
		err = l.reserve.restore()
	}
	if err == nil {
		err = l.closeActive()
	}
	if err == nil {
		err = l.beginSegment(size, least)
	}
	if err != nil {
		return err
	}
	return l.copyEmptiest()
}

// closeActive makes the active segment durable, and closes it.
func (l *forcedLog) closeActive() error {
	if !l.durable() {
		if err := l.sync(); err != nil {
			return err
		}
	}
	l.active.length = l.w.position()
	l.active.cutShort = l.wasteful() && l.active.length < l.size-l.size/rollsWith
	l.trail.closing()
	file := l.file
	l.file = nil
	if err := file.Close(); err != nil {
		return err
	}
	l.closed = append(l.closed, l.active)
	l.closedBytes += l.active.length
	return nil
}

// beginSegment makes the next segment the active one, and writes its header. Its file has that size, or down
// to least bytes if the disk has less room than it has told.
func (l *forcedLog) beginSegment(size, least int64) error {
	l.dropUnneeded()
	if err := l.shorten(size); err != nil {
		return err
	}
	number := l.active.number + 1
	next := l.spares.takeNext(number, size, l.bulk())
	if vfs.IsNoSpaceError(next.err) && size > least && l.reserve.free() != unknownRoom {
		return l.beginSegment(max(roundUp(size/4, pageBytes), least), least)
	} else if next.err != nil {
		return next.err
	}
	l.trail.advance(l.files.path(number), next.file)
	l.size = next.size
	l.reserve.publish()
	l.file, l.active, l.headerOnly, l.headerPending = next.file, &segment{number: number}, true, true
	l.w = chunkWriter{file: l.writer(), number: number, buf: l.w.buf[:0]}
	l.smallForces, l.nextAsked = 0, false
	l.forces, l.padding = 0, 0
	l.tight = !l.reserve.fits(l.closedBytes / 4)
	l.padded, l.zeroed = next.used, !next.used && !l.spares.unfilled
	l.w.beginRecord()
	_, _ = l.w.Write(l.header().encode())
	l.w.endRecord()
	return nil
}

// headerBytes returns about how much the next header takes at most.
func (l *forcedLog) headerBytes() int64 { return sizeOf(256 + 16*len(l.closed)) }

// dropUnneeded takes the segments that are not needed off the list of closed ones.
func (l *forcedLog) dropUnneeded() {
	l.closed = slices.DeleteFunc(l.closed, func(s *segment) bool {
		if s.needed(l.first) {
			return false
		}
		l.unneeded = append(l.unneeded, s)
		l.closedBytes -= s.length
		return true
	})
}

func (l *forcedLog) header() header {
	h := header{
		number: l.active.number, first: l.first, floors: l.live.floors(),
		closed: make([]closedSegment, 0, len(l.closed)),
	}
	for _, s := range l.closed {
		h.closed = append(h.closed, closedSegment{s.number, s.length, s.lastInstance, s.liveRecords > 0})
	}
	return h
}

// copyEmptiest copies the live records of the segments with the fewest bytes of them.
func (l *forcedLog) copyEmptiest() error {
	var emptiest []*segment
	for _, s := range l.closed {
		if s.liveRecords > 0 {
			emptiest = append(emptiest, s)
		}
	}
	slices.SortStableFunc(emptiest, func(a, b *segment) int { return cmp.Compare(a.liveBytes, b.liveBytes) })
	bound := segmentsPerLive*l.live.bytes/l.size + segmentsBeside
	emptiest = emptiest[:max(0, int64(len(emptiest))-bound)]
	room := l.size/2 - l.w.position()
	for i, s := range emptiest {
		if room -= s.liveBytes; room < 0 {
			emptiest = emptiest[:i]
			break
		}
	}
	return l.copy(emptiest)
}

// copy writes what is live in some segments into the active one. A put and its amendment become one put, so
// that no crash can part them. An amendment moves alone if its put stays.
func (l *forcedLog) copy(segments []*segment) error {
	r := segmentReader{handles: l.files}
	defer r.close()
	defer l.endRecord()
	whole, amended := l.live.toCopy(segments)
	if err := l.copyEach(whole, r.entry); err != nil {
		return err
	}
	return l.copyEach(amended, r.amendment)
}

// copyEach writes the entry that read returns for each record.
func (l *forcedLog) copyEach(records []liveRecord, read func(liveRecord) (entry, error)) error {
	for _, f := range records {
		e, err := read(f)
		if err != nil {
			return l.files.explain(err)
		}
		l.put(&e)
	}
	return nil
}
