package untyped

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"io"
	"reflect"
	"slices"

	"github.com/vmihailenco/msgpack/v5"
)

// The notes of a map tell a restore what the entries do not: the zones of times (zones.go), exact forms
// (exact.go), and the unused fields (unused.go). A digest leaves them out. Most maps need none. They follow
// the entries as a trailer, unless carriers take them (carrier.go):
//
//	their length, notesFormat, then for each entry with a note: how many entries without one precede it
//	since the last such entry, and its note, or nil if that is the same as the last one
const (
	notesFormat = 1
	lengthBytes = 8
)

// note is about a part of a value, or about parts within it. Pointers and interfaces are no parts of their
// own. A restore skips a note whose step leads nowhere, so a later release can add other kinds of steps.
type note struct {
	_msgpack struct{} `msgpack:",as_array"` //nolint:unused // The library reads the tag.
	// Step leads to the part: the name of a field in the image, an index, or a mark and the encoded key.
	Step   string
	Zone   *zone // The part is a time with this zone.
	Within []note
}

func (n *note) isEmpty() bool { return n.Zone == nil && n.Within == nil }

// add appends the note of a part, unless it has nothing to tell.
func (n *note) add(step string, part note) {
	if part.Step = step; !part.isEmpty() {
		n.Within = append(n.Within, part)
	}
}

func isSameNote(a, b note) bool {
	sameZone := a.Zone == b.Zone || a.Zone != nil && b.Zone != nil && *a.Zone == *b.Zone
	return a.Step == b.Step && sameZone && slices.EqualFunc(a.Within, b.Within, isSameNote)
}

// encodeNotes returns the notes with their length, or nil if there is nothing to tell. Lossy says that the
// writer must still try out the values that their methods change, to check them and to get their bytes.
func (t *table) encodeNotes(digest bool) (notes []byte, lossy bool, err error) {
	if digest {
		return nil, len(t.checker.changed) > 0, nil
	}
	times := newZones()
	times.changed = t.checker.changed
	for changed := range times.changed {
		times.lossy = times.lossy || !isPlain(changed)
	}
	list := bytes.NewBuffer(append(make([]byte, lengthBytes), notesFormat))
	e := newEncoder(list)
	var last note
	next := 0
	err = t.at.try(func() error { // The encoding of a key may panic.
		for i, row := range t.order {
			var found note
			if t.checker.zoned || len(times.changed) > 0 {
				times.forget()
				found = times.find(t.values.Index(row), false)
			}
			if i == 0 {
				found.add(toUnused, t.checker.unused())
			}
			if found.isEmpty() {
				continue
			}
			var other *note
			if !isSameNote(found, last) {
				last = found
				other = &last
			}
			_ = e.EncodeMulti(i-next, other) // A buffer never fails.
			next = i + 1
		}
		return nil
	})
	if times.err != nil {
		return nil, false, fmt.Errorf("machine: a snapshot cannot store %s: %w",
			cmp.Or(times.failed, t.at.name), times.err)
	}
	if err != nil || next == 0 {
		return nil, times.lossy, err
	}
	binary.BigEndian.PutUint64(list.Bytes(), uint64(list.Len()-lengthBytes))
	return list.Bytes(), times.lossy, nil
}

// restoreNotes applies the notes to the entries, whose keys are in the order of the image.
func (f *fit) restoreNotes(m, keys reflect.Value, notes []byte) error {
	unread := bytes.NewReader(notes)
	d := msgpack.NewDecoder(unread)
	format, err := d.DecodeInt()
	if err != nil {
		return err
	}
	if format != notesFormat {
		return fmt.Errorf("they have format %d: expected %d: run the build that has written them",
			format, notesFormat)
	}
	times := newZones()
	var last note
	for next := 0; unread.Len() > 0 && times.err == nil; next++ {
		var gap int
		var changed *note
		if err := d.DecodeMulti(&gap, &changed); err != nil {
			return err
		}
		if left := keys.Len() - next; gap < 0 || gap >= left {
			return fmt.Errorf("they skip %d entries, and only %d are left", gap, left)
		}
		if changed != nil {
			last = *changed
		}
		if next += gap; next == 0 {
			f.unused = append(f.unused, unusedIn(last)...)
		}
		if value := m.MapIndex(keys.Index(next)); value.IsValid() { // No lookup finds NaN.
			m.SetMapIndex(keys.Index(next), times.with(value, last))
		}
	}
	return times.err
}

// readTrailer returns the notes that follow the entries, and takes no further byte.
func readTrailer(r io.Reader) ([]byte, error) {
	var n int64
	if err := binary.Read(r, binary.BigEndian, &n); err != nil {
		return nil, err
	}
	var notes bytes.Buffer
	_, err := io.CopyN(&notes, r, n)
	return notes.Bytes(), err
}
