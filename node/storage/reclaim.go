package storage

import (
	"cmp"
	"fmt"
	"slices"
	"syscall"

	"github.com/cockroachdb/pebble/v2/vfs"
)

const (
	// smallBytes is the length of a segment that is begun only for its header.
	smallBytes = 1 << 20
	// compactsWith is the part of a segment, one in so many, that must be dead for compact to copy the rest.
	compactsWith = 32
	// usualPrefix is about how many bytes of an entry come before its record.
	usualPrefix = 14
)

func roundUp(bytes, unit int64) int64 { return (bytes + unit - 1) / unit * unit }

// freeTruncated frees the files of truncated segments without waiting for the active segment to fill. That
// takes a new header, and so a new segment. A log with room keeps what it will overwrite soon, and one more
// file. So a steady truncation under load begins no segment.
func (l *forcedLog) freeTruncated() error {
	l.truncated = false
	var unneeded, surplus, largest int64
	spares := len(l.spares.names)
	for _, s := range l.closed {
		if s.needed(l.first) {
			continue
		}
		if unneeded++; s.length > l.spares.size*3/4 && spares < l.spares.max {
			spares++
		} else {
			surplus, largest = surplus+s.length, max(largest, s.length)
		}
	}
	if unneeded == 0 || surplus-largest < l.spares.size/4 && l.reserve.fits(l.spares.size) {
		return nil
	}
	last := l.active
	if err := l.rollTo(min(l.firstBytes, smallBytes), 0); err != nil {
		return err
	}
	if err := l.sync(); err != nil || !l.has(last.number) {
		return err
	}
	return l.trim(last.number, last.length)
}

// compact makes room for a segment of want bytes, as far as dead records allow. It copies the live records of
// the emptiest segments, each into a segment of its own. The next header frees their files. It stops after
// about one segment of copies if there is room for an entry of so many bytes.
func (l *forcedLog) compact(want, entry int64) error {
	if err := l.spares.removeAll(); err != nil {
		return err
	}
	live := func(s *segment) int64 { return s.liveBytes - int64(s.liveRecords)*(sizeOf(0)-usualPrefix) }
	sparse := slices.DeleteFunc(slices.Clone(l.closed), func(s *segment) bool {
		return s.lastInstance >= l.first || s.length-live(s) < max(s.length/compactsWith, pageBytes)
	})
	slices.SortStableFunc(sparse, func(a, b *segment) int {
		return cmp.Compare(float64(live(a))/float64(a.length), float64(live(b))/float64(b.length))
	})
	copied := int64(0)
	for _, s := range sparse {
		room := l.room()
		enough := copied >= l.spares.size && room >= l.reserve.floor()+entry+smallBytes
		if enough || room >= l.reserve.size()+want {
			break
		}
		size := roundUp(l.headerBytes()+live(s), pageBytes)
		if free := l.reserve.free(); s.liveRecords == 0 || size > free-free/8 {
			continue
		}
		if err := l.copyOut(s, size); err != nil {
			return err
		}
		copied += size
	}
	return nil
}

// copyOut copies the live records of a closed segment into a new one of that size, durably.
func (l *forcedLog) copyOut(s *segment, size int64) error {
	if err := l.closeActive(); err != nil {
		return err
	}
	if err := l.beginSegment(size, size); err != nil {
		return err
	}
	if err := l.copy([]*segment{s}); err != nil {
		return err
	}
	return l.sync()
}

// room returns how much of the disk is free once the next header is durable.
func (l *forcedLog) room() int64 {
	bytes := l.reserve.free() + l.reserve.passing()
	for _, s := range slices.Concat(l.closed, []*segment{l.active}) {
		if s.needed(l.first) {
			continue
		}
		if info, err := l.fs.Stat(l.files.path(s.number)); err == nil {
			bytes += info.Size()
		}
	}
	return bytes
}

// ration returns the length of the next segment on a disk that is short of room: from least to want bytes.
// It leaves half of the room above the floor of the reserve, for a machine's files.
func (l *forcedLog) ration(want, least int64) (int64, error) {
	free, left := l.reserve.free(), l.room()-l.reserve.floor()
	switch {
	case l.reserve.floor() == 0: // The file system may keep room for this user that it does not tell.
		return want, nil
	case left < least:
		return 0, fmt.Errorf("the log needs a file of %d bytes, %d are free, and it keeps %d in reserve: %w",
			least, free, l.reserve.floor(), syscall.ENOSPC)
	}
	return max(min(want, left/2, free/2)/pageBytes*pageBytes, least), nil
}

// scavenge frees room without taking any: spare files, and the unused ends of the segments.
func (l *forcedLog) scavenge() error {
	if l.active.number == 0 {
		return nil
	}
	if err := cmp.Or(l.spares.tidy(l.has, l.active.number), l.spares.removeAll()); err != nil {
		return err
	}
	for _, s := range l.closed {
		if err := l.trim(s.number, s.length); err != nil {
			return err
		}
	}
	info, err := l.file.Stat()
	if err != nil || l.spares.unfilled {
		return err
	}
	size := info.Size()
	// A cut through remains could pass for damage.
	if unused := size - l.active.length; !l.remains && unused > l.reserve.free() {
		size = min(size, roundUp(size-unused/2, blockBytes))
	}
	if l.size = min(l.size, size); size < l.knownBytes {
		if err := l.noteNow(l.watermark()); err != nil {
			return err
		}
	}
	return l.trim(l.active.number, size)
}

// shorten lets the files of later segments have only so many bytes. A start demands what the file newest
// says.
func (l *forcedLog) shorten(size int64) error {
	if size >= l.size {
		return nil
	}
	if l.size = size; l.noteNow == nil {
		return nil
	}
	return l.noteNow(l.watermark())
}

// trim cuts the file of a segment behind the block that has its last byte. A file in memory stays whole.
func (l *forcedLog) trim(number uint32, length int64) error {
	path, length := l.files.path(number), roundUp(length, blockBytes) // A reader takes whole blocks.
	f, err := l.fs.Open(path)
	if err != nil {
		return err
	}
	info, err := f.Stat()
	if err == nil && info.Size() > length && f.Fd() != vfs.InvalidFd {
		err = truncate(l.fs, path, length)
	}
	return closeAfter(err, f)
}
