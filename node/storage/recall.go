package storage

import (
	"errors"
	"io/fs"
)

// Recall returns the Cluster, Process, Variant, Members, Limits and Addresses of the last start on a
// directory. The Identity is zero if there was none, or the Charter is blank. Recall writes and locks
// nothing.
func Recall(dir string, opts Options) (Identity, error) {
	s := &Storage{fs: opts.withDefaults().FS, dir: dir}
	found, err := readIdentity(s.fs, s.path(identityName))
	if errors.Is(err, fs.ErrNotExist) {
		return Identity{}, nil
	}
	if err != nil {
		return Identity{}, explainAccess(dir, err)
	}
	s.identity.file = found
	if charter, err := s.Charter(); err != nil || charter.Blank() {
		return Identity{}, explainAccess(dir, err)
	}
	f, err := s.readAgreed()
	return Identity{
		Cluster: found.Cluster, Process: found.Process, Variant: found.Variant,
		Members: f.Agreed[agreedMembers], Limits: f.Agreed[agreedLimits],
		Addresses: f.Agreed[agreedAddresses],
	}, explainAccess(dir, err)
}
