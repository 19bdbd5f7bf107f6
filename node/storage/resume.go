package storage

import (
	"io"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/durable"
)

// pageBytes is the least that the operating system writes to the disk.
const pageBytes = 4 << 10

// resume opens the active segment to be continued. It writes again, and forces, all that stands behind
// proven: up to there the segment is known to be durable. A killed process may not have forced the rest.
// And after a failed fsync Linux counts pages as written that are not on the disk, so another fsync alone
// would succeed without them.
func (l *forcedLog) resume(proven int64) error {
	file, err := l.fs.OpenReadWrite(l.files.path(l.active.number), category)
	if err != nil {
		return err
	}
	l.file = file
	end := l.active.length
	l.w = chunkWriter{file: l.writer(), number: l.active.number, synced: end, offset: end}
	l.smallForces, l.forces = end, end/pageBytes
	from := min(proven, end) / pageBytes * pageBytes
	if err := rewrite(file, from, end); err != nil {
		return err
	}
	begun := l.fsyncs.now()
	err = file.Sync()
	l.fsyncs.probation.note(l.fsyncs.now() - begun)
	return err
}

// requireWholeFile returns a CorruptError if the file of the active segment ends within a record. It is
// for a log whose older build has not written down how long the files are. After a crash two kinds of file
// may end like that: one that has grown, and so is longer than others, and any that is never forced.
func (l *forcedLog) requireWholeFile() error {
	info, err := l.file.Stat()
	if err != nil || l.spares.unfilled || info.Size() >= l.spares.size {
		return err
	}
	cut, err := endsWithin(l.file, l.active.number, l.active.length, info.Size())
	if err == nil && cut {
		err = &CorruptError{
			File: l.files.path(l.active.number), Offset: info.Size(),
			What: "its file ends here, in the midst of a record",
		}
	}
	return err
}

// rewrite writes again what a file has between two positions.
func rewrite(file vfs.File, from, to int64) error {
	piece := make([]byte, min(to-from, fillPiece))
	for at := from; at < to; at += int64(len(piece)) {
		piece = piece[:min(to-at, int64(len(piece)))]
		if n, err := file.ReadAt(piece, at); n < len(piece) {
			return err
		}
		if _, err := file.WriteAt(piece, at); err != nil {
			return err
		}
	}
	return nil
}

// startWriting makes the log ready for add: in the active segment, or in the first one. It also makes as
// many spare files as prepared says, if the disk has room for them.
func (l *forcedLog) startWriting(prepared int) error {
	var err error
	if l.active.number == 0 {
		if err = l.beginSegment(l.size, l.size); err == nil {
			err = l.sync()
		}
	} else {
		err = l.clearEnd()
		l.zeroed = !l.spares.unfilled
	}
	if err == nil {
		err = l.spares.tidy(l.has, l.active.number)
	}
	if err == nil {
		err = l.shrinkClosed()
	}
	if err == nil {
		err = durable.SyncDir(l.fs, l.dir)
	}
	if err != nil {
		return err
	}
	if !l.reserve.fits(int64(prepared+1) * l.spares.size) {
		return nil
	}
	err = l.spares.fillUp(l.active.number+1, prepared)
	if vfs.IsNoSpaceError(err) {
		return nil // Spare files only save time.
	}
	return err
}

// clearEnd fills the rest of the active segment with zeros if old bytes are there. They could be taken for
// garbage, or for a part of what is written next. It also does so if the file is shorter than a segment.
// That happens if it was begun without forces, or with a smaller size of segments.
func (l *forcedLog) clearEnd() error {
	info, err := l.file.Stat()
	if err != nil {
		return err
	}
	to := info.Size()
	if !l.spares.unfilled {
		to = max(to, l.size)
	}
	if !l.remains && to == info.Size() {
		return nil
	}
	l.remains = false
	l.progress.awaitsFile.Store(true)
	defer l.progress.awaitsFile.Store(false)
	return fillZeros(l.file, io.NewOffsetWriter(l.file, l.active.length), l.active.length, to, l.progress)
}

// shrinkClosed frees room at the end of closed segments. Older builds began a segment at each start, and
// so left nearly empty ones. These stay as long as the history needs a batch in them.
func (l *forcedLog) shrinkClosed() error {
	for _, s := range l.closed {
		path := l.files.path(s.number)
		info, err := l.fs.Stat(path)
		if err != nil {
			return err
		}
		length := (s.length + blockBytes - 1) / blockBytes * blockBytes // A reader takes whole blocks.
		if info.Size()-length <= l.spares.size/2 {
			continue
		}
		err = durable.ReplaceBy(l.fs, path, func(to io.Writer) error {
			from, err := l.fs.Open(path)
			if err != nil {
				return err
			}
			_, err = io.Copy(to, io.NewSectionReader(from, 0, length))
			return closeAfter(err, from)
		})
		if vfs.IsNoSpaceError(err) {
			return nil // The segments may stay as they are.
		}
		if err != nil {
			return err
		}
		l.files.forget(s.number)
	}
	return nil
}

// watermark returns how far the log is durable.
func (l *forcedLog) watermark() watermark {
	m := watermark{number: l.active.number, end: l.w.synced, fileBytes: l.size, remains: l.remains}
	m.zeroed = l.zeroed
	if l.spares.unfilled {
		m.fileBytes = 0
	}
	return m
}
