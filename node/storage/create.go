package storage

import (
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/dirs"
	"paxon/internal/durable"
)

// stagingName is the folder in which Create builds a directory.
const stagingName = "restoring"

// NotEmptyError reports a directory that Create does not touch.
type NotEmptyError struct {
	// Dir is the directory, and File one of the files in it.
	Dir, File string
}

func (e *NotEmptyError) Error() string {
	return fmt.Sprintf("%s holds %s: expected an empty or a new directory: if the whole cluster begins "+
		"anew and has not started yet, choose another, or move this one away; never restore a member of a "+
		"cluster that has run: replace it", e.Dir, e.File)
}

// Create makes the directory of a process that has not started yet, with the records and the history that
// fill stores. After an error the directory is as empty as before. After a crash Open refuses it. The error
// is a *LockedError, a *NotEmptyError, that of fill, or one of Open.
func Create(dir string, id Identity, opts Options, fill func(*Storage) error) error {
	opts.Unforced, opts.Volatile = false, false
	return Stage(opts.withDefaults().FS, dir, func(staging string) error {
		s, err := Open(staging, id, opts)
		if err != nil {
			return err
		}
		if err := errors.Join(closeAfter(fill(s), s), s.Err()); err != nil {
			return err
		}
		// The first start must be incarnation 1: with Winter, a later one counts only after an edit.
		if err := s.fs.Remove(s.path(startsName)); err != nil {
			return err
		}
		return s.identity.change(func(f *identityFile) { f.Incarnation = 0 })
	})
}

// Stage fills an empty or missing directory as Create does. Build makes the files in another directory, and
// must make them durable. That one is inside dir, which may be a mount point.
func Stage(fs vfs.FS, dir string, build func(staging string) error) error {
	_, missing := fs.Stat(dir)
	if err := durable.MakeDir(fs, dir); err != nil {
		return explainAccess(dir, err)
	}
	names, err := fs.List(dir)
	if err != nil {
		return explainAccess(dir, err)
	}
	s := &Storage{fs: fs, dir: dir}
	full := s.refuseFull(names)
	if full != nil && !slices.Contains(names, lockName) {
		return full
	}
	lock, err := durable.LockFile(fs, s.path(lockName))
	if errors.Is(err, durable.ErrLocked) {
		return &LockedError{Dir: dir, Err: err}
	} else if err != nil {
		return explainAccess(dir, err)
	}
	if names, err = fs.List(dir); err == nil { // Again, now that no other program can add to it.
		err = s.refuseFull(names)
	}
	if err != nil {
		return closeAfter(err, lock)
	}
	if err = s.stage(build); err != nil {
		err = errors.Join(err, s.empty(errors.Is(missing, os.ErrNotExist)))
	}
	return closeAfter(err, lock)
}

// refuseFull returns an error if the directory has more than a Stage leaves that was killed while it built.
func (s *Storage) refuseFull(names []string) error {
	for _, name := range dirs.Contents(names) {
		if name != lockName && name != stagingName {
			return &NotEmptyError{Dir: s.dir, File: name}
		}
	}
	return nil
}

// stage builds the files, and moves them into the directory. Open accepts them once the identity is there,
// or else once the staging folder is gone.
func (s *Storage) stage(build func(staging string) error) error {
	staging := s.path(stagingName)
	if err := s.fs.RemoveAll(staging); err != nil {
		return err
	}
	if err := build(staging); err != nil {
		return err
	}
	names, err := s.fs.List(staging)
	if err != nil {
		return err
	}
	for _, last := range []bool{false, true} {
		for _, name := range names {
			if name == lockName || (name == identityName) != last {
				continue
			}
			if err := s.fs.Rename(s.fs.PathJoin(staging, name), s.path(name)); err != nil {
				return err
			}
		}
		if err := durable.SyncDir(s.fs, s.dir); err != nil {
			return err
		}
	}
	if err := s.fs.RemoveAll(staging); err != nil {
		return err
	}
	return durable.SyncDir(s.fs, s.dir)
}

// empty removes all that is in the directory, the identity first, and perhaps the directory itself.
func (s *Storage) empty(itself bool) error {
	if err := s.fs.RemoveAll(s.path(identityName)); err != nil {
		return err
	}
	if itself {
		return s.fs.RemoveAll(s.dir)
	}
	names, err := s.fs.List(s.dir)
	for _, name := range dirs.Contents(names) {
		err = errors.Join(err, s.fs.RemoveAll(s.path(name)))
	}
	return err
}

// Prepared reports whether a directory was made by Open or Create, or has the first image of a state machine.
func Prepared(dir string, opts Options) (bool, error) {
	names, err := opts.withDefaults().FS.List(dir)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return false, explainAccess(dir, err)
	}
	return slices.Contains(names, identityName) || slices.Contains(names, originName), nil
}
