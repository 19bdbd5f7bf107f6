package imaging

import (
	"bytes"
	"errors"
	"fmt"
	"reflect"

	"github.com/vmihailenco/msgpack/v5"
	"github.com/vmihailenco/msgpack/v5/msgpcode"
)

// restoreTable reads an image into a map that is empty or can be set. Errors call the map by the name. Blank,
// unless it is nil, prepares each value before it is decoded.
func (f *fit) restoreTable(m reflect.Value, name string, blank func(reflect.Value)) error {
	inZones := func(err error) error {
		return fmt.Errorf("machine: the time zones in the snapshot of a %s: %w", name, err)
	}
	r := f.in.source
	place, entries, err := readHead(r)
	if err != nil {
		return err
	}
	var zones []byte
	var carriers int
	if place == zonesCarried {
		if zones, carriers, err = readCarriers(r, m.Type().Key(), entries); err != nil {
			return inZones(err)
		}
	}
	hasZones := place == zonesCarried || place == zonesInTrailer
	keys := reflect.New(reflect.SliceOf(m.Type().Key())).Elem()
	key, value, times := reflect.New(m.Type().Key()), reflect.New(m.Type().Elem()), newZones()
	timed := times.isTimed(m.Type().Elem())
	if m.CanSet() { // A damaged number must not take all memory.
		m.Set(reflect.MakeMapWithSize(m.Type(), min(max(0, entries), 1<<16)))
	}
	for i := range entries - carriers {
		if err := f.entry(key, value, blank); err != nil {
			return fmt.Errorf("machine: entry %d of %d in the snapshot of a %s: %w",
				i+1, entries-carriers, name, err)
		}
		if timed {
			times.seen.forget()
			times.toUTC(value.Elem())
		}
		m.SetMapIndex(key.Elem(), value.Elem())
		if hasZones {
			keys.Set(reflect.Append(keys, key.Elem()))
		}
	}
	if place == zonesInTrailer {
		zones, err = readTrailer(r)
	}
	if hasZones && err == nil {
		err = f.restoreZones(m, keys, zones)
	}
	if err != nil {
		return inZones(err)
	}
	return nil
}

// entry decodes a key and its value into two pointers.
func (f *fit) entry(key, value reflect.Value, blank func(reflect.Value)) error {
	key.Elem().SetZero()
	value.Elem().SetZero()
	if blank != nil {
		blank(value.Elem())
	}
	if err := f.decode(key.Interface(), site{key.Type().Elem(), "the key"}); err != nil {
		return err
	}
	return f.decode(value.Interface(), site{value.Type().Elem(), "the value"})
}

// readHead returns the code that tells the place of the zones, and the number of entries.
func readHead(r source) (place byte, entries int, err error) {
	d := msgpack.NewDecoder(r)
	var format int
	if _, err = d.DecodeInt(); err == nil {
		place, err = d.PeekCode()
	}
	if msgpcode.IsString(place) {
		return 0, 0, errors.New("machine: the snapshot is of StructImage: expected one of MapImage: " +
			"read it by RestoreStruct")
	}
	if err == nil {
		err = d.DecodeMulti(&format, &entries)
	}
	if err != nil {
		return 0, 0, fmt.Errorf("machine: the beginning of a map's snapshot: %w", err)
	}
	if format != mapFormat {
		return 0, 0, fmt.Errorf("machine: a map's snapshot has format %d: expected %d: run the build that "+
			"has written it", format, mapFormat)
	}
	return place, entries, nil
}

// skipTable reads an image without carriers, and drops it.
func skipTable(r source) error {
	place, entries, err := readHead(r)
	d := msgpack.NewDecoder(r)
	for ; entries > 0 && err == nil; entries-- {
		if err = d.Skip(); err == nil {
			err = d.Skip()
		}
	}
	if place == zonesInTrailer && err == nil {
		_, err = readTrailer(r)
	}
	return err
}

// restoreZones sets the zones of the entries, whose keys are in the order of the image.
func (f *fit) restoreZones(m, keys reflect.Value, zones []byte) error {
	unread := bytes.NewReader(zones)
	d := msgpack.NewDecoder(unread)
	format, err := d.DecodeInt()
	if err != nil {
		return err
	}
	if format != zonesFormat {
		return fmt.Errorf("they have format %d: expected %d: run the build that has written them",
			format, zonesFormat)
	}
	times := newZones()
	var last zoned
	for next := 0; unread.Len() > 0 && times.err == nil; next++ {
		var gap int
		var changed *zoned
		if err := d.DecodeMulti(&gap, &changed); err != nil {
			return err
		}
		if left := keys.Len() - next; gap < 0 || gap >= left {
			return fmt.Errorf("they skip %d entries, and only %d are left", gap, left)
		}
		if changed != nil {
			last = *changed
			f.unused = append(f.unused, unusedIn(last)...)
		}
		next += gap
		if value := m.MapIndex(keys.Index(next)); value.IsValid() { // No lookup finds NaN.
			m.SetMapIndex(keys.Index(next), times.with(value, last))
		}
	}
	return times.err
}
