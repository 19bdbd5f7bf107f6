package untyped

import (
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"

	"github.com/vmihailenco/msgpack/v5"
)

// ErrOtherImage is machine.ErrOtherImage.
var ErrOtherImage = errors.New("the snapshot is of neither StructImage nor encoding/gob")

// RestoreStruct is machine.RestoreStruct. The state is a pointer that has passed CheckStruct. A field that
// the image lacks gets its value from first, which is a pointer of the same type.
func RestoreStruct(state, first any, from io.Reader) error {
	to, r := reflect.ValueOf(state).Elem(), SourceOf(from)
	reset(to)
	if mayBeGob(r) {
		if err := gob.NewDecoder(r).Decode(state); err != nil {
			reset(to)
			return fmt.Errorf("machine: %w (%w)", ErrOtherImage, err)
		}
		return nil
	}
	return readStruct(to, r, reflect.ValueOf(first))
}

func readStruct(to reflect.Value, r source, first reflect.Value) error {
	types, err := readMark(r)
	if err != nil {
		return err
	}
	f, frame := newFit(r), reflect.MakeMap(frameOf(to.Type()))
	f.trusted = types == fingerprint(to.Type())
	if err := f.restoreTable(frame, to.Type().String(), makeMaps); err != nil {
		return err
	}
	rest := frame.MapIndex(reflect.ValueOf(0))
	if !rest.IsValid() {
		return fmt.Errorf("machine: the snapshot of a %v lacks the struct", to.Type())
	}
	assign(to, rest)
	if !f.trusted {
		f.setAdded(to, first, false)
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
		return 0, fmt.Errorf("machine: a struct's snapshot has format %d: expected 1 or 2: run the build "+
			"that has written it", format)
	}
	return types, nil
}

func (f *fit) restoreTables(s reflect.Value) error {
	d := msgpack.NewDecoder(f.source)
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
			v = reflect.Value{}
			break
		}
		at, known := layoutOf(v.Type()).read[step]
		if !known {
			f.samples[storedField{v.Type(), step}] = &sample{table: true}
			return skipTable(f.source)
		}
		name = at.at.name
		v = at.in(v)
	}
	if v = reflect.Indirect(v); v.Kind() != reflect.Map || !v.CanSet() || !hasOrder(v.Type().Key()) {
		return fmt.Errorf("machine: the snapshot has a map in %s, which does not fit its type: keep the "+
			"earlier type", name)
	}
	return f.restoreTable(v, name, nil)
}

// setAdded gives the fields that the frame lacks their first values. Added says that it lacks all of them.
func (f *fit) setAdded(to, first reflect.Value, added bool) {
	to, first = reflect.Indirect(to), reflect.Indirect(first)
	if !to.IsValid() || !first.IsValid() || !added && !f.typeOf(to.Type()).named {
		return
	}
	s, l := f.typeOf(to.Type()), layoutOf(to.Type())
	for _, m := range l.stored {
		field, value := m.in(to), m.in(first)
		lacks, nested := added || f.lacks(s, m), hasFields(m.field)
		outer := m.field.Index[0]
		behindNil := !field.IsValid() && to.Field(outer).Kind() == reflect.Pointer
		// A struct with optional fields also leaves out those behind an embedded pointer that is nil.
		if behindNil && (added || lacks && !l.hasOptional) { // The embedded pointer is added.
			field, value, nested = to.Field(outer), first.Field(outer), false
		}
		switch {
		case !field.IsValid() || !value.IsValid() || value.IsZero():
		case !lacks || nested:
			f.setAdded(field, value, lacks)
		case field.CanSet() && (field.IsZero() || isEmptyCollection(field)):
			field.Set(value)
		}
	}
}

// lacks reports whether the writer of the image did not have a field.
func (f *fit) lacks(s *storedType, at slot) bool {
	for _, m := range s.met {
		if m.is(at) {
			return false
		}
	}
	return !slices.Contains(f.unused, at.name)
}
