package machine

import (
	"bufio"
	"cmp"
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"reflect"

	"github.com/vmihailenco/msgpack/v5"
)

// RestoreMap replaces the entries of a map, which must not be nil, by those of a MapImage. That image must be
// the rest of r. RestoreMap also reads a map that encoding/gob has written, so a program can change over.
//
// The values may have gained or lost fields since the image. RestoreMap fails for a number that no longer
// fits its type, for an unexported field, and for a field that is renamed without a tag for its old name. A
// build that removes one field and adds another must declare the first: _ struct{} `msgpack:"Old"`.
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
	if err := restoreEntries(m, buffered); err != nil {
		return err
	}
	if err := restoreZones(m, buffered); err != nil {
		return fmt.Errorf("machine: the time zones in the snapshot of a %T: %w", m, err)
	}
	return nil
}

func restoreEntries[M ~map[K]V, K cmp.Ordered, V any](m M, r *bufio.Reader) error {
	var zero, format, entries int
	if err := msgpack.NewDecoder(r).DecodeMulti(&zero, &format, &entries); err != nil {
		return fmt.Errorf("machine: the beginning of a map's snapshot: %w", err)
	}
	if format != mapFormat {
		return fmt.Errorf("machine: a map's snapshot has format %d: expected %d: run the build that has "+
			"written it", format, mapFormat)
	}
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
			return fmt.Errorf("machine: entry %d of %d in the snapshot of a %T: %w", i+1, entries, m, err)
		}
		if timed {
			toUTC(reflect.ValueOf(&value))
		}
		m[key] = value
	}
	if err := f.checkNames(); err != nil {
		return fmt.Errorf("machine: the snapshot of a %T: %w", m, err)
	}
	return nil
}

// restoreZones reads the trailer, if there is one.
func restoreZones[M ~map[K]V, K cmp.Ordered, V any](m M, r *bufio.Reader) error {
	mark, err := r.ReadByte()
	switch {
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF): // A compressor may lack its Close.
		return nil
	case err != nil || mark != zonesMark:
		return err
	}
	d := msgpack.NewDecoder(r)
	format, err := d.DecodeInt()
	if err != nil {
		return err
	}
	if format != zonesFormat {
		return fmt.Errorf("they have format %d: expected %d: run the build that has written them",
			format, zonesFormat)
	}
	times := newZones()
	for times.err == nil {
		more, err := d.DecodeBool()
		if err != nil || !more {
			return err
		}
		var key K
		var found zoned
		if err := d.DecodeMulti(&key, &found); err != nil {
			return err
		}
		if value, has := m[key]; has {
			times.put(reflect.ValueOf(&value), found)
			m[key] = value
		}
	}
	return times.err
}
