package storage

import (
	"cmp"
	"errors"
	"io/fs"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/durable"
)

// Inspect returns the error that Open would return for the identity of a directory. It writes nothing, takes
// no lock and does not read the log, so the process may be running. An empty Variant or Records is not
// compared. The result is the variant of the directory, and empty if no process has used it.
func Inspect(dir string, id Identity, opts Options) (variant string, err error) {
	s := &Storage{fs: opts.withDefaults().FS, dir: dir}
	if err := s.refuseForeign(); errors.Is(err, fs.ErrNotExist) {
		return "", nil
	} else if err != nil {
		return "", explainAccess(dir, err)
	}
	found, err := readIdentity(s.fs, s.path(identityName))
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	} else if err != nil {
		return "", explainAccess(dir, err)
	}
	id.Variant, id.Records = cmp.Or(id.Variant, found.Variant), cmp.Or(id.Records, found.Records)
	return found.Variant, explainAccess(dir, s.rehearse(id, opts))
}

// Unstarted reports whether the next Open of a directory would be its first start. It writes nothing.
func Unstarted(dir string, opts Options) bool {
	files := opts.withDefaults().FS
	found, err := readIdentity(files, files.PathJoin(dir, identityName))
	return errors.Is(err, fs.ErrNotExist) || err == nil && found.Incarnation == 0
}

// rehearse does the comparisons of Open on a copy of the small files in memory, which they may change.
func (s *Storage) rehearse(id Identity, opts Options) (err error) {
	memory := vfs.NewMem()
	if err := durable.MakeDir(memory, s.dir); err != nil {
		return err
	}
	for _, name := range []string{identityName, agreedName, peersName, startsName, charterName} {
		err := vfs.CopyAcrossFS(s.fs, s.path(name), memory, s.path(name))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	s.fs = memory
	if err := s.identify(id, opts); err != nil {
		return err
	}
	if s.peers, err = openPeers(memory, s.path(peersName)); err != nil {
		return err
	}
	return s.agree(id)
}
