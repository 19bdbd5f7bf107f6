package imaging

import (
	"bytes"
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"reflect"
	"runtime"
	"slices"
	"sync"
	"weak"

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

// A field that an image lacks must get the value of a new machine, as at a replica without that image. But a
// restore may come after many commands. So the first image of each struct is kept: a replica writes or
// restores an image before its first command.

// firstImages has that image for each struct, until the struct is collected.
var firstImages sync.Map //nolint:gochecknoglobals // RestoreStruct has no receiver.

// firstImage takes only a small image, because a program may pass another large struct to each snapshot.
type firstImage struct{ bytes.Buffer }

func (f *firstImage) Write(p []byte) (int, error) {
	if f.Len()+len(p) > 256<<10 {
		return 0, io.ErrShortWrite
	}
	return f.Buffer.Write(p)
}

func keyOf(state reflect.Value) any {
	return [2]any{weak.Make((*byte)(state.UnsafePointer())), state.Type()}
}

// keepFirst keeps the image of a struct, unless it has an earlier one. The state is a pointer.
func keepFirst(state reflect.Value, write func(io.Writer) error) {
	if _, known := firstImages.Load(keyOf(state)); known {
		return
	}
	var image firstImage
	if write(&image) != nil {
		image.Buffer = bytes.Buffer{}
	}
	firstImages.Store(keyOf(state), image.Bytes())
	runtime.AddCleanup((*byte)(state.UnsafePointer()), firstImages.Delete, keyOf(state))
}

// firstState returns the struct of the first image, or the given one if there is no such image.
func firstState(state, otherwise reflect.Value) reflect.Value {
	kept, _ := firstImages.Load(keyOf(state))
	image, _ := kept.([]byte)
	first := reflect.New(otherwise.Type()).Elem()
	if readStruct(first, bytes.NewReader(image), first) != nil {
		return otherwise
	}
	return first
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
