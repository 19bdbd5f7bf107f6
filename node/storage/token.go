package storage

import (
	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/durable"
)

// tokenName is a file in the folder of the log. It has the Lot of the last start there, so it dates a copy.
// The file starts.json cannot do that. A copy of the log alone lacks it, and a running process rewrites it.
const tokenName = "token"

func (s *Storage) tokenPath() string { return s.fs.PathJoin(s.path(logName), tokenName) }

// adoptToken guards the directory that was just locked, by the token of an earlier start or by its absence.
// That covers a mount during Open, and a start that writes no token. Files in memory need no guard.
func (s *Storage) adoptToken() {
	_, onDisk := s.lock.(vfs.File) // Only the lock of the operating system is an open file.
	if onDisk {
		s.guard.Adopt(s.tokenPath())
	}
}

// writeToken leaves the token of this start beside the log. From then on, the guard accepts no other.
func (s *Storage) writeToken() error {
	path, token := s.tokenPath(), s.Start().Lot
	return s.guard.Renew(path, token, func() error { return durable.Replace(s.fs, path, []byte(token)) })
}

// hasTokenOfThisStart looks into the folder that is at the path of the log now.
func (s *Storage) hasTokenOfThisStart() bool {
	token, err := readText(s.fs, s.tokenPath())
	return err == nil && string(token) == s.Start().Lot
}
