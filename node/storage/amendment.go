package storage

import "fmt"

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
func (s *Storage) Amend(space byte, key uint64, head, tail []byte) {
	s.log().add(entry{kind: kindAmendment, space: checkSpace(space), key: key, head: head, tail: tail})
}

// addAmendment is add for an amendment.
func (l *forcedLog) addAmendment(e *entry) error {
	records := &l.live.space(e.space).records
	if _, found := records.get(e.key); !found {
		return fmt.Errorf("key %d of space %d is amended, but has no record: put one first", e.key, e.space)
	}
	if err := l.makeRoom(e); err != nil {
		return err
	}
	base, _ := records.get(e.key) // A new segment can have moved it.
	e.base = base.place()
	l.put(e)
	return nil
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
