package imaging

import (
	"bytes"
	"io"
	"reflect"
	"runtime"
	"slices"
	"sync"
	"weak"
)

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
	members := f.typeOf(to.Type()).written
	// A struct with optional fields also leaves out those behind an embedded pointer that is nil.
	omitsNil := slices.ContainsFunc(members, func(m *member) bool { return m.optional })
	for _, m := range members {
		field, value := m.in(to), m.in(first)
		lacks, nested := added || f.lacks(m), hasFields(m.field)
		outer := m.field.Index[0]
		behindNil := !field.IsValid() && to.Field(outer).Kind() == reflect.Pointer
		if behindNil && (added || lacks && !omitsNil) { // The embedded pointer is added.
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
