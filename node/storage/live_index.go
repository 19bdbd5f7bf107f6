package storage

import (
	"cmp"
	"maps"
	"slices"
)

// location is where the newest put of a live record is, or its amendment.
type location struct {
	seg               *segment
	offset            int64 // Of the entry.
	head, value, tail uint32
}

// bytes returns the length of the record.
func (p location) bytes() int { return int(p.head) + int(p.value) + int(p.tail) }

// prefix returns how many bytes of a put come before the record.
func (p location) prefix() int {
	return keyBytes + uvarintBytes(p.head) + uvarintBytes(p.value) + uvarintBytes(p.tail)
}

// uvarintBytes returns the length of v as a uvarint.
func uvarintBytes(v uint32) int {
	n := 1
	for ; v >= 0x80; v >>= 7 {
		n++
	}
	return n
}

// space has the records whose keys are in one space.
type space struct {
	records    locations
	amendments map[uint64]*location // Few records have one.
	floor      uint64               // No live record has a lower key.
}

// liveIndex has the locations of all live records: of the newest put of each key that was not forgotten.
type liveIndex struct {
	spaces   map[byte]*space
	segments map[uint32]*segment // By number, those with live records.
	count    int
	bytes    int64
}

func newLiveIndex() *liveIndex {
	return &liveIndex{spaces: map[byte]*space{}, segments: map[uint32]*segment{}}
}

func (x *liveIndex) space(name byte) *space {
	s := x.spaces[name]
	if s == nil {
		s = &space{records: locations{
			pages: map[uint64]*page{}, overflow: map[uint64]location{}, segments: x.segments,
		}}
		s.amendments = map[uint64]*location{}
		x.spaces[name] = s
	}
	return s
}

// apply takes account of e, which is at an offset of seg.
func (x *liveIndex) apply(e *entry, seg *segment, at int64) {
	p := location{
		seg: seg, offset: at, head: uint32(len(e.head)), value: uint32(len(e.value)),
		tail: uint32(len(e.tail)),
	}
	switch e.kind {
	case kindPut:
		x.put(e, p)
	case kindAmendment:
		x.amend(e, p)
	case kindForget:
		x.forget(e.space, e.key)
	}
}

// put takes account of the put e at a location.
func (x *liveIndex) put(e *entry, at location) {
	s := x.space(e.space)
	x.remove(s, e.key)
	s.records.set(e.key, at)
	x.count++
	x.hold(at)
	// A put below the floor lowers the floor. Otherwise the next header would forget this record. Other
	// forgotten keys may come back then.
	s.floor = min(s.floor, e.key)
}

// forget drops all records of a space below a key.
func (x *liveIndex) forget(name byte, below uint64) {
	s := x.space(name)
	if below <= s.floor {
		return
	}
	s.records.between(s.floor, below, func(key uint64) { x.remove(s, key) })
	s.floor = below
}

func (x *liveIndex) remove(s *space, key uint64) {
	p, ok := s.records.get(key)
	if !ok {
		return
	}
	s.records.remove(key)
	x.count--
	x.release(p)
	x.removeAmendment(s, key)
}

// hold counts a live entry, which keeps its segment in the log.
func (x *liveIndex) hold(at location) {
	size := sizeOf(at.bytes())
	x.bytes += size
	at.seg.liveBytes += size
	at.seg.liveRecords++
	if at.seg.liveRecords == 1 {
		x.segments[at.seg.number] = at.seg
	}
}

// release undoes hold.
func (x *liveIndex) release(at location) {
	size := sizeOf(at.bytes())
	x.bytes -= size
	at.seg.liveBytes -= size
	at.seg.liveRecords--
	if at.seg.liveRecords == 0 {
		delete(x.segments, at.seg.number)
	}
}

// floors returns the floor of each space that has forgotten something, in the order of spaces.
func (x *liveIndex) floors() []floor {
	var all []floor
	for _, name := range slices.Sorted(maps.Keys(x.spaces)) {
		if below := x.spaces[name].floor; below > 0 {
			all = append(all, floor{name, below})
		}
	}
	return all
}

// liveRecord is a live record with its key and location.
type liveRecord struct {
	space     byte
	key       uint64
	location            // Of the put.
	amendment *location // Nil if the record has none.
}

// sorted returns the records of each space in ascending order of keys.
func (x *liveIndex) sorted() map[byte][]liveRecord {
	all := make(map[byte][]liveRecord, len(x.spaces))
	for name, s := range x.spaces {
		var list []liveRecord
		for key, p := range s.records.all() {
			list = append(list, liveRecord{name, key, p, s.amendments[key]})
		}
		slices.SortFunc(list, func(a, b liveRecord) int { return cmp.Compare(a.key, b.key) })
		all[name] = list
	}
	return all
}

// toCopy returns what must be copied so that some segments hold nothing live. The result whole has the
// records whose put is there, in the order of the log. The result amended has the records of which only the
// amendment is there. It goes through all live records once, however many segments are given.
func (x *liveIndex) toCopy(segments []*segment) (whole, amended []liveRecord) {
	if len(segments) == 0 {
		return nil, nil
	}
	given := make(map[*segment]bool, len(segments))
	entries := 0
	for _, s := range segments {
		given[s] = true
		entries += s.liveRecords
	}
	whole = make([]liveRecord, 0, entries)
	for name, s := range x.spaces {
		for key, p := range s.records.all() {
			f := liveRecord{name, key, p, s.amendments[key]}
			switch {
			case given[f.seg]:
				whole = append(whole, f)
			case f.amendment != nil && given[f.amendment.seg]:
				amended = append(amended, f)
			}
		}
	}
	slices.SortFunc(whole, byPlace)
	slices.SortFunc(amended, byPlace)
	return whole, amended
}

// byPlace compares records by the order of their puts in the log.
func byPlace(a, b liveRecord) int {
	return cmp.Or(cmp.Compare(a.seg.number, b.seg.number), cmp.Compare(a.offset, b.offset))
}
