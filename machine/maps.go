package machine

import (
	"bufio"
	"cmp"
	"encoding/gob"
	"fmt"
	"io"
	"maps"
	"reflect"
	"slices"

	"github.com/vmihailenco/msgpack/v5"
)

// The image of a map is MessagePack:
//
//	0, mapFormat, the number of entries, then each key and its value, in the order of the keys
//
// A map within a value may have any order. No stream of encoding/gob begins with 0.
const mapFormat = 1

// MapImage copies a map, and returns a snapshot of the copy for RestoreMap. Equal maps give equal bytes, as a
// variant with liars demands. Strings keep all their bytes, whereas encoding/json replaces those that are no
// UTF-8.
//
// A value may be a number, a string, a time, or a slice, map, pointer or struct of exported fields with such
// values. A time is restored in UTC, the zone of Command.Time.
//
// If the values can hold maps or pointers, MapImage encodes them before it returns, and Apply may change them
// in place. Otherwise the copy is shallow and faster, so Apply must replace a slice instead of changing it.
func MapImage[M ~map[K]V, K cmp.Ordered, V any](m M) Image {
	if refers(reflect.TypeFor[V]()) {
		o := newOrderly()
		err := writeMap(o.e, m, func(value V) error { return o.value(reflect.ValueOf(&value).Elem()) })
		return func(w io.Writer) error {
			if err != nil {
				return err
			}
			_, err := w.Write(o.Bytes())
			return err
		}
	}
	fixed := maps.Clone(m)
	return func(w io.Writer) error {
		buffered := bufio.NewWriter(w)
		e := newEncoder(buffered)
		if err := writeMap(e, fixed, func(value V) error { return e.Encode(value) }); err != nil {
			return err
		}
		return buffered.Flush()
	}
}

func newEncoder(w io.Writer) *msgpack.Encoder {
	e := msgpack.NewEncoder(w)
	e.UseCompactInts(true)
	return e
}

func writeMap[M ~map[K]V, K cmp.Ordered, V any](e *msgpack.Encoder, m M, write func(V) error) error {
	if err := e.EncodeMulti(0, mapFormat, len(m)); err != nil {
		return err
	}
	for _, key := range slices.Sorted(maps.Keys(m)) {
		if err := cmp.Or(e.Encode(key), write(m[key])); err != nil {
			return err
		}
	}
	return nil
}

// RestoreMap replaces the entries of a map, which must not be nil, by those of a MapImage. That image must be
// the rest of r. RestoreMap also reads a map that encoding/gob has written, so a program can change over.
func RestoreMap[M ~map[K]V, K cmp.Ordered, V any](m M, r io.Reader) error {
	clear(m)
	buffered := bufio.NewReader(r)
	if first, err := buffered.Peek(1); err == nil && first[0] != 0 {
		if err := gob.NewDecoder(buffered).Decode(&m); err != nil {
			return fmt.Errorf("machine: the snapshot of a map: expected MapImage or encoding/gob: %w", err)
		}
		return nil
	}
	d := msgpack.NewDecoder(buffered)
	var zero, format, entries int
	if err := d.DecodeMulti(&zero, &format, &entries); err != nil {
		return fmt.Errorf("machine: the beginning of a map's snapshot: %w", err)
	}
	if format != mapFormat {
		return fmt.Errorf("machine: a map's snapshot has format %d: expected %d: run the build that has "+
			"written it", format, mapFormat)
	}
	for i := range entries {
		var key K
		var value V
		if err := d.DecodeMulti(&key, &value); err != nil {
			return fmt.Errorf("machine: entry %d of %d in the snapshot of a %T: %w", i+1, entries, m, err)
		}
		toUTC(reflect.ValueOf(&value))
		m[key] = value
	}
	return nil
}
