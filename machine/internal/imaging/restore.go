package imaging

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/gob"
	"fmt"
	"io"
	"reflect"

	"github.com/vmihailenco/msgpack/v5"
)

// RestoreMap is machine.RestoreMap.
func RestoreMap[M ~map[K]V, K cmp.Ordered, V any](m M, r io.Reader) error {
	clear(m)
	buffered := bufio.NewReader(r)
	if first, err := buffered.Peek(1); err == nil && first[0] != 0 {
		if err := gob.NewDecoder(buffered).Decode(&m); err != nil {
			return fmt.Errorf("machine: the snapshot of a map: expected MapImage or encoding/gob: %w", err)
		}
		return nil
	}
	if err := checkExported(reflect.TypeFor[M]()); err != nil {
		return err
	}
	return restoreImage(m, buffered)
}

// restoreImage takes no byte beyond the image, because another one may follow.
func restoreImage[M ~map[K]V, K cmp.Ordered, V any](m M, r *bufio.Reader) error {
	inZones := func(err error) error {
		return fmt.Errorf("machine: the time zones in the snapshot of a %T: %w", m, err)
	}
	place, entries, err := readHead(r)
	if err != nil {
		return err
	}
	var zones []byte
	var carriers int
	if place == zonesCarried {
		if zones, carriers, err = readCarriers[K](r, entries); err != nil {
			return inZones(err)
		}
	}
	hasZones := place == zonesCarried || place == zonesInTrailer
	keys, err := restoreEntries(m, r, entries-carriers, hasZones)
	if err != nil || !hasZones {
		return err
	}
	if place == zonesInTrailer {
		if zones, err = readTrailer(r); err != nil {
			return inZones(err)
		}
	}
	if err := restoreZones(m, keys, zones); err != nil {
		return inZones(err)
	}
	return nil
}

// readHead returns the code that tells the place of the zones, and the number of entries.
func readHead(r *bufio.Reader) (place byte, entries int, err error) {
	if head, err := r.Peek(2); err == nil {
		place = head[1]
	}
	var zero, format int
	if err := msgpack.NewDecoder(r).DecodeMulti(&zero, &format, &entries); err != nil {
		return 0, 0, fmt.Errorf("machine: the beginning of a map's snapshot: %w", err)
	}
	if format != mapFormat {
		return 0, 0, fmt.Errorf("machine: a map's snapshot has format %d: expected %d: run the build that "+
			"has written it", format, mapFormat)
	}
	return place, entries, nil
}

// restoreEntries reads the real entries. With listed, it returns their keys.
func restoreEntries[M ~map[K]V, K cmp.Ordered, V any](
	m M, r *bufio.Reader, entries int, listed bool,
) (order []K, err error) {
	f := newFit(r)
	keys := site{reflect.TypeFor[K](), "the key"}
	values := site{reflect.TypeFor[V](), "the value"}
	timed := mayHoldTime(values.Type, map[reflect.Type]bool{})
	for i := range entries {
		var key K
		var value V
		err := f.decode(&key, keys)
		if err == nil {
			err = f.decode(&value, values)
		}
		if err != nil {
			return nil, fmt.Errorf("machine: entry %d of %d in the snapshot of a %T: %w",
				i+1, entries, m, err)
		}
		if timed {
			new(visited).toUTC(reflect.ValueOf(&value).Elem())
		}
		m[key] = value
		if listed {
			order = append(order, key)
		}
	}
	if err := f.checkNames(); err != nil {
		return nil, fmt.Errorf("machine: the snapshot of a %T: %w", m, err)
	}
	return order, nil
}

// restoreZones sets the zones of the entries, whose keys are in the order of the image.
func restoreZones[M ~map[K]V, K cmp.Ordered, V any](m M, keys []K, zones []byte) error {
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
	var value V
	var last zoned
	at := reflect.ValueOf(&value).Elem()
	for unread.Len() > 0 && times.err == nil {
		var gap int
		var changed *zoned
		if err := d.DecodeMulti(&gap, &changed); err != nil {
			return err
		}
		if gap < 0 || gap >= len(keys) {
			return fmt.Errorf("they skip %d entries, and only %d are left", gap, len(keys))
		}
		if changed != nil {
			last = *changed
		}
		key := keys[gap]
		keys = keys[gap+1:]
		value = m[key]
		times.put(at, last)
		m[key] = value
	}
	return times.err
}
