package storage

import (
	"errors"
	"fmt"
	"io/fs"
	"syscall"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// An amendment is an entry that gives a live record a new head and tail. The value stays in the record's put,
// which is the base of the amendment. So a new promise for a value of 8 MiB takes some tens of bytes.
//
// An amendment names its base by file and offset. The storage joins the two, and compares no rounds. So each
// reader gets exactly the record that was put last, also if its rounds have fallen, as Raft's terms can.
//
// A record has at most one live amendment, the newest. That keeps its segment in the log, as a live put does.
// The next put of the key ends both, and so does a forget.

// place is where an entry begins. No two entries of a log have the same place.
type place struct {
	segment uint32
	offset  int64
}

func (p location) place() place { return place{p.seg.number, p.offset} }

// Amend replaces the head and the tail of a record, and keeps its value. It has the effect of a PutValue with
// that value, but does not write the value again. It copies head and tail. The storage fails if the key has
// no record.
//
// The first Amend gives the directory the format AmendedVersion, which earlier builds refuse. While a full
// disk prevents that, Amend writes the whole record.
func (s *Storage) Amend(space byte, key uint64, head, tail []byte) {
	s.log().add(entry{kind: kindAmendment, space: checkSpace(space), key: key, head: head, tail: tail})
}

// AmendValue is Amend for a caller that still has the value of the record, which must not change any more.
// If the format cannot be raised, the storage writes that value, and need not read it from an older segment.
// So AmendValue works as PutValue does while the directory is gone. The value does not count for Backlog.
func (s *Storage) AmendValue(space byte, key uint64, head, value, tail []byte) {
	s.log().add(entry{
		kind: kindAmendment, space: checkSpace(space), key: key, head: head, tail: tail, kept: &value,
	})
}

// addAmendment is add for an amendment. The format of the directory is durable before the entry is written.
func (l *forcedLog) addAmendment(e *entry) error {
	records := &l.live.space(e.space).records
	base, found := records.get(e.key)
	if !found {
		return fmt.Errorf("key %d of space %d is amended, but has no record: put one first", e.key, e.space)
	}
	err := l.allowAmendments()
	if sparesOpenFiles(err) {
		return l.addAsPut(e, base)
	}
	if err != nil {
		return err
	}
	if err := l.makeRoom(e); err != nil {
		return err
	}
	base, _ = records.get(e.key) // A new segment can have moved it.
	e.base = base.place()
	l.put(e)
	return nil
}

// sparesOpenFiles reports whether an error prevents only a new file, such as the next identity.json. The
// active segment can still take the votes of an election then. An I/O error is not among them.
func sparesOpenFiles(err error) bool {
	full := vfs.IsNoSpaceError(err) || errors.Is(err, syscall.EDQUOT)
	gone := errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR)
	denied := errors.Is(err, fs.ErrPermission)
	noDescriptor := errors.Is(err, syscall.EMFILE) || errors.Is(err, syscall.ENFILE)
	return full || gone || denied || noDescriptor
}

func (s *Storage) allowAmendments() error { return s.raiseFormat(AmendedVersion) }

// addAsPut writes the whole amended record, which needs no new format.
func (l *forcedLog) addAsPut(e *entry, base location) error {
	value, err := l.keptValue(e, base)
	if err != nil {
		return err
	}
	put := entry{kind: kindPut, space: e.space, key: e.key, head: e.head, value: value, tail: e.tail}
	_, _, err = l.add(&put)
	return err
}

// keptValue returns the value that an amendment keeps. It reads the base unless the caller has given that.
func (l *forcedLog) keptValue(e *entry, base location) ([]byte, error) {
	if e.kept != nil {
		return *e.kept, nil
	}
	if err := l.flush(); err != nil {
		return nil, err
	}
	r := segmentReader{handles: l.files}
	defer r.close()
	put, err := r.entry(liveRecord{space: e.space, key: e.key, location: base})
	return put.value, l.files.explain(err)
}

// amend takes account of the amendment e at a location.
//
// A start reads only the segments with live entries, so it can meet an amendment without its base. That base
// was dead, and any earlier put of the key is dead too. To join e with such a put would make a record that
// nobody has stored: the round of one value with another value.
func (x *liveIndex) amend(e *entry, at location) {
	s := x.space(e.space)
	base, found := s.records.get(e.key)
	if !found || base.place() != e.base {
		x.remove(s, e.key)
		return
	}
	x.removeAmendment(s, e.key)
	s.amendments[e.key] = &at
	x.hold(at)
}

func (x *liveIndex) removeAmendment(s *space, key uint64) {
	if at := s.amendments[key]; at != nil {
		delete(s.amendments, key)
		x.release(*at)
	}
}

// amendment reads the live amendment of a record.
func (r *segmentReader) amendment(f liveRecord) (entry, error) {
	at := *f.amendment
	prefix := keyBytes + placeBytes + uvarintBytes(at.head) + uvarintBytes(at.tail)
	wanted := entry{kind: kindAmendment, space: f.space, key: f.key, base: f.place()}
	return r.expect(wanted, at.place(), make([]byte, prefix+at.bytes()))
}
