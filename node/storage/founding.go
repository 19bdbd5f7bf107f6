package storage

// agreedFounding is the fact in agreed.json that SetFounding writes. Open does not compare it, because only
// the log can tell whether it still holds.
const agreedFounding = "founding"

// Outside is the record of SetFounding for a process that waits to be added. If such a directory is opened
// for a founder, it waits for the other founders as a new one does.
const Outside = "a process that waits to be added"

// SetFounding durably records the founders and quorums under which a process of CASPaxos votes. An empty
// text removes the record.
func (s *Storage) SetFounding(founding string) error {
	f, err := s.readAgreed()
	if err != nil {
		return err
	}
	if f.Agreed == nil {
		f.Agreed = map[string]string{}
	}
	if founding == "" {
		delete(f.Agreed, agreedFounding)
	} else {
		f.Agreed[agreedFounding] = founding
	}
	return writeSummed(s.fs, s.path(agreedName), &f, &f.Checksum)
}

// ReadFounding returns the record of SetFounding, or an empty text. It takes no lock, so the process may be
// running.
func ReadFounding(dir string, opts Options) (string, error) {
	s := &Storage{fs: opts.withDefaults().FS, dir: dir}
	f, err := s.readAgreed()
	return f.Agreed[agreedFounding], err
}
