package storage

import (
	"cmp"
	"slices"
)

// Live records take live bytes / segment size segments at least. A new segment begins with copies of some
// if more than segmentsPerLive times as many hold them, plus segmentsBeside.
const (
	segmentsPerLive = 4
	segmentsBeside  = 3
)

// rollsWith is the part of a segment, one in so many, that may be left over by a roll between two forces.
const rollsWith = 16

// rollEarly begins a new segment if little room is left, everything is durable, and the next file is
// prepared. Then the header is forced together with what is added next. In the middle of a force, a new
// segment would cost a force of its own. If nothing is added, the next Force forces the header alone.
func (l *forcedLog) rollEarly() error {
	if l.headerOnly || l.size-l.w.position() > l.size/rollsWith || !l.durable() || !l.spares.isPrepared() {
		return nil
	}
	return l.roll()
}

// roll closes the active segment and begins the next one.
func (l *forcedLog) roll() error {
	if !l.durable() {
		if err := l.sync(); err != nil {
			return err
		}
	}
	l.active.length = l.w.position()
	file := l.file
	l.file = nil
	if err := file.Close(); err != nil {
		return err
	}
	l.closed = append(l.closed, l.active)
	l.closedBytes += l.active.length
	return l.beginSegment(l.active.number + 1)
}

// beginSegment makes the segment of that number the active one. It writes the header, and copies of live
// records if too many segments have some. The segments that they are copied from stay in the list until
// the next segment begins. By then the copies are durable.
func (l *forcedLog) beginSegment(number uint32) error {
	l.dropUnneeded()
	size := l.nextSize()
	file, err := l.spares.takeNext(number, size, l.bulk())
	if err != nil {
		return err
	}
	l.size = size
	l.file, l.active, l.headerOnly, l.headerPending = file, &segment{number: number}, true, true
	l.w, l.smallForces = chunkWriter{file: l.fsyncs.writerOf(file), number: number, buf: l.w.buf[:0]}, 0
	l.w.beginRecord()
	_, _ = l.w.Write(l.header().encode())
	l.w.endRecord()
	return l.copyEmptiest()
}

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
	defer l.endRecord()
	for _, found := range l.live.inSegments(emptiest) {
		if err := l.copy(found); err != nil {
			return err
		}
	}
	return nil
}

// copy writes the live records of one segment into the active one.
func (l *forcedLog) copy(records []liveRecord) error {
	r := segmentReader{handles: l.files}
	defer r.close()
	for _, f := range records {
		e, err := r.entry(f)
		if err != nil {
			return l.files.explain(err)
		}
		l.put(&e)
	}
	return nil
}
