package storage

// Put replaces the record of a key, in a space below 255. It only buffers, see Backlog: the record is
// durable after the next Force. Put keeps rec, which must not change any more.
//
// One goroutine calls Put, PutValue, Amend, Forget, Force, ForceNow, ForceIfQuick and Stored, the
// same as the History's methods. They panic in a crash-stop process, which has no records.
func (s *Storage) Put(space byte, key uint64, rec []byte) { s.PutValue(space, key, nil, rec, nil) }

// PutValue is Put of the record head ‖ value ‖ tail. It copies head and tail, which should be short. It
// keeps value, which must not change any more.
func (s *Storage) PutValue(space byte, key uint64, head, value, tail []byte) {
	s.log().add(entry{
		kind: kindPut, space: checkSpace(space), key: key, head: head, value: value, tail: tail,
	})
}

// Forget drops the records below a key of a space. A crash may bring them back.
func (s *Storage) Forget(space byte, below uint64) {
	s.log().add(entry{kind: kindForget, space: checkSpace(space), key: below})
}

func checkSpace(space byte) byte {
	if space == indexSpace {
		panic("storage: space 255 is that of the history")
	}
	return space
}

// Force makes durable everything that was put and forgotten before the call, and then calls done. It calls
// done on a goroutine of the storage, which done must not block: it should only post to the caller's loop.
// Forces that wait while another one runs are carried out together. If the storage fails, or has failed
// before, done gets a *FailedError.
func (s *Storage) Force(done func(error)) { s.log().force(done) }

// ForceNow forces before it returns. Then forced is true, and everything is durable or err is a
// *FailedError. If another force runs or waits, it does nothing, and forced is false. It saves two
// goroutine switches when there is little work, but the caller waits for the disk.
func (s *Storage) ForceNow() (forced bool, err error) {
	always := func() bool { return true }
	return s.log().forceInline(always)
}

// Stored calls yield with the records of a space that Open found, in ascending order of keys, until yield
// returns false. The caller may keep and change a record. Stored is for recovery: it panics after the
// first Force. If a record cannot be read, the storage fails, and Stored leaves out the rest.
func (s *Storage) Stored(space byte, yield func(key uint64, rec []byte) bool) {
	s.StoredValues(space, func(key uint64, rec, _ []byte) bool { return yield(key, rec) })
}

// StoredValues is Stored that also gives the value of each record: the part of rec that Amend keeps.
func (s *Storage) StoredValues(space byte, yield func(key uint64, rec, value []byte) bool) {
	f := s.log()
	if f.stored == nil {
		panic("storage: Stored is called after the first Force")
	}
	r := segmentReader{handles: f.log.files}
	defer r.close()
	for _, at := range f.stored[space] {
		rec, err := r.record(at)
		if err != nil {
			s.failure.set(f.log.files.explain(err))
			return
		}
		if !yield(at.key, rec, at.split(rec).value) {
			return
		}
	}
}

func (s *Storage) log() *forcer {
	if s.volatile {
		panic("storage: a crash-stop process has no write-ahead log")
	}
	return s.forcer
}
