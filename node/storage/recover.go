package storage

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// recovered is what the files of a log have.
type recovered struct {
	live     *liveIndex
	segments []*segment // Those that the log consists of, oldest first, with their lengths.
	first    uint64     // No batch of an instance below this one is needed.
	proven   int64      // Up to here the last segment is known to be durable.
	remains  bool       // A crash left chunks of the last segment behind its end.
	stale    bool       // Other bytes than zeros are there.
	garbled  bool       // It ends in garbage, which has taken nothing beyond one block.
}

// recovery reads a log, and changes nothing. Of the closed segments it reads only those that may have live
// records, so that it takes no longer for a longer history.
type recovery struct {
	fs         vfs.FS
	dir        string
	known      watermark // How far the log was durable. Zero if none was begun.
	numbers    []uint32  // Of all files that are segments, ascending.
	lastRecord int64     // The position of the record that was read last.
	recovered
}

// recoverLog reads the log in dir. It must reach at least as far as known says. After each segment it
// calls reading, if that is not nil, with how many were read and how many it must read. If the result says
// garbled, it comes with the error, and has the log up to the damage.
func recoverLog(
	fs vfs.FS, dir string, known watermark, reading func(segments, of int),
) (recovered, error) {
	r := recovery{
		fs: fs, dir: dir, known: known, live: newLiveIndex(), first: 1,
	}
	names, err := fs.List(dir)
	if err != nil {
		return recovered{}, err
	}
	for _, name := range names {
		if n, ok := segmentNumber(name); ok {
			r.numbers = append(r.numbers, n)
		}
	}
	slices.Sort(r.numbers)
	if known.number == 0 {
		// The first Open was interrupted before anything could be put.
		return r.recovered, nil
	}
	newest, err := r.findNewest()
	if err != nil {
		return recovered{}, err
	}
	r.first = max(newest.first, 1)
	read := func(segments int) {
		if reading != nil {
			reading(segments, len(newest.closed)+1)
		}
	}
	for i, s := range newest.closed {
		if err := r.readClosed(s); err != nil {
			return recovered{}, err
		}
		read(i + 1)
	}
	if err := r.readNewest(newest.number); err != nil {
		return r.recovered, err
	}
	read(len(newest.closed) + 1)
	return r.recovered, nil
}

func (r *recovery) path(number uint32) string {
	return r.fs.PathJoin(r.dir, fileName(number, segmentSuffix))
}

func (r *recovery) corrupt(number uint32, offset int64, format string, args ...any) error {
	return &CorruptError{
		File: r.path(number), Offset: offset, What: fmt.Sprintf(format, args...),
	}
}

// findNewest returns the header of the newest segment that has one. Later segments were only being
// prepared or begun at the crash. It is an error if a header that was durable is gone.
func (r *recovery) findNewest() (header, error) {
	for _, number := range slices.Backward(r.numbers) {
		if number < r.known.number {
			break
		}
		if err := r.requireLength(number, r.known.fileBytes, "the file newest"); err != nil {
			return header{}, err
		}
		h, ok, err := r.readHeader(number)
		if err != nil || ok {
			return h, err
		}
	}
	return header{}, r.corrupt(r.known.number, 0, "the segment is missing or has no readable header, "+
		"but by the files newest and identity.json it was durable")
}

// requireLength returns a CorruptError if the file of a segment is shorter than source says. No crash
// shortens one: a file has its length before it has its name.
func (r *recovery) requireLength(number uint32, length int64, source string) error {
	info, err := r.fs.Stat(r.path(number))
	if err == nil && info.Size() < length {
		err = r.corrupt(number, info.Size(),
			"the file ends here, but by %s it had at least %d bytes", source, length)
	}
	return err
}

// readHeader returns the header of a segment, if it has one.
func (r *recovery) readHeader(number uint32) (h header, ok bool, err error) {
	f, err := r.fs.Open(r.path(number))
	if err != nil {
		return header{}, false, err
	}
	defer f.Close() //nolint:errcheck // It was only read.
	var undecodable error
	end, err := readRecords(f, number, 1, func(_ int64, payload []byte) error {
		h, undecodable = decodeHeader(payload)
		return nil
	})
	switch {
	case err != nil:
		return header{}, false, err
	case end == 0:
		_, err := r.checkRemains(f, number, 0)
		return header{}, false, err
	case undecodable != nil:
		return header{}, false, r.corrupt(number, 0, "%v", undecodable)
	case h.number != number:
		return header{}, false, r.corrupt(number, 0, "the header is that of segment %d", h.number)
	}
	return h, true, nil
}

// readClosed adds a closed segment to the log, and reads it if it may have live records.
func (r *recovery) readClosed(s closedSegment) error {
	if _, ok := slices.BinarySearch(r.numbers, s.number); !ok {
		return r.corrupt(s.number, 0, "the segment is missing")
	}
	if err := r.requireLength(s.number, s.length, "the header of a later segment"); err != nil {
		return err
	}
	seg := &segment{number: s.number, lastInstance: s.lastInstance, length: s.length}
	if !s.live {
		r.segments = append(r.segments, seg)
		return nil
	}
	f, err := r.fs.Open(r.path(s.number))
	if err != nil {
		return err
	}
	defer f.Close() //nolint:errcheck // It was only read.
	end, err := r.readSegment(f, seg, s.length)
	if err == nil && end != s.length {
		err = r.corrupt(s.number, end, "no readable record, expected some up to byte %d", s.length)
	}
	return err
}

// readNewest reads the segment that was active at the crash, up to its end, which may be torn.
func (r *recovery) readNewest(number uint32) error {
	f, err := r.fs.Open(r.path(number))
	if err != nil {
		return err
	}
	defer f.Close() //nolint:errcheck // It was only read.
	end, err := r.readSegment(f, &segment{number: number}, math.MaxInt64)
	if err != nil {
		return err
	}
	if number == r.known.number {
		r.proven, r.remains = r.known.end, r.known.remains
	}
	damage := r.checkEnd(f, number, end)
	if _, corrupt := errors.AsType[*CorruptError](damage); damage != nil && !corrupt {
		return damage
	}
	at, garbage, err := garbageAt(f, number, end)
	if err != nil || !garbage {
		return cmp.Or(err, damage)
	}
	if damage == nil && number == r.known.number && r.known.zeroed {
		damage = r.corrupt(number, end, "the log ends in garbage, which no unfinished write leaves, "+
			"so votes and acknowledged writes may be lost")
	}
	if damage != nil {
		blockEnd := roundUp(at+1, blockBytes)
		later, err := remainsOf(f, number, blockEnd)
		r.garbled = err == nil && !later.contradict && r.proven <= blockEnd
	}
	return damage
}

// checkEnd returns a CorruptError if the newest segment was durable beyond its last readable record.
func (r *recovery) checkEnd(f vfs.File, number uint32, end int64) error {
	if end < r.proven {
		return r.corrupt(number, end,
			"no readable record, but by the file newest the segment was durable up to byte %d", r.proven)
	}
	synced, err := syncedAt(f, r.lastRecord)
	if err != nil {
		return err
	}
	r.proven = max(r.proven, synced)
	found, err := r.checkRemains(f, number, end)
	r.remains, r.stale = r.remains || found.exist, found.stale
	return err
}

// checkRemains returns what a segment has behind its last readable record. If one of those chunks says
// that the segment was durable there, this is damage.
func (r *recovery) checkRemains(f vfs.File, number uint32, end int64) (remains, error) {
	found, err := remainsOf(f, number, end)
	if err == nil && found.contradict {
		err = r.corrupt(number, end,
			"no readable record, but by the chunk at byte %d there was one", found.offset)
	}
	return found, err
}

// readSegment adds a segment to the log, and applies its records up to limit.
func (r *recovery) readSegment(f vfs.File, seg *segment, limit int64) (end int64, err error) {
	r.segments = append(r.segments, seg)
	end, err = readRecords(f, seg.number, limit, func(start int64, payload []byte) (err error) {
		r.lastRecord = start
		if start == 0 {
			err = r.applyHeader(seg.number, payload)
		} else {
			err = decodeEntries(payload, func(at int, e *entry) error {
				r.live.apply(e, seg, payloadAt(start, at))
				return r.applyRows(e, seg)
			})
		}
		if err != nil {
			return r.corrupt(seg.number, start, "%v", err)
		}
		return nil
	})
	seg.length = end
	return end, err
}

// applyRows notes which segments the history needs for the rows in e, an entry of seg. The last header
// does not have these rows. Index records that are forgotten further on count as well: the table has their
// rows.
func (r *recovery) applyRows(e *entry, seg *segment) error {
	if e.kind != kindPut || e.space != indexSpace {
		return nil
	}
	record, err := decodeIndexRecord(e.value)
	for i, row := range record.rows {
		instance := e.key + uint64(i)
		seg.lastInstance = max(seg.lastInstance, instance)
		if s := segmentOf(r.segments, row.segment); s != nil {
			s.lastInstance = max(s.lastInstance, instance)
		}
	}
	return err
}

func (r *recovery) applyHeader(number uint32, payload []byte) error {
	h, err := decodeHeader(payload)
	if err != nil {
		return err
	}
	if h.number != number {
		return fmt.Errorf("the header is that of segment %d", h.number)
	}
	for _, f := range h.floors {
		r.live.forget(f.space, f.below)
	}
	return nil
}
