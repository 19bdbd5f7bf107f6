package imaging

import (
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"reflect"

	"github.com/vmihailenco/msgpack/v5"
)

// ErrOtherImage is machine.ErrOtherImage.
var ErrOtherImage = errors.New("the snapshot is of neither StructImage nor encoding/gob")

// RestoreStruct is machine.RestoreStruct. The state is a pointer.
func RestoreStruct(state any, from io.Reader) error {
	if err := checkStruct(state, false); err != nil {
		return err
	}
	to, r := reflect.ValueOf(state).Elem(), sourceOf(from)
	keepFirst(to.Addr(), func(w io.Writer) error { return captureStruct(state)(w) })
	present := reflect.New(to.Type()).Elem()
	assign(present, to)
	reset(to)
	if mayBeGob(r) {
		if err := gob.NewDecoder(r).Decode(state); err != nil {
			reset(to)
			return fmt.Errorf("machine: %w (%w)", ErrOtherImage, err)
		}
		return nil
	}
	return readStruct(to, r, present)
}

// readStruct reads an image. Present has the fields that the struct had before.
func readStruct(to reflect.Value, r source, present reflect.Value) error {
	types, err := readMark(r)
	if err != nil {
		return err
	}
	f, frame := newFit(r), reflect.MakeMap(frameOf(to.Type()))
	if types == fingerprint(to.Type()) {
		f.trust()
	}
	f.inPlace = true
	if err := f.restoreTable(frame, to.Type().String(), makeMaps); err != nil {
		return err
	}
	rest := frame.MapIndex(reflect.ValueOf(0))
	if !rest.IsValid() {
		return fmt.Errorf("machine: the snapshot of a %v lacks the struct", to.Type())
	}
	f.inPlace = false
	assign(to, rest)
	if !f.trusted {
		f.setAdded(to, firstState(to.Addr(), present), false)
	}
	if err := f.restoreTables(to); err != nil {
		return err
	}
	return f.checkNames(to.Type())
}

// reset gives a struct the state of an image without fields.
func reset(s reflect.Value) {
	assign(s, reflect.Zero(s.Type()))
	makeMaps(s)
}

// readMark reads all that precedes the frame, and returns the fingerprint.
func readMark(r source) (types uint64, err error) {
	var format int
	for i := 0; i < len(structMark) && err == nil; i++ { // Another image may be shorter than the mark.
		var b byte
		if b, err = r.ReadByte(); err == nil && b != structMark[i] {
			return 0, fmt.Errorf("machine: %w", ErrOtherImage)
		}
	}
	if err == nil {
		err = msgpack.NewDecoder(r).DecodeMulti(&format, &types)
	}
	if err != nil {
		return 0, fmt.Errorf("machine: the beginning of a struct's snapshot: %w", err)
	}
	if format != structFormat {
		return 0, fmt.Errorf("machine: a struct's snapshot has format %d: expected %d: run the build "+
			"that has written it", format, structFormat)
	}
	return types, nil
}

func (f *fit) restoreTables(s reflect.Value) error {
	d := msgpack.NewDecoder(f.in.source)
	n, err := d.DecodeInt()
	for ; n > 0 && err == nil; n-- {
		var path []string
		if err = d.Decode(&path); err == nil {
			if err := f.restoreAt(s, path); err != nil {
				return err
			}
		}
	}
	if err != nil {
		return fmt.Errorf("machine: the maps in the snapshot of a %v: %w", s.Type(), err)
	}
	return nil
}

// restoreAt reads a table into the map at the end of its path. It skips a table that has no field, and leaves
// the refusal to checkNames.
func (f *fit) restoreAt(v reflect.Value, path []string) error {
	name := v.Type().String()
	for _, step := range path {
		if v = reflect.Indirect(v); v.Kind() != reflect.Struct || hasOwnEncoding(v.Type()) {
			return errNoMap(name)
		}
		at, known := layoutOf(v.Type()).read[step]
		if !known {
			f.typeOf(v.Type()).lose(step)
			return skipTable(f.in.source)
		}
		name = siteOf(at.owner, at.field).name
		v = at.in(v)
	}
	if v = reflect.Indirect(v); v.Kind() != reflect.Map || !v.CanSet() || !hasOrder(v.Type().Key()) {
		return errNoMap(name)
	}
	return f.restoreTable(v, name, nil)
}

func errNoMap(name string) error {
	return fmt.Errorf("machine: the snapshot has a map in %s, which does not fit its type: keep the earlier "+
		"type", name)
}
