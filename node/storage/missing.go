package storage

import (
	"errors"
	"io/fs"
	"slices"
	"strings"
)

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
