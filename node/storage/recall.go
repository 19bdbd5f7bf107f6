package storage

import (
	"errors"
	"io/fs"
)

// agreedAddresses is the fact in agreed.json for Identity.Addresses. Unlike the others, it may change.
const agreedAddresses = "addresses"

// noteAddresses writes down the addresses of this start, unless they are empty or known.
func (s *Storage) noteAddresses(addresses string) error {
	f, err := s.readAgreed()
	if err != nil || addresses == "" || f.Agreed[agreedAddresses] == addresses {
		return err
	}
	delete(f.Agreed, agreedAddresses)
	return s.compare(f, fact{agreedAddresses, addresses})
}

// Recall returns the Cluster, Process, Variant, Members, Limits and Addresses of the last start on a
// directory. The Identity is zero if there was none. Recall writes and locks nothing.
func Recall(dir string, opts Options) (Identity, error) {
	s := &Storage{fs: opts.withDefaults().FS, dir: dir}
	found, err := readIdentity(s.fs, s.path(identityName))
	if errors.Is(err, fs.ErrNotExist) {
		return Identity{}, nil
	}
	if err != nil {
		return Identity{}, explainAccess(dir, err)
	}
	f, err := s.readAgreed()
	return Identity{
		Cluster: found.Cluster, Process: found.Process, Variant: found.Variant,
		Members: f.Agreed[agreedMembers], Limits: f.Agreed[agreedLimits],
		Addresses: f.Agreed[agreedAddresses],
	}, explainAccess(dir, err)
}
