package storage

import (
	"errors"
	"io/fs"
	"slices"
	"strings"
)

// Whereabouts is what Locate has found at the path of the directory. The zero value means that all is there.
type Whereabouts struct {
	// Missing is a path that lacks the file or folder that the storage uses. Another file may have that path.
	Missing string
	// Copy is the path of the directory, or only of its log, if that path leads to a copy. The copy lacks all
	// later writes, so no process may vote from it.
	Copy string
}

// Locate checks that the next Open would find the log that this storage writes. No write shows that, because
// an open file works without its name. After an error, nothing is known.
//
// A file system without inode numbers, such as vfs.MemFS, cannot tell a file from its copy. Only Missing
// counts there. Locate blocks while the disk does, and is safe for concurrent use.
func (s *Storage) Locate() (Whereabouts, error) {
	if missing := s.Missing(); missing != "" {
		return Whereabouts{Missing: missing}, nil
	}
	segment, found, err := s.forcer.log.trail.locate()
	if err != nil || found == sameFile {
		return Whereabouts{}, err
	}
	return Whereabouts{Missing: segment, Copy: s.copiedFolder(found)}, nil
}

// copiedFolder is Whereabouts.Copy for a log whose active segment is not at its path.
func (s *Storage) copiedFolder(segment atPath) string {
	switch {
	case !s.identityIsOwn():
		return ""
	case s.newestIsReplaced():
		return s.dir
	case segment == otherFile:
		return s.path(logName)
	}
	return "" // Open refuses a log without that segment, because the file newest names it.
}

// newestIsReplaced looks at a file that stays open beside the folder of the log.
func (s *Storage) newestIsReplaced() bool {
	newest := openFile{s.watermarks.path, s.watermarks.file.Stat}
	found, err := newest.lookUp(s.fs)
	return err == nil && found == otherFile
}

// identityIsOwn tells a copy from the sound directory of another process, such as this one's replacement.
func (s *Storage) identityIsOwn() bool {
	f, err := readIdentity(s.fs, s.path(identityName))
	return err == nil && f.Directory == s.directory
}

// Missing returns the path of the identity or of the log if that does not exist any more, and otherwise "".
// No other error of the disk counts. It blocks while the disk does, and is safe for concurrent use.
func (s *Storage) Missing() string {
	if s.volatile {
		return ""
	}
	if _, err := s.fs.Stat(s.path(identityName)); errors.Is(err, fs.ErrNotExist) {
		return s.path(identityName)
	}
	names, err := s.fs.List(s.path(logName))
	segment := func(name string) bool { return strings.HasSuffix(name, segmentSuffix) }
	if errors.Is(err, fs.ErrNotExist) || err == nil && !slices.ContainsFunc(names, segment) {
		return s.path(logName)
	}
	return ""
}
