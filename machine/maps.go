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
	"time"

	"github.com/vmihailenco/msgpack/v5"
)

// The image of a map is MessagePack:
//
//	0, mapFormat, the number of entries, then each key and its value, in the order of the keys
//
// No stream of encoding/gob begins with 0.
const mapFormat = 1

// MapImage copies a map, and returns a snapshot of the copy for RestoreMap. Equal maps give equal bytes, as a
// variant with liars demands. Strings keep all their bytes, whereas encoding/json replaces those that are no
// UTF-8.
//
// A value may be a number, a string, a time, a slice, or a struct of such exported fields. A time is restored
// in UTC, the zone of Command.Time. A map within a value has no fixed order, and its times get the local
// zone. The copy is shallow, so Apply must replace a slice instead of changing it.
func MapImage[M ~map[K]V, K cmp.Ordered, V any](m M) Image {
	fixed := maps.Clone(m)
	return func(w io.Writer) error {
		buffered := bufio.NewWriter(w)
		e := msgpack.NewEncoder(buffered)
		e.UseCompactInts(true)
		if err := e.EncodeMulti(0, mapFormat, len(fixed)); err != nil {
			return err
		}
		for _, key := range slices.Sorted(maps.Keys(fixed)) {
			if err := e.EncodeMulti(key, fixed[key]); err != nil {
				return err
			}
		}
		return buffered.Flush()
	}
}

// RestoreMap replaces the entries of a map, which must not be nil, by those of a MapImage. That image must be
// the rest of r. RestoreMap also reads a map that encoding/gob has written, so a program can change over.
func RestoreMap[M ~map[K]V, K cmp.Ordered, V any](m M, r io.Reader) error {
	clear(m)
	buffered := bufio.NewReader(r)
	if first, err := buffered.Peek(1); err == nil && first[0] != 0 {
		if err := gob.NewDecoder(buffered).Decode(&m); err != nil {
			return fmt.Errorf("machine: the image of a map: expected MapImage or encoding/gob: %w", err)
		}
		return nil
	}
	d := msgpack.NewDecoder(buffered)
	var zero, format, entries int
	if err := d.DecodeMulti(&zero, &format, &entries); err != nil {
		return fmt.Errorf("machine: the beginning of a map's image: %w", err)
	}
	if format != mapFormat {
		return fmt.Errorf("machine: the image of a map has format %d: expected %d: run the build that has "+
			"written it", format, mapFormat)
	}
	for i := range entries {
		var key K
		var value V
		if err := d.DecodeMulti(&key, &value); err != nil {
			return fmt.Errorf("machine: entry %d of %d in the image of a %T: %w", i+1, entries, m, err)
		}
		toUTC(reflect.ValueOf(&value))
		m[key] = value
	}
	return nil
}

// toUTC moves the times within a decoded value to UTC. The decoder gives them the zone of the process, so
// replicas would print them differently.
func toUTC(v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		toUTC(v.Elem())
	case reflect.Slice, reflect.Array:
		if v.Type().Elem().Kind() == reflect.Uint8 {
			return
		}
		for i := range v.Len() {
			toUTC(v.Index(i))
		}
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[time.Time]() {
			if v.CanSet() {
				t, _ := reflect.TypeAssert[*time.Time](v.Addr())
				*t = t.UTC()
			}
			return
		}
		for _, field := range v.Fields() {
			toUTC(field)
		}
	default:
	}
}
