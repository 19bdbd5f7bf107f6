package storage

import (
	"errors"
	"os"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/durable"
	"paxon/internal/owner"
)

// owner is this process with its directory.
func (s *Storage) owner() owner.Owner {
	f := s.identity.file
	return owner.Owner{Process: f.Process, Directory: f.Directory, Cluster: f.Cluster}
}

// refuseStrange returns an *IdentityError if the log or the history comes from another directory. Such a log
// has the promises of another process, and such a history would truncate this log.
func (s *Storage) refuseStrange(folders ...string) error {
	for _, name := range folders {
		found, err := owner.Read(s.fs, s.path(name))
		if err != nil {
			return err
		}
		if found != (owner.Owner{}) && found != s.owner() && s.owner().Directory != "" {
			return &IdentityError{
				Dir: s.path(name), Field: "process", Found: found.String(), Wanted: s.owner().String(),
			}
		}
	}
	return nil
}

// claim writes down the owner of some folders. The name of the directory must be durable.
func (s *Storage) claim(fs vfs.FS, folders ...string) error {
	for _, name := range folders {
		if err := s.owner().Claim(fs, s.path(name)); err != nil {
			return err
		}
	}
	return nil
}

// disclaim durably removes the owner of some folders of this directory, so that its name may change.
func (s *Storage) disclaim(folders ...string) error {
	if err := s.refuseStrange(folders...); err != nil {
		return err
	}
	for _, name := range folders {
		err := s.fs.Remove(s.fs.PathJoin(s.path(name), owner.FileName))
		if err == nil || errors.Is(err, os.ErrNotExist) { // A killed start may have removed it.
			err = durable.SyncDir(s.fs, s.path(name))
		}
		if err != nil && !errors.Is(err, os.ErrNotExist) {
			return err
		}
	}
	return nil
}
